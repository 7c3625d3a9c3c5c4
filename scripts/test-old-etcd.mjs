/**
 * Installs one release each of etcd 3.1, 3.2 and 3.3 from conda-forge, which quorate only reads and backs up. They are
 * kept in the user's cache folder, where every checkout finds them.
 */
import { spawnSync } from "node:child_process";
import { existsSync, mkdirSync, mkdtempSync, renameSync, rmSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { testCache } from "./test-cache.mjs";

/** conda-forge has no 3.1 before 3.1.12. */
export const oldVersions = ["3.1.12", "3.2.21", "3.3.15"];

/** Has a folder for each version, with etcd and etcdctl. */
export const oldEtcdRoot = join(testCache, "old-etcd");

const isInstalled = (version) => existsSync(join(oldEtcdRoot, version, "etcd"));

export const hasOldEtcd = () => oldVersions.every(isInstalled);

/** Returns why the programs cannot be had, or nothing if they are there. */
export function installOldEtcd() {
  if (hasOldEtcd()) return undefined;
  if (spawnSync("micromamba", ["--version"]).status !== 0) return "micromamba is not installed";
  mkdirSync(oldEtcdRoot, { recursive: true });
  const lacking = oldVersions.filter((version) => !isInstalled(version) && !install(version));
  return lacking.length === 0 ? undefined : `micromamba could not install etcd ${lacking.join(", ")}`;
}

function install(version) {
  const work = mkdtempSync(join(oldEtcdRoot, ".new-"));
  const prefix = join(work, "prefix");
  const words = ["create", "--yes", "--quiet", "--no-deps", "--prefix", prefix, "--channel", "conda-forge"];
  const { status } = spawnSync("micromamba", [...words, `etcd=${version}`], { stdio: "inherit", timeout: 300_000 });
  if (status === 0) renameSync(join(prefix, "bin"), join(oldEtcdRoot, version));
  rmSync(work, { recursive: true, force: true });
  return status === 0;
}

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  const reason = installOldEtcd();
  console.log(reason === undefined ? oldEtcdRoot : `the old releases of etcd were not installed: ${reason}`);
  process.exitCode = reason === undefined ? 0 : 1;
}
