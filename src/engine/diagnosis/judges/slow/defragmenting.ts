import { byHand } from "../../../../base/errors/advice.ts";
import { size } from "../../../../base/files/size-text.ts";
import type { MemberEvidence } from "../../evidence/cluster-evidence.ts";
import type { Finding, Found, Judge } from "../../finding.ts";
import { isFollowedBy, lastEvent, lastRun } from "../log-events.ts";
import { latestValue, valueIn } from "../metrics.ts";
import { waiting } from "./consequences.ts";
import { msText } from "./figures.ts";
import { hostOf, statusOf } from "./roles.ts";

export const defragmenting: Judge = {
  id: "defragmenting",
  texts: ["starting defragment", "finished defragmenting directory", "context deadline exceeded"],
  cause: "the member rewrites its database, and serves no keys meanwhile",
  remedy: "wait; defragment one member at a time",
  judge: (evidence) =>
    evidence.members.flatMap((member) => {
      const signs = measured(member) ?? unfinished(member) ?? finished(member);
      if (signs === undefined) return [];
      const { name } = member;
      return {
        members: [name],
        symptom: `${name} serves no keys`,
        what: `${name} is being defragmented`,
        impact: "member",
        remedies: [byHand`wait until ${name} has finished; meanwhile restart nothing, and defragment no other member`],
        prevent: "defragment one member at a time, and only when much is free",
        restoreIsUseless: true,
        explains: waiting,
        ...signs,
      };
    }),
};

type Signs = Pick<Finding, "certainty" | "evidence"> & Partial<Found>;

const inflight = "etcd_disk_defrag_inflight";
const noticeableMs = 5000;

function measured({ metrics }: MemberEvidence): Signs | undefined {
  if (valueIn(metrics?.first, inflight) !== 1 || valueIn(metrics?.second, inflight) !== 1) return undefined;
  const bytes = latestValue(metrics, "etcd_mvcc_db_total_size_in_use_in_bytes") ?? 0;
  const amount = bytes === 0 ? "" : `; it copies ${size(bytes)}`;
  return { certainty: "certain", evidence: [`${inflight} stays at 1${amount}`] };
}

function unfinished(member: MemberEvidence): Signs | undefined {
  const start = lastEvent(member, "defragmentation-start");
  if (
    start?.run !== lastRun(member) ||
    isFollowedBy(member, start, "defragmentation", "defragmentation-failed", "stop")
  )
    return undefined;
  const answersReads = "tookMs" in (statusOf(member)?.read ?? {});
  if (answersReads || hostOf(member)?.process.state === "absent") return undefined;
  return {
    certainty: "possible",
    evidence: ["its log has the start of a defragmentation, and no end"],
    test: "see whether its process runs, and a file db.tmp.* grows in member/snap of its data directory",
    since: start.last,
  };
}

function finished(member: MemberEvidence): Signs | undefined {
  const { longestMs = 0, first, last } = lastEvent(member, "defragmentation") ?? {};
  if (longestMs < noticeableMs) return undefined;
  return {
    symptom: `${member.name} served no keys for ${msText(longestMs)}`,
    what: `${member.name} was defragmented`,
    certainty: "likely",
    evidence: [`its log has a defragmentation of ${msText(longestMs)}`],
    remedies: [byHand`defragment when few clients are active, and one member at a time`],
    isPast: true,
    since: first === undefined ? undefined : Math.round(first - longestMs),
    until: last,
  };
}
