/** What a host has besides the files of one member. */
import type { BinaryUser, Reachable } from "../../adapters/host/host.ts";
import { everyone, type MemberSpec, type Spec } from "../../cluster-file/spec.ts";
import { isInPlace } from "./in-place.ts";
import { readMarker } from "./member-marker.ts";
import { reachableHost, type Observation } from "./observation.ts";
import { dataFolders } from "./question.ts";
import { isDefined } from "./member-start.ts";

/**
 * Other users of a member's binaries folder: unit files and processes on the same machine that belong to no member of
 * this cluster. While there are any, nothing in that folder may be removed.
 */
export function otherUsers(spec: Spec, seen: Pick<Observation, "hosts">, member: MemberSpec): string[] {
  const own = reachableHost(seen, member.name);
  if (own === undefined) return [];
  const members = everyone(spec).flatMap(({ name, paths: { unit } }) => {
    const host = reachableHost(seen, name);
    return host?.machineId === own.machineId ? [{ unit, pid: host.service.pid }] : [];
  });
  const isOwn = (user: BinaryUser): boolean =>
    "unit" in user
      ? members.some(({ unit }) => user.unit === unit || user.unit.startsWith(`${unit}.d/`))
      : members.some(({ pid }) => user.pid === pid);
  return own.binaryUsers
    .filter((user) => !isOwn(user))
    .map((user) => ("unit" in user ? user.unit : `process ${user.pid} (${user.program})`));
}

/**
 * Whether a data folder is empty and open to everybody, as the operator created it, or as quorate leaves a link or a
 * mount point whose data it has removed. The data folder of an installed member has mode 0700.
 */
export const isVacated = (member: MemberSpec, { data, stats }: Reachable, path: string): boolean =>
  dataFolders(member).includes(path) &&
  (data.kind === "absent" || data.kind === "empty") &&
  stats[path]?.mode === "0755";

/**
 * Whether the paths of a member are in use by another cluster, or by an etcd that quorate did not install. Such a member
 * must not be stopped or removed. Units that quorate has written name the folder for its own records, which contains the
 * cluster's name.
 * @param formed whether this cluster was ever formed; before that, the ID of its data can be that of an earlier file
 */
export function isOccupied(
  member: MemberSpec,
  host: Reachable,
  clusterId: string | undefined,
  formed: boolean,
): boolean {
  const { data, service, texts } = host;
  const { unit, state } = member.paths;
  const marker = readMarker(host.marker);
  if (member.host.kind === "local" || isInPlace(host)) return false;
  if (marker !== undefined) return marker.clusterId !== clusterId;
  if (data.kind === "member" && data.clusterId === clusterId) return false;
  const hasOwnUnit = texts[unit]?.includes(`${state}/`) === true;
  if (data.kind === "member") return formed || !hasOwnUnit;
  // A start that failed early leaves a folder without a write-ahead log.
  if (data.kind === "foreign" && data.found.some((name) => name !== "member")) return true;
  return !hasOwnUnit && (data.kind === "foreign" || isDefined(member, host) || service.state !== "stopped");
}

/** Whether a host has data or a marker of another cluster: a former host may be reused with the same name and paths. */
export const belongsToOtherCluster = ({ data, marker }: Reachable, clusterId: string | undefined): boolean =>
  (data.kind === "member" && data.clusterId !== clusterId) ||
  (marker !== undefined && readMarker(marker)?.clusterId !== clusterId);

/** Drop-ins that were set aside and cannot return, since the operator has made new ones with their names. */
export function supersededDropIns({ moved, ownStart }: Reachable): string[] {
  const present = (ownStart?.dropIns ?? []).map(({ path }) => `${path}.before-quorate`);
  return moved.filter((path) => present.includes(path));
}
