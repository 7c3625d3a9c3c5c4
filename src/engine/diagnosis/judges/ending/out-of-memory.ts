import { onlyIf } from "../../../../base/errors/advice.ts";
import type { Remedy } from "../../../../base/errors/remedy.ts";
import type { ClusterEvidence, MemberEvidence } from "../../evidence/cluster-evidence.ts";
import type { TimedLine } from "../../evidence/host-evidence.ts";
import type { LogEvent } from "../../evidence/log-evidence.ts";
import { fatalKinds } from "../../evidence/log/patterns/ending.ts";
import type { Found, Judge } from "../../finding.ts";
import { ageMs, eventsOf, eventsOfLastRun, isFollowedBy, lastEvent, secondsIn, spanOf } from "../log-events.ts";
import { sinceLastLeader } from "../peers/member-state.ts";
import { findingsOf, outageOf, shortened, startOf, type Ending, type Reason } from "./ending.ts";
import { isServing, lastingEnd } from "./runs.ts";

/** A member that was killed twice in this time is not expected to stay up. */
const loopMs = 600_000;

/** The kernel counts from the boot, and its times are converted. */
const kernelClockSlackMs = 5_000;

const killTest =
  'look for "Killed process" in dmesg, or OOMKilled in its pod; kill -9 and a loss of power leave neither';

export const killedForMemory: Ending = {
  id: "out-of-memory",
  texts: ["Out of memory: Killed process", "OOMKilled", "exit code 137"],
  cause: "the kernel has OOM-killed etcd, so its own log stops without an error",
  remedy: "raise its memory limit, and look for large reads",
  explain: ({ member, event, start }) => ({
    ...reasonOf(member, start),
    ...(event?.fields["by"] === "runtime" && {
      clause: "it is out of memory",
      what: `${member.name} is out of memory`,
    }),
  }),
};

const { id, texts, cause, remedy } = killedForMemory;

export const outOfMemory: Judge = {
  id,
  texts,
  cause,
  remedy,
  judge: (evidence) =>
    evidence.members.flatMap((member) => {
      const ways = [
        onHost(evidence, member),
        findingsOf(killedForMemory, evidence, member),
        atLimit(evidence, member),
        duringStart(evidence, member),
        silent(evidence, member),
      ];
      return ways.find((found) => found.length > 0) ?? [];
    }),
};

function reasonOf({ name, host }: MemberEvidence, start: Remedy): Reason {
  const limit = host?.state === "reached" ? host.limits?.memoryBytes : undefined;
  return {
    clause: "it was OOM-killed by the kernel",
    what: `${name} was OOM-killed by the kernel`,
    remedies: [{ kind: "raise-memory", member: name, limitBytes: limit }, start],
    prevent: "make clients read large ranges in pages",
    restoreIsUseless: true,
  };
}

export const wasKilledForMemory = (member: MemberEvidence): boolean => killOnHost(member) !== undefined;

function onHost(evidence: ClusterEvidence, member: MemberEvidence): Found[] {
  const kill = killOnHost(member);
  if (kill === undefined) return [];
  const { clause: _, ...reason } = reasonOf(member, startOf(member));
  const others = eventsOf(member, "ready", "stop", ...fatalKinds).filter(({ kind }) => kind !== id);
  const hasRunSince = !kill.isOfLastProcess && others.some(({ last = 0 }) => last > (kill.at ?? Infinity));
  const isPast = isServing(member) || hasRunSince;
  return [
    {
      ...outageOf(evidence, member),
      ...reason,
      ...(isPast && { isPast, symptom: `${member.name} did not serve` }),
      certainty: "certain",
      until: kill.at,
      evidence: [`host of ${member.name}: ${kill.text.replace(/ total-vm:.*/, "").slice(0, 160)}`],
    },
  ];
}

/**
 * The kernel's log is of the whole machine, so only the ID of the process makes a line this member's. IDs are used
 * again, so a line from before the member's last start is about another process.
 */
function killOnHost(member: MemberEvidence): (TimedLine & { readonly isOfLastProcess: boolean }) | undefined {
  const { host } = member;
  if (host?.state !== "reached") return undefined;
  const { lastPid } = host.process;
  const earliest = (lastEvent(member, "start")?.last ?? 0) - kernelClockSlackMs;
  const byKernel = host.kernelLog?.findLast(
    ({ text, at = Infinity }) => text.includes(`Killed process ${lastPid ?? "none"} (`) && at >= earliest,
  );
  const line = byKernel ?? host.supervisor?.log.findLast(({ text }) => /OOM killer|oom-kill|OOMKilled/.test(text));
  return line && { ...line, isOfLastProcess: byKernel !== undefined };
}

/** The rest of the kernel's report follows within this time. */
const reportMs = 5_000;

/** The log ends where a container has reached its memory limit, and no line names the process that was killed. */
function atLimit(evidence: ClusterEvidence, member: MemberEvidence): Found[] {
  const limit = eventsOfLastRun(member, "memory-limit").at(-1);
  if (limit === undefined || isServing(member) || lastingEnd(member) !== undefined) return [];
  if (isFollowedBy(member, limit, "process-killed", "ready")) return [];
  // It stands below lines that are later, so it is from another log, or by another clock.
  const isPasted = (limit.last ?? Infinity) < (member.log?.from ?? 0);
  if (!isPasted && (ageMs(evidence, member, limit) ?? 0) > reportMs) return [];
  const { clause: _, ...reason } = reasonOf(member, startOf(member));
  return [
    {
      ...outageOf(evidence, member),
      ...reason,
      ...spanOf([limit]),
      certainty: "likely",
      evidence: [`log of ${member.name}: ${shortened(limit.text)}`, "the log ends there"],
      ...(isPasted && {
        certainty: "possible",
        what: `${member.name} was OOM-killed at the memory limit of its container`,
        test: "the kernel's line has an earlier time than etcd's; see whether docker inspect, or its pod, has OOMKilled",
      }),
    },
  ];
}

/** The starts that follow a process which served, and then neither was told to stop nor said why it ended. */
function startsAfterSilence(member: MemberEvidence): LogEvent[] {
  const runsWith = (...kinds: readonly string[]): Set<number> =>
    new Set(eventsOf(member, ...kinds).map(({ run }) => run));
  const served = runsWith("ready");
  const explained = runsWith("boot", "stop", "fatal", "exited", "no-space", ...fatalKinds);
  const isExact = eventsOf(member, "start", "ready", "stop").every(({ isCoarse }) => isCoarse !== true);
  return isExact ? eventsOf(member, "start").filter(({ run }) => served.has(run - 1) && !explained.has(run - 1)) : [];
}

/** The process before this start has ended with its host, as in a loss of power. */
function followsBoot(member: MemberEvidence, { run, last = 0 }: LogEvent): boolean {
  const bootedAt = member.host?.state === "reached" ? member.host.bootedAt : undefined;
  const before = eventsOf(member, "ready").findLast((ready) => ready.run === run - 1)?.last;
  return bootedAt !== undefined && before !== undefined && before < bootedAt && bootedAt <= last;
}

/** Its last process has outlived the kills, and has another trouble. */
const waitsForOthers = (member: MemberEvidence): boolean =>
  secondsIn(sinceLastLeader(member)) >= 3 ||
  lastEvent(member, "start", "ready", "publish-failed")?.kind === "publish-failed";

function silent(evidence: ClusterEvidence, member: MemberEvidence): Found[] {
  const starts = startsAfterSilence(member).filter((start) => !followsBoot(member, start));
  if (starts.length === 0) return [];
  const { name } = member;
  const recent = starts.filter((start) => (ageMs(evidence, member, start) ?? 0) < loopMs);
  const isLast = starts.at(-1) === lastEvent(member, "start") && lastingEnd(member) === undefined;
  const isPast = isServing(member) || recent.length < 2 || !isLast || waitsForOthers(member);
  const { clause: _, ...reason } = reasonOf(member, startOf(member));
  return [
    {
      ...outageOf(evidence, member),
      ...reason,
      ...spanOf(starts),
      isPast,
      symptom: `${name} ${isPast ? "has crashed" : "crash-loops"} without an error in its log`,
      certainty: "possible",
      // Only a loop of kills points to memory.
      what: isPast ? `${name} was killed, or its host lost power` : `${name} was killed, perhaps out of memory`,
      ...(isPast && { remedies: reason.remedies.map((one) => onlyIf("it was OOM-killed", one)), prevent: undefined }),
      test: killTest,
      evidence: [`log of ${name}: ${starts.length} of its runs broke off, with no signal and no error`],
      // A guess must not hide that the quorum is lost.
      explains: undefined,
    },
  ];
}

/** Whatever else a start may be waiting for, or end with, leaves one of these. */
const wordsOfStart = ["ready", "k3s-ready", "election", "campaign", "publish-failed", "dial-failed", "database-locked"];
const wordsOfEnd = ["boot", "stop", "fatal", "exited", "start-timeout", "no-space", ...fatalKinds];

/** etcd reads all keys into memory at its start, so a limit that is too low kills it there each time. */
function duringStart(evidence: ClusterEvidence, member: MemberEvidence): Found[] {
  const { name, log, version, api, host } = member;
  const starts = eventsOfLastRun(member, "start");
  // A log of warnings only has no version, and no line that the member is ready.
  if (log?.isLive !== false || version === undefined || api !== undefined || host !== undefined) return [];
  const isSaid = eventsOfLastRun(member, ...wordsOfStart).length + eventsOf(member, ...wordsOfEnd).length > 0;
  // One start that breaks off is what every excerpt of a start looks like.
  if (starts.length === 0 || isSaid || (log.starts ?? 0) < 2) return [];
  const { clause: _, ...reason } = reasonOf(member, startOf(member));
  return [
    {
      ...outageOf(evidence, member),
      ...reason,
      ...spanOf(starts),
      certainty: "possible",
      what: `${name} was killed during its start, perhaps out of memory`,
      test: `${killTest}; the log may also just be cut`,
      evidence: [`log of ${name}: it breaks off before the member is ready, with no signal and no error`],
      explains: undefined,
    },
  ];
}
