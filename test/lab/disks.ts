/**
 * Disks of a host that can fill up or turn read-only as a whole, with their content, and that outlast a reboot. Each is
 * an overlay on a file system in memory, whose size can change at once, or on ext4, which can be frozen. The host sees only
 * the overlay.
 */
import { appendFileSync, rmSync, statfsSync } from "node:fs";
import { join } from "node:path";
import { execute, must } from "./execute.ts";
import type { LabHost } from "./host.ts";

const usualBytes = 8 * 2 ** 30;

/** The memory of each disk is mounted below the host's /run, which hides it, and so ends with the host's root. */
const mountAll = `set -e
root=$1 folder=$2 rootfs=$3 size=$4 type=$5; shift 5
layers() {
  memory=$folder/memory; mkdir -p "$memory"
  if [ "$type" = tmpfs ]; then mount -t tmpfs -o "size=$size,mode=0755" lab-disk "$memory"; else
    image=$(mktemp "$folder/image.XXXXXX"); truncate -s "$size" "$image"
    mkfs.ext4 -q -m 0 -O ^has_journal "$image"; mount -o loop "$image" "$memory"
  fi
  mkdir "$memory/upper" "$memory/work" "$memory/empty"
}
overlay() {
  mount -t overlay overlay -o "lowerdir=$1,upperdir=$memory/upper,workdir=$memory/work" "$root$2"
  mkdir -p "$root/run/disks$2/memory"; mount --bind "$memory" "$root/run/disks$2/memory"; umount "$memory"
}
umount "$root"; layers; cp -a "$folder/disk/." "$memory/upper"; overlay "$rootfs" ""
for path; do layers; mkdir -p "$root$path"; mkdir -m 700 "$memory/upper/lost+found"; overlay "$memory/empty" "$path"; done`;

export class Disk {
  #refilling: NodeJS.Timeout | undefined;
  readonly #memory: string;
  private readonly host: LabHost;
  /** Where the host has mounted it. */
  readonly path: string;
  private readonly canHang: boolean;

  private constructor(host: LabHost, path: string, canHang: boolean) {
    this.host = host;
    this.path = path;
    this.canHang = canHang;
    this.#memory = join(host.root, "run/disks", path, "memory");
  }

  /**
   * Gives a host that has not booted yet such a root disk, and an empty disk at each of the paths.
   * @returns the root disk, and then the others
   */
  static async mountOn(host: LabHost, paths: readonly string[], canHang = false): Promise<Disk[]> {
    const args = [host.root, host.folder, host.rootfs, String(usualBytes), canHang ? "ext4" : "tmpfs", ...paths];
    await must(["sh", "-c", mountAll, "sh", ...args]);
    return ["/", ...paths].map((path) => new Disk(host, path, canHang));
  }

  async leaveFree(bytes: number): Promise<void> {
    const { blocks, bavail, bsize } = statfsSync(this.#memory);
    if (this.canHang) await must(["fallocate", "-l", String(bavail * bsize - bytes), join(this.#memory, "ballast")]);
    else await this.#resize((blocks - bavail) * bsize + bytes);
  }

  /** Every write to it waits until `thaw`, and no signal ends a process that waits. */
  async freeze(): Promise<void> {
    await must(["fsfreeze", "--freeze", this.#memory]);
  }

  /** Does nothing to a disk that is not frozen. */
  async thaw(): Promise<void> {
    if (this.canHang) await execute(["fsfreeze", "--unfreeze", this.#memory]);
  }

  /** No byte is free, and room that a program gives back is soon taken too, as by a log that keeps growing. */
  async fill(): Promise<void> {
    await this.leaveFree(16 * 2 ** 20);
    this.#takeRest();
    this.#refilling = setInterval(() => this.#takeRest(), 200).unref();
  }

  /**
   * The kernel refuses this while a file is open for writing, so the caller must end such programs.
   * @returns whether the disk is read-only now
   */
  async tryReadOnly(): Promise<boolean> {
    return (await this.#remount("ro")) === 0;
  }

  /** Makes the disk writable and roomy again. */
  async mend(): Promise<void> {
    await this.thaw();
    this.stopFilling();
    rmSync(join(this.#memory, "filler"), { force: true });
    if (this.canHang) rmSync(join(this.#memory, "ballast"), { force: true });
    else await this.#resize(usualBytes);
    if ((await this.#remount("rw")) !== 0) throw new Error(`${this.path} of ${this.host.name} stays read-only`);
    // The host has its own mount of the disk, which is read-only if it has booted with it like that.
    if (this.host.isUp) await this.host.must(`mount -o remount,bind,rw ${this.path}`);
  }

  stopFilling(): void {
    clearInterval(this.#refilling);
  }

  #takeRest(): void {
    const { bavail, bsize } = statfsSync(this.#memory);
    try {
      if (bavail > 0) appendFileSync(join(this.#memory, "filler"), Buffer.alloc(bavail * bsize));
    } catch (error) {
      // A program of the host has taken a part of the room first.
      if ((error as NodeJS.ErrnoException).code !== "ENOSPC") throw error;
    }
  }

  async #resize(bytes: number): Promise<void> {
    await must(["mount", "-o", `remount,size=${bytes}`, this.#memory]);
  }

  async #remount(mode: "ro" | "rw"): Promise<number> {
    const target = join(this.host.root, this.path);
    return (await execute(["mount", "--options-mode=ignore", "-o", `remount,${mode}`, target])).code;
  }
}
