/** Whether a member's data has to move or to change its owner before the member can run as the cluster file says. */
import { join } from "node:path";
import type { Reachable } from "../../adapters/host/host.ts";
import { supervisorOf } from "../../adapters/host/places/supervisors.ts";
import type { MemberSpec, Spec } from "../../cluster-file/spec.ts";
import { isWithin, layoutInFile, movingParts, significantNames, snapOf, walOf } from "./data-layout.ts";
import type { DataLayout, DataPart } from "./data-layout.ts";
import type { DataMove, MemberFacts } from "./facts.ts";
import { moveRecordIn } from "./held-unit.ts";
import { layoutInUnit, runsByOwnUnit } from "./observe-source.ts";
import { dataFolders, trustPaths, trustRoot } from "./question.ts";

/** @param isOwn whether the data that an observation shows is this member's */
export function moveFacts(
  spec: Spec,
  member: MemberSpec,
  host: Reachable,
  isOwn: (observed: Reachable) => boolean,
): Pick<MemberFacts, "move" | "otherOwner"> {
  if (!spec.members.includes(member) || !runsByOwnUnit(member, host)) return {};
  const move = pendingMove(spec, member, host, isOwn);
  const withData = move === undefined ? host : (host.source ?? host);
  const owners = [
    ...(isOwn(withData) ? (withData.dataOwners ?? []) : []),
    ...trustPaths(spec, member).keys.flatMap((path) => host.stats[path]?.owner ?? []),
  ];
  const isOthers = supervisorOf(spec).switchesUser && owners.some((owner) => owner !== spec.service.user);
  const unit = host.texts[member.paths.unit] ?? "";
  const owner = /^User=(.+)$/m.exec(unit)?.[1] ?? spec.service.user;
  const group = /^Group=(.+)$/m.exec(unit)?.[1] ?? spec.service.group;
  return { ...(move !== undefined && { move }), ...(isOthers && { otherOwner: { owner, group } }) };
}

function pendingMove(
  spec: Spec,
  member: MemberSpec,
  host: Reachable,
  isOwn: (observed: Reachable) => boolean,
): DataMove | undefined {
  const from = layoutInUnit(member, host);
  if (from === undefined) return undefined;
  const unfinished = moveRecordIn(host.texts[member.paths.unit]);
  const parts = movingParts(from, layoutInFile(member));
  const { source } = host;
  const lacksDatabase = unfinished?.phase === "copied" && source !== undefined && !hasFilesIn(source, snapOf(from));
  const ofRecord = { ...(unfinished && { unfinished }), ...(lacksDatabase && { lacksDatabase }) };
  if (parts.length === 0) {
    // Nothing is released on a directory that has lost its data since.
    const isThere = unfinished?.phase === "copied" || isOwn(host);
    return unfinished !== undefined && isThere ? { from, leaves: [], ...ofRecord } : undefined;
  }
  if (source === undefined) return undefined;
  const move = { from, leaves: leftBehind(spec, member, from, source), ...ofRecord };
  // The copy may not have its final names yet.
  if (unfinished?.phase === "copied") return move;
  // A process with other files open than its unit names shows a link or a mount that has changed by itself.
  const isSound = isOwn(source) && source.service.elsewhere === undefined;
  if (!isSound || !parts.every((part) => hasFilesIn(source, part.from))) return undefined;
  return unfinished === undefined && parts.every((part) => isInBothPlaces(part, host, source)) ? undefined : move;
}

export const hasFilesIn = ({ contents }: Reachable, path: string): boolean =>
  significantNames(contents?.[path]?.names).length > 0;

/** Whether both paths lead to the same files, or the operator has copied those of the stopped member. */
function isInBothPlaces({ from, to }: DataPart, host: Reachable, source: Reachable): boolean {
  if (!hasFilesIn(source, to)) return false;
  if (host.service.pid !== undefined) return host.service.elsewhere === undefined;
  const digest = source.contents?.[from]?.digest;
  return digest !== undefined && digest === source.contents?.[to]?.digest;
}

/** The directories that the move leaves, the WAL first since it may lie in the other. */
function leftBehind(spec: Spec, member: MemberSpec, from: DataLayout, source: Reachable): DataMove["leaves"] {
  const to = layoutInFile(member);
  const inside = (directory: string): string => join(directory, "member");
  // A mount point cannot be renamed, and the new name of a link would leave the files where they are.
  const isFixed = (path: string): boolean => source.disks[path]?.real !== path || source.disks[path].mount === path;
  const leave = (path: string, name: string, onDiskOf: string): DataMove["leaves"][number] =>
    source.disks[onDiskOf]?.readOnly === true ? { path } : { path, name };
  const leaves: DataMove["leaves"][number][] = [];

  const wal = walOf(from);
  if (from.walDir !== undefined && wal !== walOf(to)) leaves.push(leave(wal, isFixed(wal) ? inside(wal) : wal, wal));
  if (from.data !== to.data) {
    const inUse = [...dataFolders(member), member.paths.state, member.paths.binaries, trustRoot(spec, member)];
    const holdsMore = [...inUse, from.walDir ?? ""].some((path) => isWithin(path, from.data));
    const path = holdsMore || isFixed(from.data) ? inside(from.data) : from.data;
    leaves.push(leave(path, path, from.data));
  } else if (from.walDir === undefined) leaves.push(leave(wal, inside(from.data), wal));
  return leaves;
}
