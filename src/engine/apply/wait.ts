/** Waits until a guard allows a step, and until the effect of a step is observed. */
import { count } from "../../base/errors/count.ts";
import { specBehind } from "../../cluster-file/connection.ts";
import { QuorateError } from "../../base/errors/errors.ts";
import { adviceOf } from "../../base/errors/advised.ts";
import { hasHosts } from "../../world/upkeep-world.ts";
import { failureIn } from "../diagnosis/etcd-failure.ts";
import { equal, type Facts } from "../observe/facts.ts";
import { restartsTolerated } from "../plan/crash-looping.ts";
import { effectOf, isClientStep, kindOf, type Step } from "../steps/kinds.ts";
import { affectsMember, type FactSource, type Refusal } from "../steps/step.ts";
import { hasLastingCause } from "./explain-failure.ts";
import { QuorumWatch, type Waiting } from "./quorum-watch.ts";
import { Connecting, stalledMsAfter } from "./wait-for-connections.ts";
import { changedSources } from "./changed-sources.ts";
import { entryPauseMs } from "../steps/empty-entries.ts";
import { wakeJoiner } from "./wake-joiner.ts";
import type { Watcher } from "./watcher.ts";
import { reachableHost } from "../observe/observation.ts";
import { clientFailure, isPastHope, unknownReadiness } from "./client-outcome.ts";
import { unmetInWords } from "./unmet-in-words.ts";

/** Milliseconds between two checks over the network: 5 per cent of the time waited so far, within 10 and 1,000. */
const networkPause = (waited: number): number => Math.min(1_000, Math.max(10, waited / 20));
/** Milliseconds between two observations of a host, each of which needs a round trip. */
const hostPause = 1_000;
/** The same when only the host can show the effect: 5 per cent of the time waited so far, within 100 and 1,000. */
const hostAlonePause = (waited: number): number => Math.min(hostPause, Math.max(100, waited / 20));
/** A member that loads a large database needs its processors, so the pause grows to half of the time waited so far. */
const startingHostPause = (waited: number): number => Math.min(4 * hostPause, Math.max(hostPause, waited / 2));
/** Milliseconds between two observations of a listed client, each of which needs round trips to its host. */
const clientPause = 500;
/** Milliseconds between two searches for a reason why the members that a step waits for will never serve. */
const hopelessPause = 20_000;
/** A process that has run for so many milliseconds counts as started, although its peer port cannot be probed. */
const unprobedMs = 10_000;
/** A member that reads its database answers no handshake. One that rejects them for so many milliseconds will go on. */
const rejectingMs = 10_000;

/**
 * @throws QuorateError with the guard's own code when the guard still refuses at the timeout, E_MEMBER_FAILED when
 * the host reports that the process has failed, E_NO_QUORUM when the quorum is lost during the wait
 */
export async function waitForGuard(step: Step, before: Facts, waiting: Waiting): Promise<void> {
  const { world, watcher } = waiting;
  const kind = kindOf(step);
  let refusal: Refusal | undefined = kind.guard?.(step, before);
  const started = world.clock.elapsed();
  let hostSeenAt = started;
  let searchedAt = started;
  const quorumWatch = new QuorumWatch(step.member, waiting);
  const timeout = kind.process === "restarts" ? watcher.connectTimeout : (kind.guardTimeoutMs ?? kind.timeoutMs);
  while (refusal !== undefined && world.clock.elapsed() - started < (waiting.limitMs ?? timeout)) {
    for (const source of kind.guardedBy ?? []) {
      if (source === "host") {
        if (world.clock.elapsed() - hostSeenAt < hostPause) continue;
        hostSeenAt = world.clock.elapsed();
      }
      await watcher.look(step.member, source);
    }
    refusal = kind.guard?.(step, watcher.facts());
    if (refusal === undefined) return;
    await quorumWatch.look();
    // A step without risk waits until the process serves, so a failed process ends the wait; other steps may repair it.
    if (!affectsMember(kind.risk) && world.clock.elapsed() - hostSeenAt >= hostPause) {
      hostSeenAt = world.clock.elapsed();
      await watcher.look(step.member, "host", ["process"]);
      throwIfGivenUp(step.member, watcher);
    }
    if (refusal.code === "E_NOT_SERVING" && world.clock.elapsed() - searchedAt >= hopelessPause) {
      searchedAt = world.clock.elapsed();
      for (const member of "members" in step ? step.members : []) {
        await watcher.look(member, "host", ["process"]);
        throwIfGivenUp(member, watcher);
      }
      const site = { spec: watcher.spec, world };
      if (hasHosts(site) && (await hasLastingCause(site.spec, site.world))) break;
    }
    const pause = Math.min(1_000, 2 * networkPause(world.clock.elapsed() - started));
    await world.clock.sleep(isClientStep(step) ? clientPause : pause);
  }
  if (refusal !== undefined)
    throw new QuorateError(refusal.code, refusal.message, { where: step.member, found: logOf(step.member, watcher) });
}

/**
 * Observes `sources` until they show the effect of the step.
 * @returns a warning when a part of the effect could not be seen
 * @throws QuorateError E_NO_EFFECT at the timeout, E_MEMBER_FAILED when the host reports that the process has failed,
 * E_NOT_CONNECTED when it runs without connections to the other members, E_NO_QUORUM when the quorum is lost
 */
export async function waitForEffect(
  step: Step,
  sources: readonly FactSource[],
  waiting: Waiting,
): Promise<string | undefined> {
  const { world, watcher } = waiting;
  const { risk, process, initialDelayMs, changes, confirmLater } = kindOf(step);
  const disturbance = kindOf(step).disturbs?.(step);
  const timeoutMs = waiting.limitMs ?? kindOf(step).timeoutMs + stalledMsAfter(disturbance);
  const started = world.clock.elapsed();
  const initialDelay = initialDelayMs?.(step) ?? 0;
  if (initialDelay > 0) await world.clock.sleep(initialDelay);
  // The host of a step that is confirmed later has been observed since, and need not show the effect twice.
  const isShownOnHost = confirmLater === true && !missing(step, watcher.facts()).includes("host");
  let hostSeenAt = sources.includes("host") && !isShownOnHost ? Number.NEGATIVE_INFINITY : started;
  const quorumWatch = new QuorumWatch(step.member, waiting);
  const connecting = new Connecting(step.member, world, watcher, disturbance);
  let unprobedSince: number | undefined;
  let rejectingSince: number | undefined;
  let wokenAt = started;
  for (;;) {
    const open = missing(step, watcher.facts()).filter((source) => sources.includes(source));
    if (open.length === 0) return unknownReadiness(step, watcher);
    const now = world.clock.elapsed();
    unprobedSince = lacksOnlyProbe(step, watcher.facts()) ? (unprobedSince ?? now) : undefined;
    if (unprobedSince !== undefined && now - unprobedSince >= unprobedMs)
      return "etcd runs, but its peer port does not answer; it is checked once a quorum runs";
    const rejection = failedHandshake(step, watcher);
    rejectingSince = rejection === undefined ? undefined : (rejectingSince ?? now);
    if (rejectingSince !== undefined && now - rejectingSince >= rejectingMs) {
      const message = `${step.member} accepts no new connection since its restart: ${rejection}`;
      throw new QuorateError("E_NO_EFFECT", message, { where: step.member });
    }
    if (now - started > timeoutMs) throw await noEffect(step, watcher, timeoutMs);
    const network = open.filter((source) => source !== "host");
    if ((process === "starts" || process === "restarts") && network.length > 0 && now - wokenAt >= entryPauseMs) {
      wokenAt = now;
      await wakeJoiner(step.member, waiting);
    }
    const around = network.includes("cluster");
    await Promise.all(
      network
        .filter((source) => source !== "connections" && (!around || source === "peer"))
        .map((source) => watcher.look(step.member, source)),
    );
    if (around) await watcher.observeCluster();
    await quorumWatch.look();
    await connecting.look(network);
    // The network is checked first: while the member is silent, the host can only show whether the process has failed.
    const hostIsDue =
      network.length === 0
        ? now - hostSeenAt >= hostAlonePause(now - started)
        : affectsMember(risk) && now - hostSeenAt >= startingHostPause(now - started);
    if (hostIsDue) {
      hostSeenAt = now;
      await watcher.look(step.member, "host", changes?.(step));
      // A pod that was killed counts as failed until kubelet starts it again.
      const isKilledPod = step.kind === "kill-member" && step.isPod === true;
      if ((process === "starts" || process === "restarts") && !isKilledPod) throwIfGivenUp(step.member, watcher);
    }
    if (missing(step, watcher.facts()).some((source) => sources.includes(source))) {
      if (isClientStep(step) && isPastHope(step, watcher)) throw clientFailure(step, watcher);
      await world.clock.sleep(isClientStep(step) ? clientPause : networkPause(now - started));
    }
  }
}

/** Why a member that runs with a new unit rejects quorate. A CRL makes it close the connection without an alert. */
function failedHandshake(step: Step, watcher: Watcher): string | undefined {
  const restart = kindOf(step).restart?.(step);
  if (restart === undefined || watcher.facts().members[step.member]?.config !== restart.config) return undefined;
  const endpoint = watcher.observation().etcd[step.member];
  if (endpoint?.state !== "silent") return undefined;
  return endpoint.kind === "tls" || ["ECONNRESET", "EPIPE"].includes(endpoint.code ?? "") ? endpoint.why : undefined;
}

/** A member that runs on its data need not serve before a quorum runs, so until then only its peer port could answer. */
const lacksOnlyProbe = (step: Step, now: Facts): boolean =>
  step.kind === "start-member" && step.bootstrap === undefined && equal(missing(step, now), ["peer"]);

/** The sources that do not show the effect of a step yet. */
export function missing(step: Step, now: Facts): FactSource[] {
  const after = effectOf(step, now);
  const sources = changedSources(now.members[step.member], after.members[step.member]);
  if (!equal(now.alarms, after.alarms) || now.downgrade !== after.downgrade) sources.add("cluster");
  if (!equal(now.auth, after.auth)) sources.add("auth");
  // What a client uses is partly presumed, so the comparison leaves it out.
  const shown = ({ clients }: Facts): unknown => ({ ...clients?.[step.member], uses: undefined });
  if (isClientStep(step) && !equal(shown(now), shown(after))) sources.add("listed-client");
  if (step.kind === "write-external-etcd" && !equal(now.externalEtcd, after.externalEtcd)) sources.add("config-map");
  const others = kindOf(step).others?.(step) ?? [];
  if (others.some((name) => !equal(now.members[name], after.members[name]))) sources.add("cluster");
  return [...sources];
}

function throwIfGivenUp(member: string, watcher: Watcher): void {
  const service = watcher.service(member);
  const spec = specBehind(watcher.spec);
  if (service === undefined || spec === undefined) return;
  const { state, restarts } = service;
  if (state !== "failed" && restarts < restartsTolerated) return;
  const what =
    state === "failed"
      ? `etcd on ${member} exited right after its start`
      : `etcd on ${member} was restarted ${count(restarts, "time")}`;
  const found = logOf(member, watcher);
  const failure = failureIn(found.split("\n"), spec, member);
  const message = failure === undefined ? what : `${what}: ${failure.cause}`;
  throw new QuorateError("E_MEMBER_FAILED", message, { where: member, found, ...(failure && adviceOf(failure)) });
}

const logOf = (member: string, watcher: Watcher): string =>
  reachableHost(watcher.observation(), member)?.service.logTail.join("\n") ?? "";

/** A start script that waits has not failed, so its log must be asked for. */
async function logAfter(step: Step, watcher: Watcher): Promise<string> {
  const known = logOf(step.member, watcher);
  if (known !== "" || kindOf(step).process !== "starts") return known;
  const host = await watcher.readLog(step.member);
  return host?.reach === "reachable" ? host.service.logTail.slice(-20).join("\n") : "";
}

async function noEffect(step: Step, watcher: Watcher, timeoutMs: number): Promise<QuorateError> {
  if (isClientStep(step)) return clientFailure(step, watcher);
  const host = watcher.host(step.member);
  if (host?.reach === "unreachable")
    return new QuorateError(host.error.code, host.error.message, { ...host.error.details, where: step.member });
  const explained = kindOf(step).explainNoEffect?.(step, host);
  if (explained !== undefined) return explained;
  const facts = watcher.facts();
  const unmet = unmetInWords(facts.members[step.member], effectOf(step, facts).members[step.member]);
  const message = `"${kindOf(step).title(step)}" did not take full effect within ${Math.round(timeoutMs / 1000)} s: ${unmet}`;
  return new QuorateError("E_NO_EFFECT", message, { where: step.member, found: await logAfter(step, watcher) });
}
