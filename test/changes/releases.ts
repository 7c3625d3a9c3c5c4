/** A separate cache for quorate that has only the etcd releases that a test needs, copied from this machine. */
import { createHash } from "node:crypto";
import { constants, copyFileSync, existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { thisArch } from "../../src/adapters/release/arch.ts";
import { etcdFolder } from "../support/etcd-binaries.ts";

const names = ["etcd", "etcdctl", "etcdutl"] as const;

/** Copies these releases to the folder, in the format of quorate's cache. @throws Error when one is missing */
export function fillCache(folder: string, versions: readonly string[]): void {
  for (const version of versions) {
    const from = etcdFolder(version);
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
