/** Faults on real etcd, and what the commands say about them. The tests build on each other. */
import { execFileSync } from "node:child_process";
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from "vitest";
import { loadSpec, type Spec } from "../../src/index.ts";
import { trustPaths } from "../../src/engine/observe/question.ts";
import type { ClusterVerdict } from "../../src/engine/observe/verdict.ts";
import { publishSet } from "../../src/adapters/pki/sets.ts";
import { LocalCluster } from "../harness/local/cluster.ts";

const flat = (text: string): string => text.replace(/\s+/g, " ");

describe("on etcd 3.5", () => {
  const cluster = new LocalCluster("3.5.30", { hasAuth: false });
  const file = join(cluster.folder, "cluster.yaml");
  const pki = join(cluster.folder, ".quorate", "trial", "pki");
  let spec: Spec;
  beforeAll(async () => {
    await cluster.start();
    spec = await loadSpec(file);
  });
  afterAll(() => cluster.leave());

  const verdict = async (verb = "status") => (await cluster.json<{ verdict: ClusterVerdict }>(verb)).verdict;
  const output = async (...args: string[]): Promise<string> => {
    const { stdout, stderr } = await cluster.quorate(...args);
    return flat(stdout + stderr);
  };
  const eventually = <T>(read: () => Promise<T>) => expect.poll(read, { timeout: 90_000, interval: 500 });

  /** Until the end of the test. */
  function replace(path: string, text: string): void {
    const before = readFileSync(path);
    onTestFinished(() => writeFileSync(path, before));
    writeFileSync(path, text);
  }

  /** Signs a certificate again with its key and its extensions, so that it ended yesterday. */
  function expired(path: string, ...signer: string[]): string {
    const x509 = (input: string, ...args: string[]): string =>
      execFileSync("openssl", ["x509", "-copy_extensions", "copy", ...args], {
        input,
        encoding: "utf8",
        stdio: "pipe",
      });
    const request = x509(readFileSync(path, "utf8"), "-x509toreq", "-signkey", path.replace(/\.pem$/, "-key.pem"));
    return x509(request, "-req", "-days", "-1", ...signer);
  }
  const byCa = ["-CA", join(pki, "ca.pem"), "-CAkey", join(pki, "ca-key.pem")];

  test("two stopped members: status begins with the lost quorum, and its next step works", async () => {
    expect(await output("status")).toMatch(/^✓ trial is healthy: 3 of 3 voters serve, 1 to spare MEMBER/);
    for (const name of ["etcd-1", "etcd-2"]) await cluster.stopMember(name);
    await eventually(() => verdict()).toMatchObject({
      quorum: { answering: 1, live: 0 },
      summary: expect.stringMatching(/^no q/),
    });
    expect(await output("status")).toMatch(
      /^✗ trial is down: no quorum: 1 of 3 voters answers, 2 are needed cause etcd does not run on etcd-1 and etcd-2 next run `quorate up`/,
    );
    await cluster.must("up", "--yes");
    await eventually(() => verdict()).toMatchObject({ state: "healthy" });
  });

  test("expired certificates of the members", async () => {
    for (const path of spec.members.map((member) => trustPaths(spec, member).texts.server))
      replace(path, expired(path, ...byCa));
    for (const verb of ["status", "health", "advise"]) {
      const said = await output(verb);
      expect(said).toContain("certificates of etcd-0, etcd-1 and etcd-2 have expired");
      expect(said).toContain("run `quorate certs renew`");
      expect(said).not.toContain("no quorum");
    }
  });

  test("an expired certificate of quorate leaves the state unknown", async () => {
    const folder = join(pki, "client");
    const live = join(folder, "live");
    const files = Object.fromEntries(readdirSync(live).map((name) => [name, readFileSync(join(live, name), "utf8")]));
    onTestFinished(() => publishSet(folder, files));
    await publishSet(folder, { ...files, "root.pem": expired(join(live, "root.pem"), ...byCa) });
    // Unlike `status`, `health` issues no certificate.
    expect(await output("health")).toMatch(/own client certificate expired on .* run `quorate certs renew`/);
    expect(await verdict("health")).toMatchObject({ state: "unknown", causes: [{ id: "client-certificate" }] });
    await cluster.must("certs", "renew", "--yes");
    await cluster.must("health");
  });

  test("a refused login", async () => {
    await cluster.must("certs", "issue", "nobody", "--out", "nobody");
    await cluster.etcdctl("user", "add", "root", "--no-password");
    await cluster.etcdctl("user", "grant-role", "root", "root");
    await cluster.etcdctl("auth", "enable");
    replace(
      file,
      `${readFileSync(file, "utf8")}\ntls: { ca: { cert: ${pki}/ca.pem, key: ${pki}/ca-key.pem }, client: { cert: nobody/nobody.pem, key: nobody/nobody-key.pem } }\n`,
    );
    for (const verb of [["status"], ["recover", "--dry-run"]])
      expect(await output(...verb)).toContain("refuses quorate's credentials for the user nobody");
    expect(await verdict()).toMatchObject({ state: "unknown" });
  });
});
