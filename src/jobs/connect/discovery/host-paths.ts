/** The paths that etcd sees → those of its host. Pure. */
import { posix } from "node:path";
import type { Flag, Flags } from "../../../engine/observe/flags.js";
import { pathsOf, type Directories } from "../../../engine/observe/settings/directories.js";
import { flagsWhere } from "../../../engine/observe/settings/of-command.js";
import { withHostPaths } from "../../../engine/observe/static-pod.js";
import { hostPathOf, type Mount } from "../../../engine/observe/settings/mounts.js";

type Mounts = readonly Mount[] | undefined;

export const areOnHost = (directories: Directories, mounts: Mounts): boolean =>
  pathsOf(directories).every((path) => hostPathOf(path, mounts) !== undefined);

/**
 * Code for machines takes a member's directories from its flags, and only where they are absolute.
 * @param directories undefined when they are not known, or not on the host
 */
export function flagsOnHost(flags: Flags, directories: Directories | undefined, mounts: Mounts): Flags {
  const hostPath = (path: string): string => hostPathOf(path, mounts) ?? path;
  if (directories === undefined) {
    const isAbsoluteDirectory = (name: string, { value }: Flag): boolean => name.endsWith("-dir") && value[0] === "/";
    const others = flagsWhere(flags, (name, flag) => !isAbsoluteDirectory(name, flag));
    return withHostPaths(others, { hostPath });
  }
  const { data, wal = flags["wal-dir"] && posix.join(data, "member/wal") } = directories;
  const withData = { ...flags, "data-dir": naming(data, flags["data-dir"]) };
  const withBoth = wal === undefined ? withData : { ...withData, "wal-dir": naming(wal, flags["wal-dir"]) };
  return withHostPaths(withBoth, { hostPath });
}

function naming(directory: string, flag: Flag | undefined): Flag {
  const isSame = flag?.value.startsWith("/") === true && posix.resolve(flag.value) === directory;
  return isSame ? flag : { value: directory, source: flag?.source ?? "command line" };
}
