/** `quorate restore` of a whole cluster. */
import { connectionFlags } from "../cluster-file/connection.js";
import type { Spec } from "../cluster-file/spec.js";
import { restore } from "../library/restore/restore.js";
import { followChange } from "./follow-change.js";
import type { MomentOptions } from "./moment-options.js";
import type { PlanningFlags } from "./planning-flags.js";
import { printProof } from "./prove.js";
import { printRestorePlan } from "./restore-plan.js";
import { restoreView } from "./restore-view.js";
import type { Session } from "./session.js";
import type { VaultOptions } from "./vault-options.js";
import type { ChangeOptions } from "./verb.js";
import { contextOf } from "./world.js";

export interface RestoreOptions extends PlanningFlags, ChangeOptions, MomentOptions, VaultOptions {
  readonly from?: string;
  readonly snapshot?: string;
  readonly skipHashCheck?: boolean;
  readonly dryRun?: boolean;
  readonly anew?: boolean;
  readonly dropV2?: boolean;
  readonly undo?: boolean;
  readonly fence?: boolean;
  readonly skipHostChecks?: boolean;
  readonly bumpRevision?: bigint;
}

/** @returns the exit code */
export async function restoreCluster(
  session: Session,
  backup: string | undefined,
  options: RestoreOptions,
): Promise<number> {
  const context = contextOf(session, options);
  const following = { ...options, preview: `${session.command} --dry-run`, onEvent: restoreView(session, options) };
  const result = await restore(context, { ...options, ...followChange(session, context, following), backup });
  if (options.dryRun === true) return printRestorePlan(session, result);
  if (result.undoable) offerWayBack(session, await context.readSpec());
  return printProof(session, result);
}

function offerWayBack(session: Session, spec: Spec): void {
  session.event({ type: "restore-undoable", command: `quorate restore --undo${connectionFlags(spec)}` });
  session.note(
    "",
    "The restore is unfinished, and the old data is kept.",
    `  quorate restore${connectionFlags(spec)}          continues it, once the cause is corrected`,
    `  quorate restore --undo${connectionFlags(spec)}   returns to the old data and units`,
  );
}
