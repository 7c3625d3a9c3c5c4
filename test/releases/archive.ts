/**
 * The files in `stored`. A release has one archive for each part, such as `one-member`. An archive has a directory for
 * each stage: a copy of the operator's directory at that time. A JSON file beside it lists the stages.
 */
import { execFileSync } from "node:child_process";
import { cpSync, lstatSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { constants, zstdCompressSync, zstdDecompressSync } from "node:zlib";
import { isFrom, releases, type Release } from "./releases.ts";

interface Writers {
  /** This release and each later one store the part. */
  readonly from?: string;
  /** So do these. */
  readonly also?: readonly string[];
  /** It needs the lab's hosts, and so root. A release stores it only if it writes something that no earlier one did. */
  readonly inLab?: true;
}

export const parts = {
  interface: { from: "b5d89d3" },
  "one-member": { from: "b5d89d3" },
  "three-members": { from: "dc419e5" },
  lineage: { also: ["5bd26f2"] },
  locations: { from: "dccb3b4" },
  requests: { from: "f9c5b45" },
  parted: { also: ["f310340"] },
  team: { from: "3c503d9" },
  "adopted-unit": { also: ["1b0bec2"], inLab: true },
  // 3c503d9 holds a stopped unit with a drop-in.
  "owners-unit": { also: ["5bd26f2", "3c503d9"], inLab: true },
  // The records of a restore have gained fields in 5bd26f2, dccb3b4 and 3c503d9, and the last has all of them.
  docker: { also: ["1b0bec2", "3c503d9"], inLab: true },
  pods: { also: ["1b0bec2"], inLab: true },
  migration: { also: ["5bd26f2"], inLab: true },
  // 3c503d9 gives the member another unit, and has shared records.
  delivered: { also: ["f9c5b45", "3c503d9"], inLab: true },
} as const satisfies Record<string, Writers>;

export type Part = keyof typeof parts;

export interface Stage {
  /** The time of the copy. */
  readonly at: string;
  /** The members that ran. */
  readonly running: readonly string[];
  /** What a test may expect, such as the keys that etcdctl has read. */
  readonly facts: object;
}

export type Stages = Readonly<Record<string, Stage>>;

export function releasesWith(part: Part): Release[] {
  const { from, also = [] }: Writers = parts[part];
  return releases.filter((release) => also.includes(release.name) || (from !== undefined && isFrom(from, release)));
}

export const partsOf = (release: Release): Part[] =>
  (Object.keys(parts) as Part[]).filter((part) => releasesWith(part).includes(release));

/** Without an extension. */
export const storedPath = ({ name }: Release, part: Part): string => join(import.meta.dirname, "stored", name, part);

export const stagesOf = (release: Release, part: Part): Stages =>
  JSON.parse(readFileSync(`${storedPath(release, part)}.json`, "utf8")) as Stages;

/** As a tar file. */
export const archiveOf = (release: Release, part: Part): Buffer =>
  zstdDecompressSync(readFileSync(`${storedPath(release, part)}.tar.zst`));

export function unpack(archive: Buffer, stage: string, directory: string): void {
  const flags = ["--extract", "--no-same-owner", "--preserve-permissions", "--strip-components=1"];
  execFileSync("tar", [...flags, "--directory", directory, stage], { input: archive });
}

/** Copies a directory with holes for zeros, with empty files for etcd's programs, and without etcd's spare WAL file. */
export function copyLean(from: string, to: string): void {
  cpSync(from, to, {
    recursive: true,
    verbatimSymlinks: true,
    preserveTimestamps: true,
    filter(source, target) {
      const found = lstatSync(source);
      if (found.isSocket() || /\/wal\/\d\.tmp$/.test(source)) return false;
      if (!found.isFile() || found.size < 1 << 20) return true;
      if (isProgram(source)) writeFileSync(target, "");
      else execFileSync("cp", ["--archive", "--sparse=always", source, target]);
      return false;
    },
  });
}

export const isProgram = (path: string): boolean => /3\.\d+\.\d+[^/]*\/etcd(ctl|utl)?$/.test(path);

/** @param directory has a directory for each stage @returns a tar file, in which the zeros of a WAL take no room */
export function pack(directory: string): Buffer {
  const flags = ["--create", "--sparse", "--numeric-owner", "--sort=name", "--directory", directory];
  return execFileSync("tar", [...flags, ...readdirSync(directory)], { maxBuffer: 1 << 30 });
}

export function writeArchive(release: Release, part: Part, archive: Buffer, stages: Stages): void {
  const path = storedPath(release, part);
  // The stages repeat each other, so the window must span several of them.
  const params = {
    [constants.ZSTD_c_compressionLevel]: 15,
    [constants.ZSTD_c_windowLog]: 27,
    [constants.ZSTD_c_enableLongDistanceMatching]: 1,
  };
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(`${path}.tar.zst`, zstdCompressSync(archive, { params }));
  writeFileSync(`${path}.json`, `${JSON.stringify(stages, undefined, 2)}\n`);
}
