/** Whether, and where, a member's host can make the new data of a recovery itself. Pure. */
import { posix } from "node:path";
import type { MemberSpec, Spec } from "../../cluster-file/spec.ts";
import { machinePlaceOf } from "../../cluster-file/target.ts";
import type { Workplace } from "../../data/salvage/order.ts";
import { platformKeeps } from "../../platforms/of-cluster.ts";
import { databaseBytesOf, dataRoom } from "../observe/database.ts";
import { reachableHost, type Observation } from "../observe/observation.ts";
import { releasePath } from "../observe/question.ts";
import { restoreFolders } from "../observe/restore-folders.ts";
import { compareVersions } from "../../base/versions/versions.ts";

/** A smaller database crosses even a slow link in less time than the work on its host takes. */
const leastBytes = 16 << 20;

/** An earlier etcd starts on a database whose keys are out of order, so its start would be no check. */
const firstCheckingVersion = "3.5.16";

/** @returns undefined where the database is on this machine, or has to be fetched */
export function workplaceOf(
  { spec, observation }: { readonly spec: Spec; readonly observation: Observation },
  member: MemberSpec,
  version: string | undefined,
): Workplace | undefined {
  const place = machinePlaceOf(spec, member);
  const host = reachableHost(observation, member.name);
  if (place === undefined || host === undefined || version === undefined || member.host.kind === "local")
    return undefined;
  if (compareVersions(version, firstCheckingVersion) < 0) return undefined;
  const bytes = databaseBytesOf(observation, member.name);
  const disk = host.disks[member.paths.data];
  // The plan is checked again under the lock, and then wants room for a copy beside this one.
  const hasRoom = disk !== undefined && !disk.readOnly && disk.freeBytes >= 2 * bytes + dataRoom;
  const { pid } = host.service;
  const programs = [
    ...(platformKeeps(spec, "versions") ? [] : [posix.join(releasePath(member, version), "etcd")]),
    ...(place.program === undefined ? [] : [place.program]),
    // This also reaches the etcd of a container, which needs no other file of its image.
    ...(pid === undefined ? [] : [`/proc/${pid}/exe`]),
  ];
  const [ofData] = restoreFolders(member, host, "copy");
  if (bytes < leastBytes || !hasRoom || programs.length === 0 || ofData === undefined) return undefined;
  return { stem: ofData.aside, etcd: { version, arch: host.arch, programs } };
}
