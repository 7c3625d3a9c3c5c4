/** What a restart does to a member whose program was replaced while it ran. Pure. */
import { compareVersions, isExactVersion, minorsApart } from "./versions.ts";

export interface VersionChange {
  /** Such as "its next start upgrades it to 3.6.16". */
  readonly clause: string;
  readonly isOtherMinor: boolean;
  /** etcd goes up by one minor version at a time, and down only after a downgrade was enabled. */
  readonly isSupported: boolean;
}

/** @returns undefined when the versions are the same, or one is not known */
export function versionAtNextStart(running = "", onDisk = ""): VersionChange | undefined {
  if (!isExactVersion(running) || !isExactVersion(onDisk) || running === onDisk) return undefined;
  const isNewer = compareVersions(onDisk, running) > 0;
  const minors = Math.abs(minorsApart(running, onDisk));
  const skips = isNewer && minors > 1 ? ", which skips a minor version" : "";
  return {
    clause: `its next start ${isNewer ? "upgrades" : "downgrades"} it to ${onDisk}${skips}`,
    isOtherMinor: minors > 0,
    isSupported: minors <= Number(isNewer),
  };
}
