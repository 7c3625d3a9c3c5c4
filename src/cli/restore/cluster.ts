/** `quorate restore` of a whole cluster. */
import type { Spec } from "../../cluster-file/spec.ts";
import { restore } from "../../jobs/restore/restore.ts";
import { followChange } from "../follow-change.ts";
import { printProof } from "../prove.ts";
import { printRehearsal } from "../rehearse.ts";
import { restoreView } from "../restore-view.ts";
import type { Session } from "../session.ts";
import { demandNamedCluster } from "../typed-name.ts";
import { contextOf } from "../world.ts";
import type { ClusterJob } from "./job.ts";
import { printRestorePlan } from "./print-plan.ts";
import { adviceWord } from "../../base/errors/advice.ts";
import { advisedCommand } from "../../base/errors/advised-command.ts";

/** @returns the exit code */
export async function restoreCluster(
  session: Session,
  { access, consent, source, options, rehearse }: ClusterJob,
): Promise<number> {
  const context = contextOf(session, access);
  // A backup may bring the cluster file. The name is then checked with the question.
  if (access.vault === undefined) await demandNamedCluster(session, context, consent);
  if (rehearse === true) return printRehearsal(session, context, { ...source, ...options });
  const following = {
    ...consent,
    preview: `${session.command} --dry-run`,
    onEvent: restoreView(session, { ...access, ...consent }),
  };
  const change = { ...followChange(session, context, following), unattended: consent.yes === true };
  const result = await restore(context, { ...source, ...options, ...change });
  if (consent.dryRun === true) return printRestorePlan(session, result);
  // Clients may be writing to members that commit, and the way back would set those writes aside.
  const isInUse = result.report?.rest !== undefined && result.health?.members.some(({ healthy }) => healthy);
  if (result.undoable && isInUse !== true) offerWayBack(session, await context.readSpec());
  return printProof(session, result);
}

function offerWayBack(session: Session, spec: Spec): void {
  const command = advisedCommand(spec, ["restore", "--undo"]).map(adviceWord).join(" ");
  session.event({ type: "restore-undoable", command });
  session.note("The restore is unfinished, and the old data is kept. To return to it instead:", `  ${command}`);
}
