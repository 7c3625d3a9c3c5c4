/** The disk for which a member's etcd waits without end, and the ways out of that. Pure. */
import type { Reachable } from "../../adapters/host/host.ts";
import { byHand, command, onlyIf } from "../../base/errors/advice.ts";
import type { Remedy } from "../../base/errors/remedy.ts";
import { everyone, type Spec } from "../../cluster-file/spec.ts";
import { known, line } from "../../platforms/words.ts";
import type { HungDisk } from "./member-disk.ts";
import { reachableHost, type Observation } from "./observation.ts";

interface DataPaths {
  readonly data: string;
  readonly walDir?: string | undefined;
}

export function hungDiskOf({ hungDisk, disks }: Reachable, paths: DataPaths | undefined): HungDisk | undefined {
  if (hungDisk === undefined) return undefined;
  const ofData = disks[paths?.data ?? ""]?.mount;
  const ofWal = disks[paths?.walDir ?? ""]?.mount ?? ofData;
  const mount = mountWith(hungDisk.file, ofData, ofWal);
  // While a move is pending, the paths are not those that the member uses.
  const isOnMount = mount === "/" || hungDisk.file?.startsWith(`${mount}/`) === true;
  return { ...hungDisk, mount: isOnMount ? mount : undefined };
}

/** The members of the spec whose disks hang, by name. */
export const hungDisksIn = (spec: Spec, observation: Observation): (readonly [string, HungDisk])[] =>
  everyone(spec).flatMap(({ name, paths }) => {
    const host = reachableHost(observation, name);
    const disk = host && hungDiskOf(host, paths);
    return disk === undefined ? [] : [[name, disk] as const];
  });

function mountWith(
  file: string | undefined,
  ofData: string | undefined,
  ofWal: string | undefined,
): string | undefined {
  if (file === undefined) return undefined;
  if (/\/member\/snap(\/|$)/.test(file)) return ofData;
  return /\.wal$|\/\d\.tmp$/.test(file) ? ofWal : undefined;
}

export function hungDiskText(name: string, { isFrozen, file, mount }: HungDisk): string {
  const place = mount === undefined ? `with ${file}` : `at ${mount}`;
  const disk = file === undefined ? `a disk of ${name}` : `the disk of ${name} ${place}`;
  return `${disk} hangs${isFrozen ? ", since its file system is frozen" : ""}`;
}

/** The member goes on by itself once the disk answers. Until then, nothing can be repaired on its host. */
export function hungDiskRemedies(name: string, { isFrozen, mount }: HungDisk): Remedy[] {
  const thaw = line("fsfreeze", "--unfreeze", known(mount, "MOUNT"));
  const dmesg = command("dmesg", "-T");
  return [
    isFrozen
      ? byHand`on the host of ${name}, let any snapshot of the disk end, and run ${thaw}`
      : byHand`on the host of ${name}, look for errors of the disk or its storage with ${dmesg}, and bring it back`,
    onlyIf(
      "the disk does not come back",
      byHand`switch the host of ${name} off, so that the others can go on without it`,
    ),
  ];
}
