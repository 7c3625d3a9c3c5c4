/** Fetches the etcd versions that the tests use, and cfssl. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { project } from "./ready.mjs";
import { runToEnd } from "./tiers.mjs";

/** Seconds. Three etcd versions are compiled when they cannot be downloaded, which takes some minutes on two cores. */
const limit = 900;

/** The version for `npm test`. */
export const lifeVersion = "3.5.30";

/** Fetches that version alone, and never builds it. @returns undefined when it is available, else the problem */
export const lifeEtcdLacks = () => fetchBinaries("--only", lifeVersion, "--no-build");

/** @returns undefined when the binaries are available, else the problem */
export const testEtcdLacks = () => fetchBinaries("--cfssl");

async function fetchBinaries(...args) {
  const script = join(project, "scripts", "fetch-test-etcd.mjs");
  if (process.env.QUORATE_TEST_ETCD !== undefined && process.env.QUORATE_TEST_CFSSL !== undefined) return undefined;
  if (!existsSync(script)) return "no etcd binaries: set QUORATE_TEST_ETCD to a folder that contains VERSION/etcd";
  const how = await runToEnd([process.execPath, script, ...args], { limit });
  return how === "ok"
    ? undefined
    : "scripts/fetch-test-etcd.mjs could not fetch the etcd binaries; see its output above";
}
