/**
 * Performs one stage: members in parallel, each member's steps in order, then a check that all steps took effect. Each
 * step first prefetches what it will send, so a stage reaches a host in one burst, with the journal and the next
 * observation.
 */
import { withAdviceFor } from "../../platforms/of-cluster.ts";
import type { Stage } from "../plan/plan.ts";
import { QuorateError, invariant } from "../../base/errors/errors.ts";
import { everyone, type MemberSpec } from "../../cluster-file/spec.ts";
import { hasHosts } from "../../world/upkeep-world.ts";
import { failsAs } from "../steps/ask-cluster.ts";
import { effectOf, kindOf, replacesCertificates, startsProcess, isClientStep, type Step } from "../steps/kinds.ts";
import { affectsMember } from "../steps/step.ts";
import { stepId } from "./events.ts";
import { explainFailure } from "./explain-failure.ts";
import { putBack } from "./restore-member.ts";
import { missing, waitForEffect, waitForGuard } from "./wait.ts";
import { emitDone, emitRest, type Begun } from "./step-events.ts";
import { beforeReplacing, tryCertificates } from "./replaced-certificates.ts";
import type { HostPart } from "../../adapters/host/host.ts";
import { recordClients } from "./record-clients.ts";
import { doingOf } from "./step-context.ts";
import { nodesOf } from "../steps/write-external-etcd.ts";
import { isWriteFailure } from "./lock.ts";
import { runStep } from "./run-step.ts";
import type { HostStageContext, StageContext } from "./stage-context.ts";

/** Sources in which the effect of a step is checked. */
const elsewhere = ["peer", "client", "cluster", "connections", "auth", "listed-client", "config-map"] as const;
const everywhere = ["host", ...elsewhere] as const;

/** The error of each failed step. */
type Failures = Map<Begun, unknown>;

/**
 * @param unconfirmed receives the steps whose effect on the host is still to be confirmed
 * @throws the error of the first failed step, after the steps of all members have ended
 */
export async function performStage(
  index: number,
  stage: Stage,
  stageContext: StageContext,
  unconfirmed: Begun[],
): Promise<void> {
  // A client relies on the members that were started before it.
  if (stage.steps.some(isClientStep)) await confirm(unconfirmed.splice(0), stageContext);
  const members = [...new Set(stage.steps.map(({ member }) => member))];
  const outcomes = await Promise.allSettled(
    members.map((member) => {
      const since = stageContext.world.clock.elapsed();
      const begun = stage.steps.map((step, position) => ({ id: stepId(index, position), step, since }));
      const own = begun.filter(({ step }) => step.member === member);
      return performMember(member, own, stageContext, unconfirmed);
    }),
  );
  const failed = outcomes.find((outcome) => outcome.status === "rejected");
  if (stage.steps.some(isClientStep) && hasHosts(stageContext))
    await recordClients(stageContext.world, stageContext.watcher.facts(), "midway");
  if (failed !== undefined) throw failed.reason;
}

async function performMember(
  member: string,
  steps: readonly Begun[],
  stageContext: StageContext,
  unconfirmed: Begun[],
): Promise<void> {
  for (const { step } of steps)
    if (replacesCertificates(step) && step.isLive === true && hasHosts(stageContext))
      stageContext.replaced.set(member, await beforeReplacing(step, stageContext));
  const { begun, failures } = await actAll(member, steps, stageContext);
  if (failures.size === 0) await seeAll(begun, failures, stageContext);
  if (failures.size > 0) {
    for (const [one, error] of failures) {
      const explained = await explain(error, stageContext);
      failures.set(one, hasHosts(stageContext) ? await putBack(one, explained, stageContext) : explained);
    }
    await emitRest(begun, failures, stageContext);
    for (const [{ step }, error] of failures) {
      if (!isOptional(step) || !(error instanceof QuorateError)) throw error;
      stageContext.shortfalls?.push({
        member,
        expected: kindOf(step).title(step),
        found: error.message,
        ...error.advice,
      });
    }
    return;
  }
  for (const one of begun) {
    if (kindOf(one.step).confirmLater === true) unconfirmed.push(one);
    else emitDone(one, stageContext);
  }
}

const isOptional = (step: Step): boolean => isClientStep(step) && step.isOptional === true;

/** No guard waits for API servers that have all failed in this run already. */
function limitedFor(step: Step, stageContext: StageContext): StageContext {
  const failed = stageContext.shortfalls?.map(({ member }) => member) ?? [];
  const isHopeless =
    step.kind === "write-external-etcd" && nodesOf(step).every(({ member }) => failed.includes(member));
  return isHopeless ? { ...stageContext, limitMs: 0 } : stageContext;
}

/** The causes of a failure are in the members' logs, which only hosts have. */
const explain = async (error: unknown, stageContext: StageContext): Promise<unknown> =>
  withAdviceFor(
    stageContext.spec,
    hasHosts(stageContext) ? await explainFailure(error, stageContext.spec, stageContext.world) : error,
  );

/** Sends steps on the host without waiting for each one: a host executes commands in the order of sending. */
async function actAll(
  member: string,
  steps: readonly Begun[],
  stageContext: StageContext,
): Promise<{ begun: readonly Begun[]; failures: Failures }> {
  const begun: Begun[] = [];
  const running: Promise<void>[] = [];
  const prefetched = await prefetchAll(steps, stageContext);
  // When a prefetch fails, no step is performed.
  if (prefetched.failures.size > 0) return { begun: steps, failures: prefetched.failures };
  // Other members and operators may have changed these facts since planning.
  for (const source of ["cluster", "proposals", "auth", "api-servers"] as const)
    if (steps.some(({ step }) => kindOf(step).guardedBy?.includes(source) === true))
      await stageContext.watcher.look(member, source);
  let facts = stageContext.watcher.facts();
  for (const one of steps) {
    const isAlone = kindOf(one.step).actsOn !== "host";
    if (isAlone && (await hasFailed(Promise.all(running)))) break;
    const acted = waitForGuard(one.step, facts, limitedFor(one.step, stageContext));
    const refused = await hasFailed(acted);
    const performed = refused ? acted : performStep(one, stageContext, prefetched.of);
    performed.catch(() => undefined); // Checked below, when all have ended.
    begun.push(one);
    running.push(performed);
    if (refused || (isAlone && (await hasFailed(performed)))) break;
    facts = effectOf(one.step, facts);
  }
  await new Promise(setImmediate); // Let the steps send first: the observation follows in the same round trip.
  const hostObserved = willBeSeenOnHost(steps, stageContext)
    ? stageContext.watcher.look(member, "host", changedBy(steps))
    : undefined;
  const [outcomes] = await Promise.all([Promise.allSettled(running), hostObserved]);
  const failures: Failures = new Map();
  for (const [index, one] of begun.entries()) {
    const outcome = outcomes[index];
    if (outcome?.status === "rejected") failures.set(one, outcome.reason);
  }
  return { begun, failures };
}

function changedBy(steps: readonly Begun[]): HostPart[] | undefined {
  const parts = steps.map(({ step }) => kindOf(step).changes?.(step));
  return parts.every((some) => some !== undefined) ? parts.flat() : undefined;
}

const hasFailed = (work: Promise<unknown>): Promise<boolean> =>
  work.then(
    () => false,
    () => true,
  );

/** The results of `prefetch` by step; undefined when no step has a prefetch. */
type Prefetched = ReadonlyMap<Begun, unknown> | undefined;

/** Reports the steps as started before it fetches anything, since that can take minutes. */
async function prefetchAll(
  steps: readonly Begun[],
  stageContext: StageContext,
): Promise<{ of: Prefetched; failures: Failures }> {
  const failures: Failures = new Map();
  if (steps.every(({ step }) => kindOf(step).prefetch === undefined)) return { of: undefined, failures };
  for (const one of steps) emitStarted(one, stageContext);
  const prefetched = new Map<Begun, unknown>();
  await Promise.all(
    steps.map(async (one) => {
      try {
        const context = doingOf(one, stageContext);
        invariant(hasHosts(context), "only steps on hosts prefetch");
        prefetched.set(one, await kindOf(one.step).prefetch?.(one.step, context));
      } catch (error) {
        failures.set(one, error);
      }
    }),
  );
  return { of: prefetched, failures };
}

/** Whether to observe the host right after the commands: no step affects a running member, and one changes the host. */
function willBeSeenOnHost(steps: readonly Begun[], { watcher }: StageContext): boolean {
  const facts = watcher.facts();
  return (
    steps.every(({ step }) => !affectsMember(kindOf(step).risk)) &&
    steps.some(({ step }) => missing(step, facts).includes("host"))
  );
}

function emitStarted({ id, step }: Begun, { emit }: StageContext): void {
  emit({ type: "step-started", step: id, member: step.member, title: kindOf(step).title(step) });
}

async function seeAll(begun: readonly Begun[], failures: Failures, stageContext: StageContext): Promise<void> {
  for (const one of begun) {
    // Earlier answers of the member's API say nothing about the new process.
    if (startsProcess(one.step)) stageContext.watcher.forget(one.step.member);
    if (kindOf(one.step).process === "interrupts") stageContext.watcher.forget(one.step.member, "interruption");
    try {
      const sources = kindOf(one.step).confirmLater === true ? elsewhere : everywhere;
      const warning = await waitForEffect(one.step, sources, stageContext);
      if (warning !== undefined) doingOf(one, stageContext).warn(warning);
      const replaced = stageContext.replaced.get(one.step.member);
      if (replaced?.step === one.step && hasHosts(stageContext)) await tryCertificates(replaced, stageContext);
    } catch (error) {
      failures.set(one, error);
      return;
    }
  }
}

async function performStep(one: Begun, stageContext: StageContext, prefetched: Prefetched): Promise<void> {
  const { step } = one;
  if (prefetched === undefined) emitStarted(one, stageContext);
  const journalled = hasHosts(stageContext) ? sendJournal(step, stageContext) : undefined;
  if (startsProcess(step)) stageContext.watcher.expectStart(step.member);
  if (kindOf(step).startsClient === true) stageContext.watcher.expectClientStart(step);
  stageContext.watcher.list?.expect(step);
  const acted = runStep(step, doingOf(one, stageContext), prefetched?.get(one));
  // The member may have just failed. That is a failed step, not an internal error of quorate.
  const failed = failsAs("E_CHANGE_REFUSED", "the request to etcd failed", step.member);
  await Promise.all([journalled, acted]).catch(failed);
}

function sendJournal(step: Step, { spec, world, journal, watcher }: HostStageContext): Promise<unknown> | undefined {
  const member = everyone<MemberSpec>(spec).find(({ name }) => name === step.member);
  // The host may be unreachable, for example when that is why its member is removed.
  const host = watcher.host(step.member);
  const isWritable = host?.reach === "reachable" && host.deniedPath === undefined;
  const lines =
    member === undefined || !isWritable || kindOf(step).clearsHost === true ? [] : journal.outstanding(member);
  if (lines.length === 0) return undefined;
  return world
    .host(step.member)
    .act(lines)
    .catch((error: unknown) => {
      // The disk has failed during the run. A step that needs it fails by itself, and any other must go on.
      if (!isWriteFailure(error)) throw error;
      journal.leaveOut([step.member]);
    });
}

/**
 * Observes hosts first, since a member can only be expected to serve when enough others run.
 * @throws the error of the first step that is not confirmed, after all steps were checked
 */
export async function confirm(unconfirmed: readonly Begun[], stageContext: StageContext): Promise<void> {
  const facts = stageContext.watcher.facts();
  const open = unconfirmed.filter(({ step }) => missing(step, facts).includes("host"));
  await Promise.all(
    open.map(({ step }) => stageContext.watcher.look(step.member, "host", kindOf(step).changes?.(step))),
  );
  const outcomes = await Promise.allSettled(
    unconfirmed.map(async (one) => {
      try {
        await waitForEffect(one.step, everywhere, stageContext);
      } catch (failure) {
        const error = await explain(failure, stageContext);
        await emitRest([one], new Map([[one, error]]), stageContext);
        throw error;
      }
      emitDone(one, stageContext);
    }),
  );
  const failed = outcomes.find((outcome) => outcome.status === "rejected");
  if (failed !== undefined) throw failed.reason;
}
