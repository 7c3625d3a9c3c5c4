import { withFlags } from "../../../../base/errors/advice.js";
import { size } from "../../../../base/files/size-text.js";
import type { ClusterEvidence, MemberEvidence } from "../../evidence/cluster-evidence.js";
import type { DiskEvidence } from "../../evidence/host-evidence.js";
import type { Finding, Judge } from "../finding.js";
import { eventsOf, isFollowedBy, isOngoing, spanOf } from "../log-events.js";
import { runs } from "../peers/member-state.js";

/** etcd allocates the next file of its log in advance, and ends when it cannot. */
const logFileBytes = 64_000_000;
const nothingBytes = 1 << 20;

export const diskFull: Judge = {
  id: "disk-full",
  texts: ["no space left on device", "failed to commit tx", "failed to preallocate space"],
  cause: "the file system of the data is full; that is not etcd's quota",
  remedy: "free space there, or enlarge it, and start the member; delete nothing in its data folder",
  judge: (evidence) => evidence.members.flatMap((member) => judgeMember(evidence, member) ?? []),
};

function judgeMember(evidence: ClusterEvidence, member: MemberEvidence): Omit<Finding, "id"> | undefined {
  const { name } = member;
  const disk = fullDisk(member);
  const events = eventsOf(member, "no-space");
  const last = events.at(-1);
  const isUp = runs(member) === true;
  // A member that has ended writes no further line, so its last error does not age.
  const lasts = last !== undefined && (isUp ? isOngoing(evidence, member, last) : !isFollowedBy(member, last, "ready"));
  if (last === undefined && disk === undefined) return undefined;
  const isPast = !lasts && disk === undefined;
  // The log may be on the same disk, and then lacks the error.
  const hasEnded = member.api?.state !== "serving" && (lasts || (!isUp && (disk?.freeBytes ?? Infinity) < nothingBytes));
  const free = `free space or inodes ${disk === undefined ? "on its disk" : `in ${disk.mount}`}, but not in its data folder`;
  const start = evidence.access.kind === "cluster-file" ? `run ${withFlags("`quorate up`", evidence.access.flags)}` : "start it";
  return {
    members: [name],
    symptom: hasEnded || isPast ? `${name} could not write its files` : `${name} ends when its files must grow`,
    impact: hasEnded || isPast ? "member" : "risk",
    certainty: hasEnded && !lasts ? "likely" : "certain",
    what: `the file system of ${name} ${isPast ? "was" : "is"} ${last === undefined && !hasEnded ? "nearly " : ""}full`,
    evidence: [
      ...(last === undefined ? [] : [`log of ${name}: ${last.fields["error"] ?? last.text}`]),
      ...(disk === undefined ? [] : [`host of ${name}: ${size(disk.freeBytes)} are free in ${disk.mount}`]),
    ],
    next: hasEnded ? `${free}; then ${start}` : free,
    prevent: "give etcd a file system of its own, with twice its quota and room for its log",
    restoreIsUseless: hasEnded || undefined,
    isPast: isPast || undefined,
    ...spanOf(events),
    explains: hasEnded ? ["killed", "process-failed", "not-running"].map((id) => ({ id, members: [name] })) : undefined,
  };
}

function fullDisk({ host }: MemberEvidence): DiskEvidence | undefined {
  if (host?.state !== "reached") return undefined;
  return [host.disk, host.walDisk].find((disk) => disk !== undefined && disk.freeBytes < logFileBytes);
}
