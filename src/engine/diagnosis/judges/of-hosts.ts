/** Why members of a cluster file do not run, as far as their hosts and supervisors tell. */
import { byHand, namesText, onlyIf, otherwise, quorate } from "../../../base/errors/advice.ts";
import type { Remedy } from "../../../base/errors/remedy.ts";
import type { ClusterEvidence, MemberEvidence } from "../evidence/cluster-evidence.ts";
import type { Judge } from "../finding.ts";
import { advisedRepair } from "../members/advised-repair.ts";
import { triageOf } from "../members/wreck-in-evidence.ts";
import { hasLostData } from "./ending/data-missing.ts";
import { startOf, type Reason } from "./ending/ending.ts";
import { everyEnding } from "./ending/judges.ts";
import { lastingEnd } from "./ending/runs.ts";
import { lostOutsideFile, silentVotersOutsideFile } from "./leader/outside-file.ts";
import { eventsOfLastRun } from "./log-events.ts";
import { removalOf, stoppedPods } from "./nodes/nodes.ts";
import { isSshFailure } from "./of-access.ts";
import {
  areNodesKept,
  firstWhy,
  givenMembers,
  installedOf,
  isLed,
  isSilent,
  judgeBySight,
  namesIn,
  silentMembers,
  type Sighting,
} from "./of-observed.ts";
import { freeSpace, mendAlike, unwritableDisk, waysAround } from "./space/sick-disks.ts";
import { heldByRepair } from "./held-by-repair.ts";
import { stoppedOnRequest } from "./stopped-on-request.ts";
import { unfinishedMove } from "./unfinished-move.ts";

/** Members are stopped or fenced on purpose meanwhile, and other commands refuse. */
const unfinished = (run: "restore" | "recovery", verb: string, remedy: string): Judge =>
  judgeBySight({
    id: `unfinished-${run}`,
    cause: `the hosts have the record of a ${run} that was interrupted`,
    remedy,
    degrades: true,
    isFirst: true,
    leadsTo: ["manifest-stopped", "not-running", "stopped-by-signal", "started-empty"],
    sight(evidence) {
      const begun = evidence.unfinished?.[run];
      if (begun === undefined) return [];
      const held = givenMembers(evidence).filter((member) => isSilent(member) || stoppedPods(member).length > 0);
      const isUndoing = run === "restore" && evidence.unfinished?.undo !== undefined;
      const command = isUndoing ? quorate(verb, "--undo") : quorate(verb);
      const { awaitedVoters: gone = [] } = evidence;
      const remedies =
        run === "recovery" && gone.length > 0
          ? continuationWithout(gone)
          : [byHand`unless it still runs, run ${command}, which continues it`];
      return [
        { members: held.length > 0 ? namesIn(held) : begun, what: `a ${run} is unfinished`, evidence: [], remedies },
      ];
    },
  });

function continuationWithout(gone: readonly string[]): Remedy[] {
  const [verb, hosts] = gone.length === 1 ? ["is", "its host"] : ["are", "their hosts"];
  return [
    onlyIf<Remedy>(`${namesText(gone)} ${verb} gone for good`, { kind: "recover", gone }),
    otherwise(byHand`bring ${hosts} back, and run ${quorate("recover")}`),
  ];
}

/** @param start what starts the member once the cause is gone @returns undefined when its log shows no known cause */
export function endOf(
  evidence: ClusterEvidence,
  member: MemberEvidence,
  start: Remedy,
): Pick<Reason, "clause" | "remedies"> | undefined {
  const event = lastingEnd(member);
  const ending = everyEnding.find(({ id }) => id === event?.kind);
  if (ending !== undefined) return ending.explain({ evidence, member, event, start });
  if (eventsOfLastRun(member, "no-space").length === 0) return undefined;
  const disk = unwritableDisk(evidence, member);
  const mend = disk === undefined ? [freeSpace(member, undefined)] : mendAlike(evidence, member, disk);
  return {
    clause: "its disk is full",
    remedies: [...mend, start, ...waysAround(evidence, member, disk)],
  };
}

function failureOf(evidence: ClusterEvidence, member: MemberEvidence): Sighting[] {
  const state = installedOf(member)?.state;
  const end = state === "failed" || state === "starting" ? endOf(evidence, member, startOf(member)) : undefined;
  if (end === undefined) return [];
  const what = `etcd on ${member.name} has exited: ${end.clause}`;
  return [{ members: [member.name], what, evidence: [], remedies: end.remedies }];
}

const processFailed = judgeBySight({
  id: "process-failed",
  cause: "etcd has exited, and its last log lines say why",
  remedy: "read the log lines that doctor quotes, and correct what they report",
  isGeneral: true,
  sight: (evidence) => silentMembers(evidence).flatMap((member) => failureOf(evidence, member)),
});

const notRunning = judgeBySight({
  id: "not-running",
  texts: ["connection refused"],
  cause: "the host runs no process of the member, and no failure is known",
  remedy: "`quorate up` starts it",
  isGeneral: true,
  sight(evidence) {
    const stopped = silentMembers(evidence)
      .filter((member) => installedOf(member)?.isStopped === true)
      .filter((member) => member.stop === undefined || lacksLog(member))
      .filter((member) => !hasLostData(member) && failureOf(evidence, member).length === 0);
    const withoutLog = namesIn(stopped.filter(lacksLog));
    const { successors = [], remedies = [] } = lostOutsideFile(evidence) ?? {};
    const waiting = namesIn(stopped).filter((name) => successors.includes(name) && !withoutLog.includes(name));
    const unjoined = namesIn(stopped.filter((member) => awaitsJoin(member, evidence)));
    const whole = namesIn(stopped).filter((name) => ![...withoutLog, ...waiting, ...unjoined].includes(name));
    const sightings: Sighting[] = [
      {
        members: waiting,
        what: `${namesText(waiting)} cannot join, since the cluster has no quorum`,
        evidence: [],
        remedies,
      },
      {
        members: unjoined,
        what: `the cluster file has ${namesText(unjoined)}, and etcd's member list does not yet`,
        evidence: [],
        remedies: [byHand`run ${quorate("up")}`],
      },
      {
        members: withoutLog,
        what: `etcd does not run on ${namesText(withoutLog)}, whose data has no readable write-ahead log`,
        evidence: [],
        remedies: advisedRepair(evidence),
      },
      {
        members: whole,
        what: `etcd does not run on ${namesText(whole)}`,
        evidence: [],
        remedies: [...beforeStart(stopped), { kind: "start", members: whole }],
        explains: evidence.members.some(isLed) ? undefined : [{ id: "waits-for-quorum" }],
      },
    ];
    return sightings.filter(({ members }) => members.length > 0);
  },
});

/** It has never had data, so nothing is to be repaired: the change of the cluster file that adds it is not applied. */
function awaitsJoin(member: MemberEvidence, { members }: ClusterEvidence): boolean {
  const installed = installedOf(member);
  if (installed === undefined || installed.node !== undefined || installed.isMarked || installed.lacksLog) return false;
  const hasNoData = member.data?.content === "empty" || member.data?.content === "absent";
  return hasNoData && member.compared?.isUnlisted === true && members.some(isLed);
}

/** kubelet has tried that already. So the start would only fail again. */
function beforeStart(stopped: readonly MemberEvidence[]): Remedy[] {
  const failing = stopped.filter((member) => installedOf(member)?.state === "failed" && installedOf(member)?.node);
  const reading = failing.map(({ name }): Remedy => ({ kind: "read-log", member: name }));
  return failing.length === 0 ? [] : [...reading, byHand`correct what it names`];
}

/** `quorate up` starts no such member. */
function lacksLog(member: MemberEvidence): boolean {
  const installed = installedOf(member);
  return installed !== undefined && installed.isMarked && installed.lacksLog;
}

const hostUnreachable = judgeBySight({
  id: "host-unreachable",
  cause: "neither the member nor its host answers",
  remedy: "bring the host back, or replace it",
  isGeneral: true,
  outranksGuesses: true,
  sight: (evidence) =>
    unreachedAmongFound(evidence) ??
    silentMembers(evidence).flatMap((member) => {
      const { name, installation } = member;
      if (installation?.state !== "unseen" || !isOutOfReach(member) || member.stop !== undefined) return [];
      return {
        members: [name],
        what: `${name} does not answer, and its host cannot be observed`,
        evidence: [installation.why],
        remedies: [byHand`${installation.next}`, onlyIf("the host is gone for good", withoutHost(evidence, member))],
      };
    }),
});

/** @returns undefined unless the members were found, and the triage waits for hosts */
function unreachedAmongFound(evidence: ClusterEvidence): Sighting[] | undefined {
  const isExamined = evidence.access.canRepair === true && evidence.members.some(({ host }) => host !== undefined);
  const choice = isExamined ? triageOf(evidence) : undefined;
  if (choice?.kind !== "ask") return undefined;
  const missed = [...silentMembers(evidence), ...missedByPeers(evidence)].filter(
    ({ name, api, compared }) =>
      choice.members.includes(name) && api.kind !== "tls" && compared?.hasOwnCluster !== true,
  );
  const members = namesIn(missed);
  const [verb, hosts] = members.length === 1 ? ["does", "its host"] : ["do", "their hosts"];
  const fault = missed.every(isSilent) ? "serve" : "answer";
  const what = `${namesText(members)} ${verb} not ${fault}, and quorate does not reach ${hosts}`;
  return members.length === 0
    ? undefined
    : [{ members, what, evidence: firstWhy(missed), remedies: advisedRepair(evidence) }];
}

/** No endpoint leads to these members, and the members that answer have no connection to them either. */
function missedByPeers({ members }: ClusterEvidence): ReturnType<typeof silentMembers> {
  const reports = members.flatMap(({ api }) => (api?.state === "serving" && api.connectedTo ? [api.connectedTo] : []));
  return members.flatMap(({ api, ...member }) => {
    const { id } = member;
    const isMissed = id !== undefined && reports.length > 0 && reports.every((peers) => !peers.includes(id));
    return api?.state === "unseen" && isMissed ? [{ ...member, api }] : [];
  });
}

const isOutOfReach = ({ api, installation }: MemberEvidence): boolean =>
  installation?.state === "unseen" && api?.state === "silent" && !isSshFailure(api);

function withoutHost(evidence: ClusterEvidence, member: MemberEvidence): Remedy {
  if (areNodesKept(evidence)) return removalOf(evidence, member);
  if (evidence.members.some(isLed)) return byHand`see docs/members.md#replace-a-host`;
  const gone = [...silentMembers(evidence).filter(isOutOfReach), ...silentVotersOutsideFile(evidence)];
  return { kind: "recover", gone: namesIn(gone) };
}

export const hostJudges: readonly Judge[] = [
  unfinished("restore", "restore", "continue it with `quorate restore`, or undo it"),
  unfinished("recovery", "recover", "continue it with `quorate recover`"),
  unfinishedMove,
  heldByRepair,
  processFailed,
  stoppedOnRequest,
  notRunning,
  hostUnreachable,
];
