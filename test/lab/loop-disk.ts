/** A disk with ext4, which can be frozen, and whose allocations take what is left when too little is. */
import { join } from "node:path";
import { must } from "./execute.ts";
import type { LabHost } from "./host.ts";

/** Mounts 1 GiB at a path of a host that has not booted yet. It ends with the lab. @returns its path on this machine */
export async function mountLoopDisk({ folder, root }: LabHost, path: string): Promise<string> {
  const make = 'truncate -s 1G "$1" && mkfs.ext4 -q "$1" && mkdir -p "$2" && mount -o loop "$1" "$2"';
  await must(["sh", "-c", make, "sh", join(folder, "disk.img"), join(root, path)]);
  return join(root, path);
}
