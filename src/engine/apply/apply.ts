/** Applies a plan, and reports everything as events. */
import { randomBytes } from "node:crypto";
import { QuorateError } from "../../base/errors/errors.ts";
import { hasClusterFile, type Connection } from "../../cluster-file/connection.ts";
import type { Spec } from "../../cluster-file/spec.ts";
import { withoutPingUrl } from "../../cluster-file/text/secret-ping.ts";
import { hasHosts, type RunWorld, type UpkeepWorld } from "../../world/upkeep-world.ts";
import type { World } from "../../world/world.ts";
import { equal } from "../observe/facts.ts";
import type { HashComparison } from "../observe/hashes.ts";
import type { Observation } from "../observe/observation.ts";
import { lacksOnlyWrites } from "../conformance/problems.ts";
import { isByDropIn, type Deviation } from "../conformance/deviation.ts";
import type { Expectation } from "../conformance/expectation.ts";
import { goals } from "../plan/goals/goals.ts";
import { isRepair, refused, type Plan } from "../plan/plan.ts";
import { endpointKeeper } from "./endpoint-keeper.ts";
import type { Emit, Listener } from "./events.ts";
import { causeNow } from "./explain-failure.ts";
import { hostKeeper } from "./host-keeper.ts";
import { Journal } from "./journal.ts";
import type { Keeper } from "./keeper.ts";
import { ListWatch } from "./list-watch.ts";
import { holderOf } from "./lock.ts";
import { leftDownBy, observeFinally, type FinalResult } from "./final-observation.ts";
import { keepsQuorum } from "./quorum-watch.ts";
import { ofDeviation, ofFailedRun, ofFailedStep, ofThrown, restOfRepair, type RestOfRepair } from "./rest-of-repair.ts";
import { runStages, type StagesResult } from "./run-stages.ts";
import { Silence } from "./silence.ts";
import { Watcher } from "./watcher.ts";
import type { FailedRun } from "./way-back.ts";
import type { LaterAuth, NewData } from "../../data/salvage/order.ts";
import type { ClientsObservation } from "../observe/clients/client-observation.ts";
import { lapsedClients } from "./lapsed-clients.ts";

export interface ApplyOptions<C extends Connection = Spec, W extends RunWorld = World> {
  readonly spec: C;
  readonly world: W;
  readonly plan: Plan;
  /** Releases that were checked on the hosts when the plan was made. */
  readonly versions: readonly string[];
  /** The state with which the cluster is compared at the end. */
  readonly expected: Expectation<C>;
  /** Plans again from a new observation, under the lock. The plan is applied only if the stages are the same. */
  readonly replan: (observation: Observation) => Promise<Plan>;
  /** The operator's command line, for the lock and the journal. */
  readonly command: string;
  /** Text of the cluster file that is applied; without it, `undo` cannot return to this run. */
  readonly file?: string;
  /** Adds that file to the records. It is called under the lock, before the first step. */
  readonly recordFile?: () => Promise<void>;
  /** For the journal: the writes that the run gives up, as a phrase. */
  readonly loses?: string | undefined;
  readonly listen?: Listener;
  /** Aborting ends the run after the current stage; a later run can continue from there. */
  readonly signal?: AbortSignal;
  /** Wraps the stages in other work under the same lock, such as the clients of a drill. */
  readonly around?: (stages: () => Promise<StagesResult>, run: string, emit?: Emit) => Promise<StagesResult>;
  /** Has the last word on how the run ends, before the journal records that. */
  readonly conclude?: (ended: Ending & Pick<Report, "run" | "deviations">) => Promise<Ending>;
  readonly newData?: NewData | undefined;
  /** For a recovery whose survivor may have missed the enabling of authentication. */
  readonly laterAuth?: LaterAuth | undefined;
  /** The listed clients as the survey saw them. They are observed again under the lock. */
  readonly seenClients?: ClientsObservation | undefined;
  /** With this, a failed restore returns to the old data where that loses no write. A recovery always does. */
  readonly planUndo?: FailedRun["planUndo"];
  /** Take over the lock if another run holds it. */
  readonly steal?: boolean;
}

export interface Report extends Omit<StagesResult, "isPartlyUndone"> {
  readonly run: string;
  /** Deviations from the desired state after all steps; empty when the run failed or was interrupted. */
  readonly deviations: readonly Deviation[];
  /** The comparison of the members' data with which a rebuild has ended. */
  readonly hashes?: HashComparison;
  /** A restore or a recovery has put its data in place, and has not ended as "done". */
  readonly rest?: RestOfRepair;
  readonly milliseconds: number;
}

type AnyRun = ApplyOptions | ApplyOptions<Connection, UpkeepWorld>;

const keeperOf = (run: AnyRun): Keeper =>
  isOnHosts(run) ? hostKeeper(run) : endpointKeeper(run.spec, run.world, run.plan);

const isOnHosts = (run: AnyRun): run is ApplyOptions => hasHosts(run);

const listWatchOf = (run: AnyRun): ListWatch | undefined =>
  isOnHosts(run) && isRepair(run.plan.goal) ? new ListWatch(run.plan.clusterId, run.spec.startScripts) : undefined;

export type Ending = Pick<Report, "outcome" | "failure">;

/**
 * @returns the result, which includes failures of steps
 * @throws QuorateError before any step: E_REFUSED, E_LOCKED, E_CHANGED, E_JOURNAL, and errors of taking the lock;
 * E_JOURNAL also at the end, when the record could not be completed
 */
export async function apply(options: AnyRun): Promise<Report> {
  const { spec, world, plan, signal } = options;
  if (refused(plan)) throw new QuorateError("E_REFUSED", "the plan has problems that must be resolved first");
  const begun = world.clock.now();
  const started = world.clock.elapsed();
  const run = runName(begun);
  const keeper = keeperOf(options);
  const journal = new Journal(world.ledger, run, keeper.owner);
  let stage: number | undefined;
  const restNow = (): RestOfRepair | undefined => (stage === undefined ? undefined : restOfRepair(spec, plan, stage));
  const emit: Emit = (told) => {
    if (told.type === "stage-started") ({ stage } = told);
    const isLateFailure = told.type === "step-failed" && restNow() !== undefined;
    const body = isLateFailure ? { ...told, failure: ofFailedStep(spec, told.failure) } : told;
    const event = { at: new Date(world.clock.now()).toISOString(), run, ...body };
    journal.record(event);
    silence.hear(body);
    options.listen?.(event);
  };
  const silence = new Silence({
    emit,
    findCause: async (awaited) => (isOnHosts(options) ? causeNow(options.spec, options.world, awaited) : undefined),
  });
  const holder = holderOf(options.command, run, begun, spec);
  const lock = await keeper.lock(holder);
  journal.leaveOut(lock.unwritable ?? []);
  let acting = false;
  try {
    const observation = await lock.observe();
    const again = await options.replan(observation);
    if (refused(again) || !equal(again.stages, plan.stages))
      throw new QuorateError("E_CHANGED", "hosts or members have changed since the plan was made");
    const { command, file, loses } = options;
    const { operator, machine } = holder;
    emit({
      type: "run-started",
      command,
      operator,
      machine,
      plan,
      file: file && withoutPingUrl(file),
      ...(loses && { loses }),
    });
    const formed = await keeper.recordStart?.(observation);
    await journal.synced();
    acting = true;
    const watcher = new Watcher({
      spec,
      world,
      versions: options.versions,
      observation,
      formed,
      saved: plan.before.saved,
      emit,
      list: listWatchOf(options),
    });
    const shortfalls: Deviation[] = [];
    const stages = (): Promise<StagesResult> =>
      runStages(
        plan,
        {
          spec,
          world,
          watcher,
          journal,
          emit,
          replaced: new Map(),
          shortfalls,
          newData: options.newData,
          laterAuth: options.laterAuth,
          stopsMembers: goals[plan.goal].stopsMembers,
          keepsQuorum: goals[plan.goal].fences !== true && keepsQuorum(plan),
        },
        silence,
        { lock, signal, observation, formed, planUndo: options.planUndo },
      );
    const result = await (options.around?.(stages, run, emit) ?? stages());
    stage = result.undone === true || result.isPartlyUndone === true ? undefined : result.stagesDone;
    const rest = restNow();
    // The final check and the health after it must not rest on connections from before the change.
    if (hasClusterFile(spec)) world.cluster.dialAnew?.();
    const { versions, expected } = options;
    const look = { world, watcher, expected, versions, before: observation, leftDown: leftDownBy(plan) };
    const finalCheck = { title: `compare the cluster with its ${isOnHosts(options) ? "file" : "goal"}`, steps: [] };
    const checkAll = async (): Promise<FinalResult> => {
      const ofMembers = await observeFinally(look);
      if (isOnHosts(options)) shortfalls.push(...(await lapsedClients(options, plan, watcher.facts())));
      return { ...ofMembers, deviations: [...ofMembers.deviations, ...shortfalls] };
    };
    const { deviations: found, hashes }: FinalResult =
      result.outcome === "done" ? await silence.during(finalCheck, checkAll) : { deviations: [] };
    const deviations = rest === undefined ? found : found.map((one) => ofDeviation(spec, rest, one));
    const isShort = deviations.length > 0 || plan.problems.some(({ severity }) => severity === "degraded");
    const ending: Ending = {
      outcome: result.outcome === "done" && isShort ? "degraded" : result.outcome,
      failure: rest && result.failure ? ofFailedRun(spec, rest, result.failure) : result.failure,
    };
    const { outcome, failure } = (await options.conclude?.({ ...ending, run, deviations })) ?? ending;
    // What a client lacks, or a drop-in overrides, does not change which cluster there is now.
    const harmless = shortfalls.length + deviations.filter(isByDropIn).length;
    const isOnlyHarmless =
      (harmless > 0 || (outcome === "degraded" && lacksOnlyWrites(plan))) && deviations.length === harmless;
    const isReached = outcome === "done" || isOnlyHarmless;
    if (isReached) await keeper.recordDone?.(watcher.facts(), watcher.observation());
    const milliseconds = world.clock.elapsed() - started;
    emit({
      type: "run-finished",
      outcome,
      milliseconds,
      deviations: deviations.length > 0 ? deviations : undefined,
      failure,
    });
    await journal.synced();
    return {
      run,
      outcome,
      failure,
      deviations,
      stagesDone: result.stagesDone,
      milliseconds,
      ...(hashes && { hashes }),
      ...(result.undone && { undone: true }),
      ...(rest && outcome !== "done" && { rest }),
    };
  } catch (error) {
    const rest = restNow();
    throw rest !== undefined && error instanceof QuorateError ? ofThrown(spec, rest, error) : error;
  } finally {
    if (acting) await Promise.allSettled([keeper.shareRecords?.()]);
    // The lock is released after the last journal lines, in the same round trip.
    const sent = acting ? keeper.sendJournal?.(journal) : undefined;
    await Promise.allSettled([journal.synced(), sent, lock.release()]);
  }
}

/** Names sort by time; the random suffix separates runs that start at the same time. */
export const runName = (at: number): string =>
  `${new Date(at).toISOString().replace(/[:.]/g, "-")}-${randomBytes(3).toString("hex")}`;
