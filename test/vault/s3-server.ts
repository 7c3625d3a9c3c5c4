/** versitygw on loopback: a real S3 server that checks signatures, checksums, conditions and locks. */
import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdirSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { S3 } from "@aws-sdk/client-s3";
import { vi } from "vitest";
import { project } from "../lab/folders.ts";
import { freePorts } from "../support/free-ports.ts";
import { until } from "../support/until.ts";

/** Has the buckets `plain` and `locking`, and puts its credentials into the environment. */
export async function startS3Server() {
  const program = execFileSync(process.execPath, [join(project, "scripts", "test-s3.mjs")], {
    encoding: "utf8",
  }).trim();
  const [folder, [port = 0]] = [mkdtempSync(join(tmpdir(), "quorate-s3-")), await freePorts(1)];
  for (const name of ["data", "versions"]) mkdirSync(join(folder, name));
  const env = { AWS_ACCESS_KEY_ID: "tester", AWS_SECRET_ACCESS_KEY: "only-for-tests", AWS_REGION: "us-east-1" };
  vi.stubEnv("AWS_EC2_METADATA_DISABLED", "true");
  for (const [name, value] of Object.entries({ ...env, AWS_PROFILE: undefined, AWS_SESSION_TOKEN: undefined }))
    vi.stubEnv(name, value);
  const access = [
    "--access",
    env.AWS_ACCESS_KEY_ID,
    "--secret",
    env.AWS_SECRET_ACCESS_KEY,
    "--port",
    `127.0.0.1:${port}`,
  ];
  const child = spawn(
    program,
    [...access, "posix", "--versioning-dir", join(folder, "versions"), join(folder, "data")],
    { stdio: "ignore" },
  );
  const client = new S3({ endpoint: `http://127.0.0.1:${port}`, forcePathStyle: true });
  await until(async () => (await client.createBucket({ Bucket: "plain" }).catch(() => undefined)) !== undefined);
  await client.createBucket({ Bucket: "locking", ObjectLockEnabledForBucket: true });
  return {
    ...{ client, port, data: join(folder, "data") },
    url: (path: string, through = port): string => `s3://${path}?endpoint=http://127.0.0.1:${through}`,
    async stop(): Promise<void> {
      client.destroy();
      if (child.kill("SIGKILL")) await once(child, "exit");
      rmSync(folder, { recursive: true });
    },
  };
}
