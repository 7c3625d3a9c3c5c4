/** Parses the output of stat and the mounts. Pure; accepts any input. */
import { posix } from "node:path";
import type { DiskFact, PathStat } from "../host.ts";
import { diskPointOf, mountsAbove, mountsIn } from "./mount-info.ts";
import type { Sections } from "./observe-sections.ts";

const kinds: Readonly<Record<number, PathStat["kind"]>> = { 0o100000: "file", 0o040000: "dir", 0o120000: "link" };

/** Parses lines `HEX-MODE:SIZE:OWNER:GROUP:PATH`. @param targets where links lead to, by path */
export function statsOf(lines: readonly string[], targets: Readonly<Record<string, string>>): Record<string, PathStat> {
  const stats: Record<string, PathStat> = {};
  for (const line of lines) {
    const match = /^([0-9a-f]{1,8}):(\d{1,16}):([^:]*):([^:]*):(\/.*)$/.exec(line);
    if (match === null) continue;
    const [, hex = "0", size = "0", owner = "", group = "", path = ""] = match;
    const mode = Number.parseInt(hex, 16);
    const kind = kinds[mode & 0o170000] ?? "other";
    const target = kind === "link" ? targets[path]?.replace(/\n$/, "") : undefined;
    stats[path] = {
      kind,
      mode: (mode & 0o7777).toString(8).padStart(4, "0"),
      owner,
      group,
      size: Number(size),
      target,
    };
  }
  return stats;
}

/** @param paths in the order of the script. @returns nothing when the host's answer has another number of lines */
export function disksOf(sections: Sections, paths: readonly string[]): Record<string, DiskFact> {
  const sizes = sections.lines("disks");
  const real = sections.lines("real");
  if (sizes.length !== paths.length || real.length !== paths.length) return {};
  const existing = sections.lines("existing");
  const mounts = mountsIn(sections.lines("mounts"));
  // No fault of a disk makes the tmpfs at /run read-only, but ProtectSystem=strict does.
  const isInSandbox = mounts.findLast(({ point }) => point === "/run")?.options.includes("ro") === true;
  return Object.fromEntries(
    paths.map((path, index) => {
      const resolved = real[index] ?? "/";
      // Found by path: bind mounts share a device number, but may differ in their options.
      const { point: mount = "/", options = [] } = mountsAbove(mounts, resolved).at(-1) ?? {};
      const diskPoint = diskPointOf(mounts, resolved);
      const missing = path.slice((existing[index] ?? path).length);
      return [
        path,
        {
          real: posix.join(resolved, missing),
          ...(missing !== "" && { existing: resolved }),
          mount,
          ...(diskPoint !== mount && { boundFrom: diskPoint }),
          ...freeSpace(sizes[index] ?? ""),
          readOnly: options.some((option) => readOnlyOptions.has(option)),
          ...(isInSandbox && { isInSandbox }),
          noExec: options.includes("noexec"),
        },
      ];
    }),
  );
}

/** After an error, ext4 of recent kernels keeps `rw` among its options, and adds `emergency_ro`. */
const readOnlyOptions: ReadonlySet<string> = new Set(["ro", "emergency_ro"]);

/**
 * From `FREE-BLOCKS BLOCK-SIZE INODES FREE-INODES FREE-BLOCKS-FOR-ROOT`. Without a free inode, no file can be created:
 * 0 bytes are free.
 */
function freeSpace(line: string): Pick<DiskFact, "freeBytes" | "reservedBytes"> {
  const [blocks = 0, size = 0, inodes = 0, freeInodes = 0, blocksForRoot = 0] = line.split(" ").map(Number);
  const freeBytes = blocks * size;
  if ((inodes > 0 && freeInodes === 0) || !Number.isFinite(freeBytes)) return { freeBytes: 0 };
  const reservedBytes = (blocksForRoot - blocks) * size;
  return reservedBytes > 0 && Number.isFinite(reservedBytes) ? { freeBytes, reservedBytes } : { freeBytes };
}
