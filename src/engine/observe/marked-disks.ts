/** The disks that a member's data is on, compared with those that its marker names. */
import type { HostObservation, Reachable } from "../../adapters/host/host.ts";
import type { MemberSpec } from "../../cluster-file/spec.ts";
import { readMarker, type MemberMarker } from "./member-marker.ts";

export type Mounts = Pick<MemberMarker, "mount" | "walMount">;

export function mountsOf({ paths }: MemberSpec, host: HostObservation | undefined): Mounts {
  if (host?.reach !== "reachable") return {};
  const mountOf = (path: string): string | undefined => host.disks[path]?.boundFrom ?? host.disks[path]?.mount;
  return { mount: mountOf(paths.data), walMount: paths.wal === undefined ? undefined : mountOf(paths.wal) };
}

interface MountChange {
  readonly before: string;
  readonly now: string;
}

function mountChanges(member: MemberSpec, host: Reachable): MountChange[] {
  const marked = readMarker(host.marker);
  const present = mountsOf(member, host);
  return (["mount", "walMount"] as const).flatMap((key) => {
    const before = marked?.[key];
    const now = present[key];
    return before === undefined || now === undefined || before === now ? [] : [{ before, now }];
  });
}

/** Whether the marker names another disk than the data or the WAL is on. */
export const isMarkedElsewhere = (member: MemberSpec, host: Reachable): boolean =>
  mountChanges(member, host).length > 0;

/** @returns the mount point of a disk that the marker names and that is gone; a disk above the present one is not */
export function missingDisk(member: MemberSpec, host: Reachable): string | undefined {
  return mountChanges(member, host).find(({ before, now }) => before !== "/" && !now.startsWith(`${before}/`))?.before;
}
