import { existsSync } from "node:fs";
import { homedir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";

/** The folder for the etcd versions that `npm run test:slow` fetches or builds. */
export const projectCache = fileURLToPath(new URL("../../.cache/etcd", import.meta.url));

/** The etcd versions that the tests require. `npm run test:slow` fetches them into the project's cache first. */
export const testedVersions = ["3.4.23", "3.5.30"] as const;

/** The folder with etcd and etcdctl of this version. @throws Error that explains how to get them. */
export function etcdFolder(version: string): string {
  const folder = folderOf(version);
  if (folder !== undefined) return folder;
  throw new Error(`no etcd ${version} for tests under ${testRoots().join(", ")}; \`npm run test:slow\` fetches it`);
}

/** Folders that contain VERSION folders; the one in QUORATE_TEST_ETCD comes first. */
export function testRoots(): string[] {
  const configured = process.env["QUORATE_TEST_ETCD"];
  return [...(configured === undefined ? [] : [configured]), projectCache];
}

/** Where scripts/test-old-etcd.mjs installs etcd 3.1 to 3.3. */
const oldEtcdRoot = join(process.env["XDG_CACHE_HOME"] || join(homedir(), ".cache"), "quorate-tests", "old-etcd");

function folderOf(version: string): string | undefined {
  return [...testRoots(), oldEtcdRoot]
    .flatMap((root) => [join(root, version), join(root, version, "usr", "bin")])
    .find((folder) => existsSync(join(folder, "etcd")));
}

/** The required versions, and optional ones that this machine has. */
export const presentVersions: readonly string[] = [
  ...testedVersions,
  ...["3.5.16", "3.6.16"].filter((version) => folderOf(version) !== undefined),
];

/** Those of these versions that this machine has. */
export const etcdVersionsHere = (versions: readonly string[]): string[] =>
  versions.filter((version) => folderOf(version) !== undefined);
