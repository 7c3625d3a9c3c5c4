import { byHand } from "../../../../base/errors/advice.ts";
import type { Remedy } from "../../../../base/errors/remedy.ts";
import { size } from "../../../../base/files/size-text.ts";
import type { ClusterEvidence, MemberEvidence } from "../../evidence/cluster-evidence.ts";
import { dataRoom } from "../../../observe/database.ts";
import { freeText } from "../../../observe/disk-room.ts";
import type { MemberDisk } from "../../../observe/member-disk.ts";
import type { Found, Judge } from "../../finding.ts";
import { idleHostOf, isGivenUp, startAgain } from "../ending/cleared.ts";
import { eventsOf, isFollowedBy, isOngoing, lastEvent, spanOf } from "../log-events.ts";
import { showRoom } from "../host-commands.ts";
import { dataDirOf } from "../../site-of.ts";
import { diskThatIs, freeSpace, isDown, mendAlike, waysAround } from "./sick-disks.ts";

const nothingBytes = 1 << 20;

export const diskFull: Judge = {
  id: "disk-full",
  texts: ["no space left on device", "failed to commit tx", "failed to preallocate space"],
  cause: "the file system of the data is full; that is not etcd's quota",
  remedy: "free space there, or enlarge it, and start the member; delete nothing in its data directory",
  outranksSlowness: true,
  judge: (evidence) => evidence.members.flatMap((member) => judgeMember(evidence, member) ?? []),
};

function judgeMember(evidence: ClusterEvidence, member: MemberEvidence): Found | undefined {
  const { name } = member;
  const disk = diskThatIs("full", member);
  const events = eventsOf(member, "no-space");
  const last = events.at(-1);
  const state = stateOf(evidence, member, disk);
  if (state === undefined) return undefined;
  const hasEnded = state === "ended";
  const path = disk?.mount ?? dataDirOf(member);
  const free = disk === undefined ? [freeSpace(member, undefined)] : mendAlike(evidence, member, disk);
  const room = hasEnded ? roomOf(evidence, member) : undefined;
  const start: Remedy = { kind: "start", members: [name] };
  const toStart =
    room === undefined
      ? [...free, start]
      : startAgain(start, byHand`free inodes (${showRoom("-i", path)}), or raise its disk quota`);
  return {
    members: [name],
    symptom: state === "risk" ? `${name} crashes when its files must grow` : `${name} could not write its files`,
    impact: state === "risk" ? "risk" : "member",
    // etcd allocates its next WAL file at each start.
    ...(state === "risk" && { breaksRestart: true }),
    certainty: hasEnded && (last === undefined || room !== undefined) ? "likely" : "certain",
    what: `the file system of ${name} ${disk === undefined ? "was full" : freeText(disk.freeBytes)}`,
    evidence: [
      ...(last === undefined ? [] : [`log of ${name}: ${last.fields["error"] ?? last.text}`]),
      ...(disk === undefined
        ? []
        : [`host of ${name}: the ${disk.holds === "wal" ? "WAL" : "data"} is in ${disk.mount}`]),
      ...(room === undefined ? [] : [`host of ${name}: ${size(room)} are free now`]),
    ],
    remedies: [...(hasEnded ? toStart : free), ...waysAround(evidence, member, disk)],
    prevent: "give etcd a file system of its own, with twice its quota and room for its log",
    restoreIsUseless: hasEnded || undefined,
    isPast: state === "past" || undefined,
    ...spanOf(events),
    explains: hasEnded ? ["killed", "process-failed", "not-running"].map((id) => ({ id, members: [name] })) : undefined,
  };
}

/** A full disk also damages files, and new data needs room. A host that is seen shows whether it has that. */
export const roomFirst = (member: MemberEvidence): Remedy[] =>
  member.host?.state !== "reached" && isLastWord(member) ? [freeSpace(member, undefined)] : [];

/** A member that has ended writes no further line, so its last error does not age. */
function isLastWord(member: MemberEvidence): boolean {
  const last = lastEvent(member, "no-space");
  return last !== undefined && !isFollowedBy(member, last, "ready", "election", "compaction");
}

function stateOf(
  evidence: ClusterEvidence,
  member: MemberEvidence,
  disk: MemberDisk | undefined,
): "ended" | "risk" | "past" | undefined {
  const last = lastEvent(member, "no-space");
  if (member.api?.state !== "serving") {
    // The log may be on the same disk, and then lacks the error.
    const isStuck = isDown(member) && disk !== undefined && disk.freeBytes < nothingBytes;
    if (isLastWord(member) || isStuck) return "ended";
  }
  if (disk !== undefined || (last !== undefined && isOngoing(evidence, member, last))) return "risk";
  return last === undefined ? undefined : "past";
}

/** The free bytes, if they are enough for a member that waits to be started. */
function roomOf(evidence: ClusterEvidence, member: MemberEvidence): number | undefined {
  const host = idleHostOf(evidence, member);
  if (host?.disk === undefined || !isGivenUp(host)) return undefined;
  const freeBytes = Math.min(host.disk.freeBytes, host.walDisk?.freeBytes ?? Infinity);
  return freeBytes >= dataRoom ? freeBytes : undefined;
}
