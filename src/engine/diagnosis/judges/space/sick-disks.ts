/** The disks of a member that are full or read-only, and the ways out of that. */
import { command, namesText, onlyIf } from "../../../../base/errors/advice.ts";
import type { Remedy } from "../../../../base/errors/remedy.ts";
import { say } from "../../../../platforms/words.ts";
import { diskStateOf, wantedRoom } from "../../../observe/disk-room.ts";
import type { DiskState, MemberDisk } from "../../../observe/member-disk.ts";
import type { ClusterEvidence, MemberEvidence } from "../../evidence/cluster-evidence.ts";
import { dataDirOf, platformOf } from "../../site-of.ts";
import { isLed, namesIn } from "../of-observed.ts";
import { runs } from "../peers/member-state.ts";

/** None when its host was not read. */
export function disksOf(member: MemberEvidence): MemberDisk[] {
  const { host } = member;
  if (host?.state !== "reached") return [];
  const disks = [
    { holds: "data", disk: host.disk, databaseBytes: databaseBytesOf(member) },
    { holds: "wal", disk: host.walDisk, databaseBytes: undefined },
  ] as const;
  return disks.flatMap(({ holds, disk, databaseBytes }) => {
    if (disk === undefined) return [];
    const { mount, freeBytes } = disk;
    return { holds, mount, freeBytes, wantedBytes: wantedRoom(databaseBytes), state: diskStateOf(disk, databaseBytes) };
  });
}

const databaseBytesOf = ({ api, data }: MemberEvidence): number | undefined =>
  data?.databaseBytes ?? (api?.state === "serving" ? api.databaseBytes : undefined);

export const diskThatIs = (state: DiskState, member: MemberEvidence): MemberDisk | undefined =>
  disksOf(member).find((disk) => disk.state === state);

/** A container's volume is seen through a helper, whose mount says nothing about the member's. */
export function unwritableDisk(evidence: ClusterEvidence, member: MemberEvidence): MemberDisk | undefined {
  const readOnly = diskThatIs("read-only", member);
  if (readOnly !== undefined && platformOf(evidence).plans !== "containers") return readOnly;
  return diskThatIs("full", member);
}

/** A member that crash-loops has a process now and then, so its silence counts too. A failure of TLS does not. */
export function isDown(member: MemberEvidence): boolean {
  const { api } = member;
  if (api?.state === "serving") return false;
  return runs(member) === false || (api?.state === "silent" && (api.kind === "refused" || api.kind === "deadline"));
}

/** @param disk undefined when only the log shows that a disk is full */
export const freeSpace = (member: MemberEvidence, disk: MemberDisk | undefined): Remedy => ({
  kind: "free-space",
  members: [member.name],
  bytes: disk?.wantedBytes ?? wantedRoom(),
  path: disk?.mount ?? dataDirOf(member),
});

export interface NamedDisk extends MemberDisk {
  readonly member: string;
}

/** One remedy for each mount point, since hosts are alike as a rule. */
export const freeSpaceOn = (disks: readonly NamedDisk[]): Remedy[] =>
  [...new Set(disks.map(({ mount }) => mount))].map((path) => {
    const alike = disks.filter(({ mount }) => mount === path);
    const bytes = Math.max(...alike.map(({ wantedBytes }) => wantedBytes));
    return { kind: "free-space", members: alike.map(({ member }) => member), bytes, path };
  });

export const unwritableDisks = (evidence: ClusterEvidence, members: readonly MemberEvidence[]): NamedDisk[] =>
  members.flatMap((member) => {
    const disk = unwritableDisk(evidence, member);
    return disk === undefined ? [] : [{ ...disk, member: member.name }];
  });

/** What makes these disks writable where they are. */
export function mendDisks(disks: readonly NamedDisk[]): Remedy[] {
  const readOnly = disks.filter(({ state }) => state === "read-only").map(({ member }) => member);
  const freeing = freeSpaceOn(disks.filter(({ state }) => state !== "read-only"));
  if (readOnly.length === 0) return freeing;
  const hosts = `the ${readOnly.length === 1 ? "host" : "hosts"} of ${namesText(readOnly)}`;
  const dmesg = command("dmesg", "-T");
  return [
    say`look for errors of the disk with ${dmesg} on ${hosts}; repair a damaged file system, and mount it writable`,
    ...freeing,
  ];
}

/** For every member whose disk has this fault too: an operator who mends one host at a time needs a round for each. */
export function mendAlike(evidence: ClusterEvidence, member: MemberEvidence, disk: MemberDisk): Remedy[] {
  const disks = evidence.members.flatMap((one) => {
    const own = one === member ? disk : unwritableDisk(evidence, one);
    return own?.state === disk.state ? [{ ...own, member: one.name }] : [];
  });
  return mendDisks(disks);
}

/** The ways that need no write to the disk, for a member of a cluster file. Each has its condition. */
export function waysAround(evidence: ClusterEvidence, member: MemberEvidence, disk: MemberDisk | undefined): Remedy[] {
  const { name, service } = member;
  const isInstalled = evidence.access.kind === "cluster-file" && platformOf(evidence).plans === "installed";
  if (disk === undefined || !isInstalled) return [];
  const stays = disk.state === "read-only" ? "the disk stays read-only" : "no space can be freed";
  const toOtherDisk = onlyIf(stays, { kind: "replace-disk", member: name, holds: disk.holds } as const);
  const withoutHost = service?.isLocal === true ? undefined : wayWithoutHost(evidence, member);
  return [toOtherDisk, ...(withoutHost === undefined ? [] : [onlyIf("its host has no other disk", withoutHost)])];
}

/** Only a quorum can take in a successor. Without one, the members whose disks can be written must go on alone. */
function wayWithoutHost(evidence: ClusterEvidence, member: MemberEvidence): Remedy | undefined {
  if (evidence.members.some(isLed)) return { kind: "replace-host", member: member.name };
  const sick = evidence.members.filter((one) => unwritableDisk(evidence, one) !== undefined);
  const hasSurvivor = evidence.members.some((one) => !sick.includes(one) && one.data?.content === "member");
  return hasSurvivor ? { kind: "recover", gone: namesIn(sick) } : undefined;
}
