/** `quorate rebuild MEMBER`: replace wrong or broken data of a member by that of the others. */
import type { HashComparison } from "../../engine/observe/hashes.ts";
import type { JobEvent } from "../../jobs/events.ts";
import { rebuild } from "../../jobs/recover/rebuild.ts";
import { hashJson, hashLines } from "../../render/hash-lines.ts";
import { invocationOf } from "../connection/access.ts";
import { declareWorkload } from "../connection/flags.ts";
import { followChange } from "../follow-change.ts";
import { forRepair } from "../connection/for-repair.ts";
import { codeOf } from "../print-result.ts";
import { printDiagnosis } from "../recovery-view.ts";
import { declareTrials, printRehearsal, type RehearseFlags } from "../rehearse.ts";
import { exit, type Session } from "../session.ts";
import { demandName, type NameOptions } from "../typed-name.ts";
import { declareLoggedInput } from "../secrets.ts";
import { declareUpkeep, type UpkeepOptions } from "../upkeep-verb.ts";
import { examples, notes, type Verb } from "../verb.ts";
import { contextOf } from "../world.ts";
import { declareRevert } from "../verb.ts";

interface RebuildOptions extends UpkeepOptions, NameOptions, RehearseFlags {
  readonly force?: boolean;
}

export const verb: Verb = {
  declare(command) {
    command
      .argument("<member>", "its name, as `quorate status` shows it")
      .option("--force", "rebuild even a healthy member")
      .option(
        "--name <cluster>",
        "confirm the cluster's name; --yes needs that if the member may have writes that the others lack",
      );
    declareUpkeep(declareRevert(command));
    declareLoggedInput(command);
    declareTrials(command);
    declareWorkload(command);
    examples(command, [
      ["quorate hash-check", "find the member whose data differs"],
      ["quorate rebuild etcd2", "remove etcd2, set its data directory aside, and add it again, empty"],
    ]);
    notes(
      command,
      "Without --force, the member must have a CORRUPT alarm or a different hash, or must not be serving. The other members must agree on their data.",
    );
  },

  run: async (session, [member = ""], options: RebuildOptions) =>
    rebuildMember(await forRepair(session), member, options),
};

async function rebuildMember(session: Session, member: string, options: RebuildOptions): Promise<number> {
  const context = contextOf(session, options);
  if (options.name !== undefined) demandName(session, await context.readSpec(), { ...options, yes: true });
  if (options.rehearse === true)
    return printRehearsal(session, context, { repair: "rebuild", member, acceptRevert: options.acceptRevert });
  const onEvent = (event: JobEvent): void => printDiagnosis(session, event);
  const change = followChange(session, context, { ...options, onEvent });
  const result = await rebuild(context, { ...options, ...change, member });
  return result.hashes === undefined ? codeOf(result) : printHashes(session, result.plan.cluster, result.hashes);
}

/** @returns the exit code: 0 only when all members are known to have the same data */
export function printHashes(session: Session, cluster: string, compared: HashComparison): number {
  session.event({ type: "hashes", ...hashJson(cluster, compared) });
  session.print("", ...hashLines(compared, session.layout.width, invocationOf(session)));
  return compared.verdict === "equal" ? exit.done : exit.degraded;
}
