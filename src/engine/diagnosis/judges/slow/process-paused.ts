import { byHand, command, namesText, onlyIf, withBlank } from "../../../../base/errors/advice.ts";
import type { ClusterEvidence, MemberEvidence } from "../../evidence/cluster-evidence.ts";
import type { Finding, Found, Judge } from "../../finding.ts";
import { someWaiting } from "./consequences.ts";
import { eventsOf, eventsOfLastRun } from "../log-events.ts";
import { strayEndpoints } from "../stray-endpoints.ts";
import { latestEpisode, type Episode } from "./episodes.ts";
import { msText } from "./figures.ts";
import { hostOf, othersOf, statusOf } from "./roles.ts";
import type { Remedy } from "../../../../base/errors/remedy.ts";

export const processPaused: Judge = {
  id: "process-paused",
  texts: ["prober detected unhealthy status", "i/o timeout", "context deadline exceeded"],
  cause: "its port accepts connections, but it answers nothing and logs nothing: it is stopped by a signal, or frozen",
  remedy: "resume the paused process; take no snapshots of its virtual machine or container",
  judge: (evidence) =>
    evidence.members.flatMap((member) => {
      const signs = onHost(member) ?? inLogs(evidence, member) ?? atEndpoint(evidence, member) ?? inHeartbeats(member);
      if (signs === undefined) return [];
      const { name } = member;
      return {
        members: [name],
        symptom: `${name} ${signs.isPast === true ? "did" : "does"} not answer`,
        impact: "member",
        remedies: [resuming(name)],
        prevent: "do not pause etcd for snapshots or backups",
        restoreIsUseless: true,
        explains: someWaiting,
        ...signs,
      };
    }),
};

function resuming(name: string): Remedy {
  const resume = withBlank(command("kill", "-CONT", "PID"));
  return byHand`resume ${name}: run ${resume} on its host, or resume its container or virtual machine`;
}

type Signs = Pick<Finding, "what" | "certainty" | "evidence"> & Partial<Found>;

const test = "see whether its process has the state T or is frozen; if it runs, read its log and test the way to it";

function onHost(member: MemberEvidence): Signs | undefined {
  const process = hostOf(member)?.process;
  if (process?.state !== "paused" || process.pid === undefined) return undefined;
  const { pid, frozenGroup } = process;
  const isFrozen = frozenGroup !== undefined;
  return {
    what: `the process of ${member.name} is paused`,
    certainty: "certain",
    evidence: [isFrozen ? `the control group ${frozenGroup} is frozen` : `process ${pid} is stopped by a signal`],
    remedies: [
      isFrozen
        ? byHand`resume the container or unit that has this control group`
        : byHand`on the host of ${member.name}, run ${command("kill", "-CONT", String(pid))}`,
    ],
  };
}

/** A member that is cut off logs the loss of its peers too. A paused one logs nothing. */
function inLogs(evidence: ClusterEvidence, member: MemberEvidence): Signs | undefined {
  const witnesses = othersOf(evidence, member).flatMap((other) => {
    const episode = unansweredProbes(other, member);
    return episode === undefined ? [] : [{ name: other.name, episode }];
  });
  const { name, log } = member;
  if (witnesses.length === 0 || log?.to === undefined) return undefined;
  const since = Math.max(...witnesses.map(({ episode }) => episode.first));
  const until = Math.max(...witnesses.map(({ episode }) => episode.last));
  // The prober repeats its last error for up to five seconds after the peer is back.
  const silentUntil = Math.max(since, until - 5000);
  if (hasLogged(member, since - 1000, silentUntil)) return undefined;
  const isPast = log.to > silentUntil || statusOf(member) !== undefined;
  const isHostOff = member.host?.state === "unreachable";
  if (!isPast && (isHostOff || (hostOf(member)?.process.state ?? "unknown") !== "unknown")) return undefined;
  return {
    what: `the process of ${name} ${isPast ? "was" : "is"} paused`,
    certainty: "likely",
    evidence: [
      `${namesText(witnesses.map((witness) => witness.name))} connected to it, and got no answer`,
      `${name} logged nothing of that, as it would if it were cut off`,
    ],
    ...(isPast ? { remedies: [byHand`find what paused ${name} at that time, such as a snapshot or a backup`] } : {}),
    isPast,
    since,
    until,
  };
}

/** After a partition the open connection times out too, but the next dial fails. So it takes a second probe. */
function unansweredProbes(witness: MemberEvidence, { id }: MemberEvidence): Episode | undefined {
  const probes = eventsOf(witness, "failed-probe").filter(({ fields }) => fields["peer"] === id);
  const unanswered = probes.filter(({ fields }) => fields["how"] === "unanswered");
  const episode = latestEpisode(unanswered.slice(-1), ({ first, last }) => last - first >= 4000);
  const isCutOff = probes.some(
    ({ fields, last = 0 }) => fields["how"] !== "unanswered" && last > (episode?.first ?? 0),
  );
  return isCutOff ? undefined : episode;
}

function hasLogged({ log }: MemberEvidence, from: number, to: number): boolean {
  const isWithin = (at = 0): boolean => at >= from && at <= to;
  return (log?.events ?? []).some(
    ({ kind, first = 0, last = 0 }) =>
      isWithin(first) || isWithin(last) || (kind === "failed-probe" && first <= to && last >= from),
  );
}

/** A member accepts connections before it has joined its peers, and answers only then. */
const isStarting = (member: MemberEvidence): boolean =>
  eventsOfLastRun(member, "start").length > 0 && eventsOfLastRun(member, "ready").length === 0;

function atEndpoint(evidence: ClusterEvidence, member: MemberEvidence): Signs | undefined {
  const { name, api, metrics } = member;
  if (api?.state !== "silent" || api.kind !== "deadline" || metrics !== undefined) return undefined;
  // One that was removed must not go on: with others of its kind, it could form a second cluster.
  if (member.compared?.isUnlisted === true || strayEndpoints(evidence).some((one) => one === member)) return undefined;
  const isHostKnown = (hostOf(member)?.process.state ?? "unknown") !== "unknown";
  const serving = othersOf(evidence, member).flatMap((other) => statusOf(other) ?? []);
  // An endpoint that has never answered may lead to any member.
  const behind = member.id === undefined ? evidence.members : [member];
  if (isHostKnown || serving.length === 0 || behind.some(isStarting)) return undefined;
  const isMissed = serving.every(
    ({ leaderId, connectedTo }) => leaderId !== undefined && connectedTo?.includes(member.id ?? "") === false,
  );
  // SSH gets no answer either, and its port is not seen to accept connections, so the finding about its host says more.
  if (member.host?.state === "unreachable" && api.listener !== "silent") return undefined;
  const isRemovable = isMissed && member.id !== undefined && evidence.access.kind === "connection";
  const removal: Remedy = onlyIf("its host is gone for good", { kind: "remove-member", member: name });
  return {
    ...(isRemovable && { remedies: [onlyIf("it is paused", resuming(name)), removal] }),
    what: `${name} may be paused, still starting, or cut off`,
    certainty: "possible",
    evidence: [api.why],
    test,
  };
}

/** A leader sent nothing for seconds, and neither a sync nor maintenance accounts for that time. */
function inHeartbeats(member: MemberEvidence): Signs | undefined {
  const gap = eventsOf(member, "late-heartbeat").findLast(({ longestMs = 0 }) => longestMs >= 3000);
  const { longestMs = 0, first, last } = gap ?? {};
  if (first === undefined || last === undefined) return undefined;
  const isExplained = eventsOf(member, "slow-sync", "defragmentation", "compaction").some(
    (other) =>
      (other.longestMs ?? 0) >= longestMs / 4 && (other.first ?? 0) <= last + 1000 && (other.last ?? 0) >= first - 1000,
  );
  if (isExplained) return undefined;
  return {
    what: `${member.name} may have been paused for ${msText(longestMs)}`,
    certainty: "possible",
    evidence: ["as the leader it sent no heartbeat for that long, and logged no slow sync"],
    test: "a paused machine has a gap in all its logs at that time; otherwise etcd alone got no CPU or memory",
    remedies: [byHand`find what paused ${member.name} at that time, such as a snapshot or a backup`],
    isPast: true,
    since: Math.round(first - longestMs),
    until: last,
  };
}
