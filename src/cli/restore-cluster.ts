/** Plan, ask, apply and report the restore of a whole cluster. */
import { resolve } from "node:path";
import { longestSilenceMs } from "../engine/apply/silence.js";
import type { Spec } from "../cluster-file/spec.js";
import { QuorateError } from "../base/errors/errors.js";
import { inWorkFolder } from "../base/files/work-folder.js";
import type { RestoreRecord } from "../engine/observe/restore-record.js";
import { reachedLines } from "../render/archive-text.js";
import { elapsed } from "../render/duration.js";
import { restoredLines, restoreJson, restoreLines } from "../render/restore-text.js";
import { wrap } from "../render/wrap.js";
import { backupSource, momentSource, snapshotSource, type RestoreSource } from "../use-cases/restore/restore-source.js";
import { restoreSurveyor } from "../use-cases/restore/survey-restore.js";
import type { Survey } from "../use-cases/change/survey.js";
import type { World } from "../world/world.js";
import { demandConsent } from "./ask.js";
import { withProgress } from "./backup/progress.js";
import type { MomentOptions } from "./moment-options.js";
import { planAndApply } from "./plan-and-apply.js";
import { planningOf, type PlanningFlags } from "./planning-flags.js";
import { prove } from "./prove.js";
import { printRestorePlan } from "./restore-plan.js";
import { offerWayBack } from "./restore-undo.js";
import { exit, type Session } from "./session.js";
import type { VaultOptions } from "./vault-options.js";
import type { ChangeOptions } from "./verb.js";
import { inWorld } from "./world.js";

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

/** The restore that is continued has fenced members, which this world does not reach. */
class FenceNeeded extends Error {}

/** @returns the exit code */
export async function restoreCluster(
  session: Session,
  name: string | undefined,
  options: RestoreOptions,
): Promise<number> {
  const run = (chosen: RestoreOptions): Promise<number> =>
    inWorkFolder((folder) =>
      inWorld(session, { ...chosen, judge: true, behindFence: chosen.fence === true }, (spec, world) =>
        restoreIn({ session, spec, world, folder }, name, chosen),
      ),
    );
  return run(options).catch((error: unknown) => {
    if (error instanceof FenceNeeded) return run({ ...options, fence: true });
    throw error;
  });
}

interface Place {
  readonly session: Session;
  readonly spec: Spec;
  readonly world: World;
  readonly folder: string;
}

async function restoreIn(place: Place, name: string | undefined, options: RestoreOptions): Promise<number> {
  const { session, spec, world, folder } = place;
  let record: RestoreRecord | undefined;
  const { asked, fetch } = sourceOf(session, world, name, options);
  const source = { asked, fetch: () => withProgress(session, (transfer) => fetch(folder, transfer)) };
  const surveyor = restoreSurveyor(world, { ...options, folder, source }, (prepared) => {
    if (prepared.fence === true && options.fence !== true) throw new FenceNeeded();
    ({ record } = prepared);
    session.event({ type: "restore", ...restoreJson(spec, prepared) });
    session.print(...restoreLines(spec, prepared));
  });
  const closer = (surveyed: Survey): Promise<Survey> =>
    reportingWait(session, "the snapshot is fetched, and tried in a throw-away etcd", surveyor.closer(surveyed));
  const request = { goal: "restored", planning: planningOf(spec, options), closer } as const;
  if (options.dryRun === true) return printRestorePlan(session, spec, world, request);
  const { code, report } = await planAndApply(session, spec, world, {
    ...request,
    steal: options.stealLock,
    consent: () =>
      demandConsent(session, `Replace the data of cluster "${spec.name}"?`, {
        ...options,
        preview: "quorate restore --dry-run",
      }),
  });
  if (code === exit.done && record !== undefined) session.print(...restoredLines(record));
  if (report?.outcome === "failed") await offerWayBack(session, spec, world);
  const proven = await prove(session, spec, world, code);
  if (code === exit.done || code === exit.degraded) await surveyor.conclude();
  return proven;
}

/** Says that the work goes on, as long as it does. */
async function reportingWait<T>(session: Session, what: string, work: Promise<T>): Promise<T> {
  const begun = Date.now();
  const timer = setInterval(() => session.note(`${what} (${elapsed(Date.now() - begun)})`), longestSilenceMs);
  return work.finally(() => clearInterval(timer));
}

function sourceOf(session: Session, world: World, name: string | undefined, options: RestoreOptions): RestoreSource {
  const { revision, time } = options;
  if (options.skipHashCheck === true && options.snapshot === undefined)
    throw new QuorateError("E_USAGE", "--skip-hash-check is only for --snapshot");
  if ((revision ?? time) !== undefined)
    return momentSource(world, { name, revision, time }, (reached) => session.note(...reachedLines(reached)));
  if (options.snapshot === undefined) return backupSource(world, name);
  const listen = (notes: readonly string[]): void =>
    session.warn(
      ...notes.flatMap((note) =>
        wrap(note, session.layout.width - 2).map((line, at) => `${at === 0 ? "!" : " "} ${line}`),
      ),
    );
  if (name === undefined) return snapshotSource(resolve(session.terminal.cwd, options.snapshot), options, listen);
  throw new QuorateError("E_USAGE", "name either a backup or a file with --snapshot");
}
