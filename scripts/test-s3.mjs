/**
 * Builds versitygw, an S3 server that checks signatures and checksums, for the tests of the S3 vault. The first build
 * takes five to ten minutes, so the program is kept in the user's cache folder, where every checkout finds it.
 */
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { buildGoProgram } from "./go-program.mjs";
import { testCache } from "./test-cache.mjs";

const version = "v1.8.0";
const folder = join(testCache, `versitygw-${version}`);

/** Where the program is once it has been built. */
export const s3Server = join(folder, "versitygw");

/** Returns why the program cannot be had, or nothing if it is there. */
export function buildS3Server(timeoutMs = 3_600_000) {
  return buildGoProgram(`github.com/versity/versitygw/cmd/versitygw@${version}`, s3Server, timeoutMs);
}

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  const reason = buildS3Server();
  console.log(reason === undefined ? s3Server : `versitygw was not built: ${reason}`);
  process.exitCode = reason === undefined ? 0 : 1;
}
