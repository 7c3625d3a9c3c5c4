/**
 * Builds versitygw, an S3 server that checks signatures and checksums, for the tests of the S3 vault. The first build
 * takes five to ten minutes, so the program is kept in the user's cache folder, where every checkout finds it.
 */
import { spawnSync } from "node:child_process";
import { existsSync, mkdirSync, mkdtempSync, renameSync, rmSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { testCache } from "./test-cache.mjs";

const version = "v1.8.0";
const folder = join(testCache, `versitygw-${version}`);

/** Where the program is once it has been built. */
export const s3Server = join(folder, "versitygw");

/** Returns why the program cannot be had, or nothing if it is there. */
export function buildS3Server(timeoutMs = 3_600_000) {
  if (existsSync(s3Server)) return undefined;
  if (spawnSync("go", ["version"]).status !== 0) return "Go is not installed";
  mkdirSync(folder, { recursive: true });
  const building = mkdtempSync(join(folder, "building-"));
  const { status } = spawnSync("nice", ["go", "install", `github.com/versity/versitygw/cmd/versitygw@${version}`], {
    env: { ...process.env, GOBIN: building, CGO_ENABLED: "0" },
    stdio: "inherit",
    timeout: timeoutMs,
  });
  if (status === 0) renameSync(join(building, "versitygw"), s3Server);
  rmSync(building, { recursive: true, force: true });
  return status === 0 ? undefined : "`go install` failed or timed out";
}

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  const reason = buildS3Server();
  console.log(reason === undefined ? s3Server : `versitygw was not built: ${reason}`);
  process.exitCode = reason === undefined ? 0 : 1;
}
