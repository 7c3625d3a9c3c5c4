/** Timeouts that are all that one member's log shows. Where anything else was seen, other judges know more. */
import { byHand, command, namesText } from "../../../../base/errors/advice.ts";
import type { ClusterEvidence, MemberEvidence } from "../../evidence/cluster-evidence.ts";
import type { LogEvent } from "../../evidence/log-evidence.ts";
import { fatalKinds } from "../../evidence/log/patterns/ending.ts";
import type { Judge } from "../../finding.ts";
import { eventsOfLastRun, goesOn, isExcerptOf, linesIn, secondsIn, spanOf } from "../log-events.ts";

const leastSeconds = 10;

/** @returns the member, if nothing but its log was read */
function onlyLog({ members, verdict }: ClusterEvidence): MemberEvidence | undefined {
  const [member, ...others] = members;
  return others.length === 0 && verdict === undefined && member?.host === undefined ? member : undefined;
}

const isComplaint = (evidence: ClusterEvidence, member: MemberEvidence, events: readonly LogEvent[]): boolean =>
  goesOn(evidence, member, events) && (secondsIn(events) >= leastSeconds || isExcerptOf(member, events));

/** Each of these has a judge that names a cause. */
const tellingKinds = [
  ...["no-leader", "campaign", "leader-lost", "stepped-down", "dial-failed", "publish-failed", "stop", "fatal"],
  ...["slow-sync", "stalled-request", "space-alarm", "no-space", "defragmentation-start", ...fatalKinds],
];

export const writesTimeOut: Judge = {
  id: "writes-time-out",
  texts: ["failed to revoke lease", "etcdserver: request timed out"],
  cause: "the member's own writes time out, and its log shows no lost leader: as a rule, its disk is too slow",
  remedy: "measure its disk, and move the data to a faster one",
  judge(evidence) {
    const member = onlyLog(evidence);
    if (member === undefined || eventsOfLastRun(member, ...tellingKinds).length > 0) return [];
    const events = eventsOfLastRun(member, "write-timeout");
    if (!isComplaint(evidence, member, events)) return [];
    const { name } = member;
    return [
      {
        ...spanOf(events),
        members: [name],
        symptom: `writes at ${name} time out`,
        impact: "slow",
        certainty: "possible",
        what: `the disk of ${name} is too slow, or those of most members are`,
        test: "run doctor with the --endpoints of all members while it lasts: it times their disks, CPUs and network",
        evidence: [`log of ${name} (${linesIn(events)}×): ${events.at(-1)?.text}`],
        remedies: [
          byHand`move the data to a faster disk, or stop the other writers on this one, which ${command("pidstat", "-d", "5", "1")} lists`,
        ],
        restoreIsUseless: true,
      },
    ];
  },
};

const stalled = /TLS handshake timeout|^read tcp \S+:2380->\S+: i\/o timeout/;

const isStall = ({ fields }: LogEvent): boolean => stalled.test(fields["error"] ?? "");
const stallsIn = (member: MemberEvidence, kind: string): LogEvent[] => eventsOfLastRun(member, kind).filter(isStall);
const peersIn = (events: readonly LogEvent[]): string[] => [
  ...new Set(events.map(({ fields }) => fields["peer"] ?? fields["source"] ?? "")),
];

/**
 * A caller that gives up first leaves only EOF. So does every probe of the port, and therefore EOF counts only where
 * some caller has both kinds of line.
 */
function withAbandoned(member: MemberEvidence): LogEvent[] {
  const isAbandoned = ({ fields }: LogEvent): boolean =>
    fields["reason"] === "closed" && fields["port"] !== "client" && !/^127\.|^::1$/.test(fields["source"] ?? "");
  const rejections = eventsOfLastRun(member, "rejected");
  const stalling = peersIn(rejections.filter(isStall));
  const hasBoth = peersIn(rejections.filter(isAbandoned)).some((peer) => stalling.includes(peer));
  return hasBoth ? rejections.filter((event) => isStall(event) || isAbandoned(event)) : [];
}

export const handshakesStall: Judge = {
  id: "handshakes-stall",
  texts: ["TLS handshake timeout", "rejected connection", "i/o timeout"],
  cause: "handshakes with several peers time out, so this member's host is starved, or its network drops large packets",
  remedy: "see the memory and load of its host, and the MTU",
  judge(evidence) {
    const member = onlyLog(evidence);
    if (member === undefined) return [];
    // A dial names its peer by the ID, and a rejection by the address, so only one kind can be counted.
    const events = [stallsIn(member, "dial-failed"), stallsIn(member, "rejected"), withAbandoned(member)].find(
      (some) => peersIn(some).length > 1,
    );
    if (events === undefined || !isComplaint(evidence, member, events)) return [];
    const { name } = member;
    const stalls = events.filter(isStall);
    return [
      {
        ...spanOf(events),
        members: [name],
        symptom: `${name} completes no handshake with ${namesText(peersIn(events))}`,
        impact: "member",
        certainty: "possible",
        what: `the host of ${name} lacks memory or CPU, or its network drops large packets`,
        test: "see its host's memory and load; if `ping -M do -s 1472 PEER` gets no answer, large packets are dropped",
        evidence: [`log of ${name} (${linesIn(stalls)}×): ${stalls.at(-1)?.fields["error"]}`],
        remedies: [byHand`free memory and CPU on the host of ${name}, or lift its limits; otherwise correct the MTU`],
        restoreIsUseless: true,
        explains: [{ id: "peer-hangs-up" }, { id: "waits-for-quorum" }],
      },
    ];
  },
};
