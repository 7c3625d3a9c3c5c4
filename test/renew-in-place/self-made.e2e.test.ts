/** A real member whose certificates of --auto-tls have expired. etcdctl judges doctor's steps. In this order. */
import { renameSync } from "node:fs";
import { join } from "node:path";
import { afterAll, expect, onTestFinished, test } from "vitest";
import type { Diagnosis } from "../../src/engine/diagnosis/diagnosis.ts";
import { targetOf } from "../../src/jobs/connect/discovery/target.ts";
import { decideRenewal } from "../../src/jobs/certs/on-hosts/decide.ts";
import { surveyHost } from "../../src/jobs/certs/on-hosts/survey.ts";
import { openBareHost } from "../../src/world/open-hosts.ts";
import { localShell, quoted } from "../doctor/trials/shell.ts";
import { memberOf } from "../doctor/trials/staging/plain-etcd.ts";
import { until } from "../lab/execute.ts";
import { openssl } from "../pki/openssl.ts";
import { realEtcd } from "../support/real-etcd.ts";

const etcd = await realEtcd({ version: "3.6.16", tls: false, start: false });
afterAll(() => etcd.remove());

const member = memberOf(etcd, "m1");
const shell = localShell(etcd.folder, etcd.version);
const url = member.clientUrl.replace("http:", "https:");
const fixtures = join(member.dataDir, "fixtures");
const trusting = `--cacert=${fixtures}/client/cert.pem`;

async function takesWrite(...flags: readonly string[]): Promise<boolean> {
  const { code } = await etcd.etcdctl(`--endpoints=${url}`, "--command-timeout=2s", ...flags, "put", "a", "b");
  return code === 0;
}

async function restart(): Promise<void> {
  await member.stop();
  member.start(["--auto-tls", `--listen-client-urls=${url}`, `--advertise-client-urls=${url}`]);
  await until("m1 serves", 60_000, () => takesWrite("--insecure-transport=false", "--insecure-skip-tls-verify"));
}

test("a restart does not renew them", async () => {
  await restart();
  const directory = join(fixtures, "client");
  openssl(directory, "x509", "-in", "cert.pem", "-key", "key.pem", "-days", "-1", "-out", "expired.pem");
  renameSync(join(directory, "expired.pem"), join(directory, "cert.pem"));
  await restart();
  expect(await takesWrite(trusting)).toBe(false);
});

test("a renewal in place finds them, and leaves them with the steps", async () => {
  const host = openBareHost("here", { kind: "local" });
  onTestFinished(() => host.close());
  const survey = await surveyHost(host, targetOf("127.0.0.1"), undefined);
  expect(decideRenewal([survey], {}, Date.now()).left).toEqual([expect.stringContaining(`mv ${fixtures} `)]);
});

test("after doctor's steps, a client that verifies can write", async () => {
  const ended = await shell(`quorate doctor --json --sample 1 --endpoints ${url} --insecure-skip-tls-verify`);
  const { diagnosis } = JSON.parse(ended.stdout) as { diagnosis: Diagnosis };
  const [move = []] = diagnosis.findings.find(({ id }) => id === "certificate-expired")?.commands ?? [];
  expect(move[0], ended.stdout).toBe("mv");
  expect((await shell(move.map(quoted).join(" "))).code).toBe(0);
  await restart();
  expect(await takesWrite(trusting)).toBe(true);
});
