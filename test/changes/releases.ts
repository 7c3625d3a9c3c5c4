/** A separate cache for quorate that has only the etcd releases that a test needs, copied from this machine. */
import { createHash } from "node:crypto";
import { constants, copyFileSync, existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { thisArch } from "../../src/adapters/release/arch.js";
import { cacheRoot } from "../../src/adapters/release/cache.js";
import { compareVersions, lineOf } from "../../src/base/versions/versions.js";
import { projectCache, testRoots } from "../support/etcd-binaries.js";

const names = ["etcd", "etcdctl", "etcdutl"] as const;

/** The folder with this version: among the releases for tests, or in this user's cache of quorate. */
function homeOf(version: string): string | undefined {
  const own = join(cacheRoot(process.env), "releases", `${version}-${thisArch()}`);
  return [...testRoots().flatMap((root) => [join(root, version), join(root, version, "usr", "bin")]), own].find(
    (folder) => existsSync(join(folder, "etcd")),
  );
}

/** The newest patch version of a minor version on this machine; undefined when there is none. */
export function newestOf(line: string): string | undefined {
  const found = [...testRoots(), join(cacheRoot(process.env), "releases")]
    .flatMap((root) => (existsSync(root) ? readdirSync(root) : []))
    .flatMap((name) => /^(\d+\.\d+\.\d+)(?:-[a-z0-9]+)?$/.exec(name)?.[1] ?? [])
    .filter((version) => lineOf(version) === line && homeOf(version) !== undefined);
  return found.sort(compareVersions).at(-1);
}

/** Printed when a test is skipped because a release is missing. */
export const howToGet = `\`npm run test:slow\` builds one into ${projectCache} when Go and its modules can be had`;

/** Copies these releases to the folder, in the format of quorate's cache. @throws Error when one is missing */
export function fillCache(folder: string, versions: readonly string[]): void {
  for (const version of versions) {
    const from = homeOf(version);
    if (from === undefined) throw new Error(`this machine has no etcd ${version}; ${howToGet}`);
    const to = join(folder, "releases", `${version}-${thisArch()}`);
    mkdirSync(to, { recursive: true });
    const binaries = names
      .filter((name) => existsSync(join(from, name)))
      .map((name) => {
        copyFileSync(join(from, name), join(to, name), constants.COPYFILE_FICLONE);
        const bytes = readFileSync(join(to, name));
        return { name, sha256: createHash("sha256").update(bytes).digest("hex"), size: bytes.length };
      });
    const manifest = { version, arch: thisArch(), source: "this machine's tests", binaries };
    writeFileSync(join(to, "manifest.json"), JSON.stringify(manifest));
  }
}
