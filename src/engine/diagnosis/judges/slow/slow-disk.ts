import { byHand } from "../../../../base/errors/advice.ts";
import type { Remedy } from "../../../../base/errors/remedy.ts";
import type { ClusterEvidence, MemberEvidence } from "../../evidence/cluster-evidence.ts";
import type { Finding, Found, Judge } from "../../finding.ts";
import { someWaiting, waiting } from "./consequences.ts";
import { isShared, slowDisks, type SlowDisk } from "./disks.ts";
import { percentText } from "./figures.ts";
import { lateLeader, slowLog } from "./late-leader.ts";
import { readsOf } from "./reads.ts";
import { hostOf, othersOf, slowRequestsAt } from "./roles.ts";
import { syncsOf, syncsText } from "./syncs.ts";
import { lacksCpu } from "./too-little-cpu.ts";
import { afterTransfer } from "./transfer.ts";
import { showWriters } from "../host-commands.ts";

export const slowDisk: Judge = {
  id: "slow-disk",
  texts: ["slow fdatasync", "sync duration of", "failed to send out heartbeat on time", "apply request took too long"],
  cause: "the syncs of one member's log are slow, and its other work is not",
  remedy: "give it a fast disk of its own; meanwhile, let another member lead",
  judge(evidence) {
    const all = slowDisks(evidence);
    const isCounted = (member: MemberEvidence): boolean =>
      all.some((disk) => disk.member === member && (disk.isPast !== true || member.api !== undefined));
    const unmeasured = evidence.members.filter((member) => !isCounted(member));
    return [
      ...all.filter((disk) => !isShared(disk, all)).map((disk) => findingOf(evidence, disk)),
      ...unmeasured.flatMap((member) => suspected(evidence, member)),
    ];
  },
};

const remedyFor = ({ name }: MemberEvidence): Remedy =>
  byHand`move the data of ${name} to a faster disk, or stop the other writers on this one, which ${showWriters} lists`;

function findingOf(evidence: ClusterEvidence, { member, when, ...signs }: SlowDisk): Found {
  const { name } = member;
  const quickest = othersOf(evidence, member).toSorted((a, b) => meanMsOf(a) - meanMsOf(b))[0];
  const comparison = when === "now" && quickest !== undefined ? syncsText(quickest) : [];
  return {
    ...signs,
    members: [name],
    symptom: when === "now" ? slowRequestsAt(member) : `writes on ${name} stall`,
    what: `the disk of ${name} ${signs.isPast === true ? "was" : "is"} slow`,
    impact: when === "earlier" ? "risk" : "slow",
    ...certaintyOf(member, when),
    evidence: [...signs.evidence, ...comparison, ...hostLines(member)],
    remedies: when === "now" ? afterTransfer(evidence, member, [remedyFor(member)]) : [remedyFor(member)],
    prevent: "give etcd an SSD that nothing else writes to",
    restoreIsUseless: true,
    explains: when === "earlier" ? [] : waiting,
  };
}

function certaintyOf(member: MemberEvidence, when: SlowDisk["when"]): Pick<Finding, "certainty" | "test"> {
  if (typeof when !== "string" && when.count === 1)
    return {
      certainty: "possible",
      test: "a pause of the machine looks the same; then all logs of its host have a gap",
    };
  const syncs = syncsOf(member);
  const isOnlyDisk = syncs?.areRecent === true && syncs.meanMs >= 5 * (readsOf(member)?.usualMs ?? Infinity);
  return { certainty: when === "now" && isOnlyDisk ? "certain" : "likely" };
}

const meanMsOf = (member: MemberEvidence): number => syncsOf(member)?.meanMs ?? Number.MAX_VALUE;

function hostLines(member: MemberEvidence): string[] {
  const host = hostOf(member);
  if (host?.limits?.hasIoLimit === true) return [`its control group limits I/O: ${host.limits.controlGroup}`];
  const { device = "its disk", busy = 0 } = host?.disk ?? {};
  return busy >= 0.8 ? [`${device} was busy ${percentText(busy)} of the time`] : [];
}

function suspected(evidence: ClusterEvidence, member: MemberEvidence): Found[] {
  const suspicion = lateLeader(evidence, member) ?? slowLog(evidence, member);
  if (suspicion === undefined || lacksCpu(evidence, member)) return [];
  return [
    {
      ...suspicion,
      what: `the disk of ${member.name} may be slow`,
      remedies: [remedyFor(member)],
      explains: someWaiting,
    },
  ];
}
