/** Prepares a repair, stages and starts its data, and leaves the cluster as it is. */
import type { Rehearsal, RehearsalProblem } from "../../adapters/records/rehearsal.ts";
import { readRehearsals, recordRehearsal } from "../../adapters/records/rehearsals.ts";
import { catalogue } from "../../base/errors/catalogue.ts";
import { QuorateError, type ErrorCode } from "../../base/errors/errors.ts";
import type { Problem } from "../../engine/plan/plan.ts";
import type { RecoveryOptions } from "../../engine/recovery/situation.ts";
import { withAdviceFor } from "../../platforms/of-cluster.ts";
import type { Context } from "../connect/context.ts";
import type { SourceChoice } from "../connect/snapshot/source-choice.ts";
import { startHelpersInTurn } from "../connect/workload/open-in-turn.ts";
import { isRemovalDue } from "../recover/remove-gone.ts";
import type { RestoreOptions } from "../restore/options.ts";
import { demandNotAborted } from "../run/change.ts";
import type { JobOptions } from "../run/job.ts";
import { noTrials, problemOf } from "../run/preflight/trial.ts";
import { rehearseRebuild, rehearseRecovery, rehearseRestore, type Rehearsed } from "./repairs.ts";
import { withAppliedFile } from "../run/applied/applied-context.ts";
import type { RevertOptions } from "../run/applied/compare-file.ts";

export type RehearseOptions = JobOptions & RehearsedChoice;

/** The options are those of the repair itself. */
export type RehearsedChoice = RevertOptions &
  (
    | ({ readonly repair?: "restore" | undefined } & SourceChoice &
        Pick<
          RestoreOptions,
          "acceptNoAuth" | "authFromBackup" | "dropV2" | "exact" | "bumpRevision" | "fence" | "moveAside"
        >)
    | ({ readonly repair: "recover" } & RecoveryOptions)
    | { readonly repair: "rebuild"; readonly member: string }
  );

/** These say nothing about the repair, so they are thrown, and the last result stays. */
const noResults: readonly ErrorCode[] = ["E_USAGE", "E_INTERRUPTED", "E_LOCKED", "E_NEEDS_HOSTS", "E_NO_FILE"];

/** An obstacle is a result. It is stored, in place of the last one for the same repair. */
export async function rehearse(given: Context, options: RehearseOptions = {}): Promise<Rehearsal> {
  const context = await withAppliedFile(given, options);
  const connection = await context.readConnection();
  if (options.repair === "recover" && (await isRemovalDue(context, options.gone ?? [])))
    throw new QuorateError("E_USAGE", "the removal of a member has no rehearsal", {
      next: "give --dry-run in place of --rehearse",
    });
  const rehearsed = await rehearseChosen(withHelpersInTurn(context), options).catch((error: unknown): Rehearsed => {
    // What fails after an abort is no obstacle.
    demandNotAborted(options);
    const worded = withAdviceFor(connection, error);
    if (!(worded instanceof QuorateError) || noResults.includes(worded.code)) throw worded;
    return { problems: [], trials: { ...noTrials, obstacles: [problemOf(worded, undefined)] } };
  });
  const { subject, outageSeconds, problems, trials } = rehearsed;
  const obstacles = [...problems.filter(isObstacle), ...trials.obstacles];
  const rehearsal: Rehearsal = {
    repair: options.repair ?? "restore",
    cluster: connection.name,
    subject,
    at: new Date().toISOString(),
    wouldWork: obstacles.length === 0,
    ...(obstacles.length > 0 && obstacles.every(isDoubt) && { isInconclusive: true }),
    outageSeconds: obstacles.length === 0 ? outageSeconds : undefined,
    obstacles: obstacles.map(stored),
    warnings: problems.filter((problem) => !isObstacle(problem)).map(stored),
    tried: trials.tried,
    untried: trials.untried,
  };
  await recordRehearsal(await recordsOf(context), rehearsal);
  return rehearsal;
}

/** The last rehearsal of each repair on this machine, newest first. */
export const rehearsals = async (context: Context): Promise<readonly Rehearsal[]> =>
  readRehearsals(await recordsOf(context));

const recordsOf = (context: Context): Promise<string> => context.inConnection((_, world) => world.recordsFolder());

function withHelpersInTurn(context: Context): Context {
  const inWorld: Context["inWorld"] = (needs, work) =>
    context.inWorld(needs, async (spec, world) => {
      await startHelpersInTurn({ spec, world });
      // A restore needs the peer URLs also when no disk and no setting has them any more.
      if (spec.memberList?.leaderId !== undefined) await world.ledger.recordKnownMembers(spec.members);
      return work(spec, world);
    });
  return { ...context, inWorld };
}

function rehearseChosen(context: Context, options: RehearseOptions): Promise<Rehearsed> {
  if (options.repair === "recover") return rehearseRecovery(context, options);
  return options.repair === "rebuild" ? rehearseRebuild(context, options) : rehearseRestore(context, options);
}

/** A recovery goes ahead although a member has no room to join, and then does not finish. */
const isObstacle = (problem: Problem): boolean =>
  problem.severity !== "warn" || problem.code === "E_NO_SPACE" || isDoubt(problem);

const isDoubt = ({ severity, code }: Problem): boolean => severity === "warn" && code === "E_START_SCRIPT";

const stored = ({ code, member, message, found, next = catalogue[code].next }: Problem): RehearsalProblem => ({
  code,
  member,
  message,
  ...(found !== undefined && { found }),
  next,
});
