/** Parses /proc/self/mountinfo; proc(5) describes the fields. Pure; accepts any input. */
import { posix } from "node:path";

export interface Mount {
  readonly point: string;
  /** The directory of the file system that is mounted there. */
  readonly root: string;
  /** MAJOR:MINOR */
  readonly numbers: string;
  readonly device: string;
  readonly fileSystem: string;
  /** Of the mount, and of its file system. */
  readonly options: readonly string[];
}

const unescaped = (field: string): string =>
  field.replace(/\\([0-7]{3})/g, (_, octal: string) => String.fromCharCode(Number.parseInt(octal, 8)));

export function mountsIn(lines: readonly string[]): Mount[] {
  return lines.flatMap((line) => {
    const [ofMount = "", ofFileSystem = ""] = line.trim().split(" - ");
    const [, , numbers = "", root = "", point = "", options = ""] = ofMount.split(" ");
    const [fileSystem = "", device = "", shared = ""] = ofFileSystem.split(" ");
    if (!point.startsWith("/")) return [];
    const all = `${options},${shared}`.split(",");
    return { point: unescaped(point), root: unescaped(root), numbers, device, fileSystem, options: all };
  });
}

/** The outermost comes first. The last one hides all others. */
export const mountsAbove = (mounts: readonly Mount[], path: string): Mount[] =>
  mounts
    .filter(({ point }) => point === "/" || `${path}/`.startsWith(`${point}/`))
    .sort((one, other) => one.point.length - other.point.length);

/** Where the disk of a path is mounted. A sandbox binds directories onto themselves, and those are no disks. */
export function diskPointOf(mounts: readonly Mount[], path: string): string {
  const above = mountsAbove(mounts, path);
  const own = above.at(-1);
  if (own === undefined) return "/";
  const showsSame = ({ numbers, root, point }: Mount): boolean =>
    numbers === own.numbers && posix.join(root, posix.relative(point, own.point)) === own.root;
  return (above.find(showsSame) ?? own).point;
}
