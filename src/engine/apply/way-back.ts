/** After a failed restore or recovery, the members get their old data back, unless that could lose a client's write. */
import { isWrite, requestIn } from "../../adapters/etcd/wal/requests.ts";
import type { HostAction } from "../../adapters/host/host.ts";
import type { Formed } from "../../adapters/records/ledger.ts";
import { ifQuorateError, QuorateError, type ErrorCode } from "../../base/errors/errors.ts";
import { memberNamed, type MemberSpec } from "../../cluster-file/spec.ts";
import { MemberFiles } from "../../data/salvage/member-files.ts";
import { platformKeeps } from "../../platforms/of-cluster.ts";
import type { Observation } from "../observe/observation.ts";
import { progressOf } from "../observe/recovery-record.ts";
import type { Plan } from "../plan/plan.ts";
import { quickStop } from "../plan/rules/restore-exchange.ts";
import type { Step } from "../steps/kinds.ts";
import type { Holds } from "./holds.ts";
import { runUnobserved } from "./run-step.ts";
import type { HostStageContext } from "./stage-context.ts";
import { withOutcome } from "./restore-member.ts";
import { withdrawRecovery } from "./withdraw-recovery.ts";
import type { CopyData } from "../steps/copy-data.ts";

export interface FailedRun {
  readonly plan: Plan;
  /** The steps of the stages that have ended, and the same with those of the stage that has failed. */
  readonly done: readonly Step[];
  readonly steps: readonly Step[];
  /** The hosts and the operator's record at the start of the run. */
  readonly observation: Observation;
  readonly formed: Formed | undefined;
  readonly holds: Holds | undefined;
  /** Gives the plan of `restore --undo`, if there is one. */
  readonly planUndo: (() => Promise<Plan | undefined>) | undefined;
}

interface OldData {
  /** A host records that the new data may serve clients. */
  readonly mayHaveServed: boolean;
  putBack(): Promise<void>;
}

export interface WayBack {
  /** The run's error, with what was done about it. */
  readonly error: QuorateError;
  readonly undone?: true;
  /** The way back has failed, so some members may have the old data, and some the new. */
  readonly isPartlyUndone?: true;
}

const failedChecks: readonly ErrorCode[] = ["E_RESTORE_CHECK", "E_RECOVERY_CHECK"];
/** Milliseconds for the old members to serve again, and between two looks at them. */
const servingMs = 120_000;
const pauseMs = 250;

export async function goBack(run: FailedRun, error: QuorateError, context: HostStageContext): Promise<WayBack> {
  const stagings = run.steps.filter((step) => step.kind === "send-data" || step.kind === "copy-data");
  const members = stagings.map(({ member }) => member);
  let hasTurnedBack = false;
  try {
    await Promise.all(members.map((name) => context.watcher.look(name, "host")));
    if (members.some((name) => context.watcher.host(name)?.reach !== "reachable")) return { error };
    const old = oldDataOfRecovery(run, context) ?? (await oldDataOfRestore(run, context));
    if (old === undefined) return { error };
    if (old.mayHaveServed) {
      const wasTrial = stagings.some(({ startIsTrial }) => startIsTrial === true);
      if (!wasTrial || !(await hasFailedTrial(run, error, context))) return { error };
      if (!(await stopUnlessWritten(members, context)))
        return { error: withOutcome(error, "The new data stays, since clients may have written to it") };
    }
    hasTurnedBack = true;
    await old.putBack();
    await untilServing(run.plan, context);
    const data = old.mayHaveServed ? "The old data is back, with the new beside it" : "No data was changed";
    return { error: withOutcome(error, `${data}, and what ran on it was started again`), undone: true };
  } catch (failure) {
    if (!(failure instanceof QuorateError)) throw failure;
    return {
      error: withOutcome(error, `The way back to the old data has failed too: ${failure.message}`),
      ...(hasTurnedBack && { isPartlyUndone: true }),
    };
  }
}

/** @returns undefined unless this run has begun a recovery */
function oldDataOfRecovery(run: FailedRun, context: HostStageContext): OldData | undefined {
  const begun = run.steps.find((step) => step.kind === "note-recovery")?.record;
  const staging = run.steps.find((step) => step.kind === "copy-data");
  if (begun?.phase !== "begun" || staging === undefined) return undefined;
  // The survivor's record changes before its data does.
  const mayHaveServed = (context.watcher.facts().members[staging.member]?.recoveryNoted ?? 0) > progressOf(begun);
  async function putBack(staged: CopyData): Promise<void> {
    await giveUsualUnit(staged.member, run, context);
    await withdrawRecovery(run, staged, mayHaveServed, context.world);
    await Promise.all(Object.keys(run.plan.before.members).map((name) => startAsBefore(name, run, context)));
  }
  return { mayHaveServed, putBack: () => putBack(staging) };
}

/** The survivor's first unit leaves out etcd's comparison with its peers, which the old data needs. */
async function giveUsualUnit(name: string, { steps, plan }: FailedRun, context: HostStageContext): Promise<void> {
  const isUnit = ({ kind, member }: Step): boolean => kind === "install-unit" && member === name;
  const usual = plan.stages.flatMap((stage) => stage.steps).findLast(isUnit);
  if (usual !== undefined && steps.some(isUnit)) await runUnobserved(usual, context);
}

/** @returns undefined unless this run has begun a restore, and the old cluster is worth returning to */
async function oldDataOfRestore(
  { plan, planUndo, holds }: FailedRun,
  context: HostStageContext,
): Promise<OldData | undefined> {
  const before = Object.values(plan.before.members);
  if (before.some(({ restore }) => restore !== undefined)) return undefined;
  const mayHaveServed = Object.values(context.watcher.facts().members).some((one) => one.restore?.phase === "checked");
  const undo = mayHaveServed || before.some(({ serving }) => serving === "yes") ? await planUndo?.() : undefined;
  const asFound = (step: Step): Step =>
    step.kind === "return-data" ? { ...step, starts: startsAgain(step.member, plan, context) } : step;
  async function putBack(undoing: Plan): Promise<void> {
    for (const [index, { steps }] of undoing.stages.entries()) {
      await holds?.before(undoing, index);
      await Promise.all(steps.map((step) => runUnobserved(asFound(step), context)));
    }
  }
  return undo && { mayHaveServed, putBack: () => putBack(undo) };
}

/**
 * One that crash-looped is started too: its supervisor kept trying, and may succeed once the others are back. Without
 * data, a member of quorate's own would bootstrap an empty cluster. An owner's is left as it was found.
 */
function startsAgain(name: string, { before }: Plan, { spec }: HostStageContext): boolean {
  const { process, data } = before.members[name] ?? {};
  return process !== "stopped" && (data !== "absent" || platformKeeps(spec, "settings"));
}

async function startAsBefore(name: string, { steps, plan }: FailedRun, context: HostStageContext): Promise<void> {
  const own = steps.filter(({ member }) => member === name);
  const unit = own.find((step) => step.kind === "disable-member")?.unit;
  const actions: HostAction[] = [];
  if (unit !== undefined && plan.before.members[name]?.enabled === "yes") actions.push({ do: "enable", unit });
  if (unit !== undefined && startsAgain(name, plan, context)) actions.push({ do: "start", unit });
  if (own.some(({ kind }) => kind === "stop-control-plane")) actions.push({ do: "start-control-plane" });
  if (actions.length > 0) await context.world.host(name).act(actions);
}

/** A cluster that only does not answer this machine, or that serves without one member, is better than the old one. */
async function hasFailedTrial(
  { done }: FailedRun,
  { code }: QuorateError,
  context: HostStageContext,
): Promise<boolean> {
  if (done.some(({ kind }) => kind === "check-restored" || kind === "check-survivor")) return false;
  if (code !== "E_MEMBER_FAILED") return failedChecks.includes(code);
  await context.watcher.observeCluster();
  return !Object.values(context.watcher.facts().members).some(({ leader }) => leader);
}

/** The WALs are read before the stop too, so that a cluster which clients use is not disturbed. */
async function stopUnlessWritten(members: readonly string[], context: HostStageContext): Promise<boolean> {
  const { spec, world, watcher } = context;
  const forAll = <T>(act: (member: MemberSpec) => Promise<T>): Promise<T[]> =>
    Promise.all(members.map((name) => act(memberNamed(spec, name))));
  const areUnwritten = async (): Promise<boolean> => (await forAll((one) => isUnwritten(one, context))).every(Boolean);
  if (!(await areUnwritten())) return false;
  await forAll((member) => runUnobserved(quickStop(member), context));
  await forAll(({ name }) => watcher.look(name, "host"));
  const areStopped = members.every((name) => watcher.facts().members[name]?.process === "stopped");
  if (areStopped && (await areUnwritten())) return true;
  await forAll(({ name, unit }) => world.host(name).act([{ do: "start", unit }]));
  return false;
}

/** New data begins with an empty WAL. One that cannot be read whole may have any write. */
async function isUnwritten(member: MemberSpec, { world }: HostStageContext): Promise<boolean> {
  let writes = 0;
  const log = await new MemberFiles(world.host(member.name), member)
    .readLog(0n, (entry) => void (writes += Number(isWrite(entry) || requestIn(entry).what === "lease grant")))
    .catch(ifQuorateError);
  return writes === 0 && log !== undefined && log.end.segment !== "" && log.damage?.torn !== false;
}

/** The result names the members that do not serve by then. */
async function untilServing({ before }: Plan, { world: { clock }, watcher }: HostStageContext): Promise<void> {
  if (!Object.values(before.members).some(({ leader }) => leader)) return;
  const served = Object.keys(before.members).filter((name) => before.members[name]?.serving === "yes");
  for (const until = clock.elapsed() + servingMs; clock.elapsed() < until; await clock.sleep(pauseMs)) {
    await watcher.observeCluster();
    const answers = served.map((name) => watcher.observation().etcd[name]);
    if (answers.every((answer) => answer?.state === "serving" && answer.status.leaderId !== "0")) return;
  }
}
