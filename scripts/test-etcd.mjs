/** Fetches the etcd versions that the tests use, and cfssl. */
import { spawnSync } from "node:child_process";
import { fileURLToPath } from "node:url";

/** Fetches the version of `npm test` alone, and never builds it. @returns undefined when it is there, else the problem */
export const lifeEtcdLacks = () => fetchBinaries("--only", "3.5.30", "--no-build");

/** @returns undefined when the binaries are available, else the problem */
export const testEtcdLacks = () => fetchBinaries("--cfssl");

/** @param {readonly string[]} versions @returns undefined when these are available, else the problem */
export const otherEtcdLacks = (versions) => fetchBinaries(...versions.flatMap((version) => ["--only", version]));

function fetchBinaries(...args) {
  if (process.env.QUORATE_TEST_ETCD !== undefined && process.env.QUORATE_TEST_CFSSL !== undefined) return undefined;
  const script = fileURLToPath(new URL("fetch-test-etcd.mjs", import.meta.url));
  const { status } = spawnSync(process.execPath, [script, ...args], { stdio: ["ignore", "inherit", "inherit"] });
  return status === 0
    ? undefined
    : "scripts/fetch-test-etcd.mjs could not fetch the etcd binaries; see its output above";
}
