/** Plan, ask, apply and report the restore of a whole cluster. */
import { resolve } from "node:path";
import { QuorateError } from "../errors/errors.js";
import { inWorkFolder } from "../files/work-folder.js";
import type { RestoreRecord } from "../observe/restore-record.js";
import { refused } from "../plan/plan.js";
import { reachedLines } from "../render/archive-text.js";
import { planLines } from "../render/plan-text.js";
import { restoredLines, restoreJson, restoreLines } from "../render/restore-text.js";
import { planJson } from "../render/run-json.js";
import { backupSource, momentSource, snapshotSource, type RestoreSource } from "../use-cases/restore-source.js";
import { settledPlan } from "../use-cases/settled-plan.js";
import { restoreSurveyor } from "../use-cases/survey-restore.js";
import type { World } from "../world/world.js";
import { demandConsent } from "./ask.js";
import { withProgress } from "./backup/progress.js";
import type { MomentOptions } from "./moment-options.js";
import { planAndApply } from "./plan-and-apply.js";
import { planningOf, type PlanningFlags } from "./planning-flags.js";
import { prove } from "./prove.js";
import { exit, type Session } from "./session.js";
import type { VaultOptions } from "./vault-options.js";
import type { ChangeOptions } from "./verb.js";
import { inWorld } from "./world.js";

export interface RestoreOptions extends PlanningFlags, ChangeOptions, MomentOptions, VaultOptions {
  readonly from?: string;
  readonly snapshot?: string;
  readonly dryRun?: boolean;
  readonly anew?: boolean;
  readonly dropV2?: boolean;
  readonly fence?: boolean;
  readonly bumpRevision?: bigint;
}

/** @returns the exit code */
export const restoreCluster = (session: Session, name: string | undefined, options: RestoreOptions): Promise<number> =>
  inWorkFolder((folder) =>
    inWorld(session, { ...options, judge: true, behindFence: true }, async (spec, world) => {
      let record: RestoreRecord | undefined;
      const { asked, fetch } = sourceOf(session, world, name, options);
      const source = { asked, fetch: () => withProgress(session, (transfer) => fetch(folder, transfer)) };
      const choices = { ...options, folder, source };
      const surveyor = restoreSurveyor(world, choices, (prepared) => {
        ({ record } = prepared);
        session.event({ type: "restore", ...restoreJson(spec, prepared) });
        session.print(...restoreLines(spec, prepared));
      });
      const [{ closer }, planning] = [surveyor, planningOf(spec, options)];
      if (options.dryRun === true) {
        const { surveyed, plan } = await settledPlan(spec, world, { ...planning, goal: "restored" }, closer);
        session.event({ type: "restore-plan", ...planJson(plan) });
        session[refused(plan) ? "note" : "print"](
          ...planLines(plan, { ...session.layout, versionSource: surveyed.versionSource }),
        );
        return refused(plan) ? exit.trouble : exit.done;
      }
      const { code } = await planAndApply(session, spec, world, {
        ...{ goal: "restored", planning, closer, steal: options.stealLock },
        consent: () =>
          demandConsent(session, `Replace the data of cluster "${spec.name}"?`, {
            ...options,
            preview: "quorate restore --dry-run",
          }),
      });
      if (code === exit.done && record !== undefined) session.print(...restoredLines(record));
      const proven = await prove(session, spec, world, code);
      if (code === exit.done || code === exit.degraded) await surveyor.conclude();
      return proven;
    }),
  );

function sourceOf(session: Session, world: World, name: string | undefined, options: RestoreOptions): RestoreSource {
  const { revision, time } = options;
  if ((revision ?? time) !== undefined)
    return momentSource(world, { name, revision, time }, (reached) => session.note(...reachedLines(reached)));
  if (options.snapshot === undefined) return backupSource(world, name);
  if (name === undefined) return snapshotSource(resolve(session.terminal.cwd, options.snapshot));
  throw new QuorateError("E_USAGE", "name either a backup or a file with --snapshot");
}
