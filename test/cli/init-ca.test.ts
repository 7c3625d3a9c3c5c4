/** `quorate init` with `--ca-cert`, `--ca-key` and `--layout`. */
import { chmodSync, copyFileSync, existsSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, beforeEach, expect, onTestFinished, test, vi } from "vitest";
import { loadSpec } from "../../src/cluster-file/load.ts";
import type { Spec } from "../../src/cluster-file/spec.ts";
import { init, type InitRequest } from "../../src/index.ts";
import { openssl, opensslCa, opensslLeaf } from "../pki/openssl.ts";
import { quorate, type Said } from "./memory-terminal.ts";

let folder = "";
const at = (name: string): string => join(folder, name);
const members = ["a=10.64.3.7", "b=10.64.3.8", "c=10.66.3.86"];
const three = members.flatMap((member) => ["--member", member]);
const ca = ["--ca-cert", "ca.pem", "--ca-key", "ca-key.pem"];
const run = (...argv: readonly string[]): Promise<Said> => quorate(["init", ...argv], { cwd: folder });
const written = (file = "cluster.yaml"): Promise<Spec> => loadSpec(file, { cwd: folder, env: {} });
const givenCa = (): object => ({ kind: "given", cert: at("ca.pem"), key: at("ca-key.pem") });

beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), "quorate-init-ca-"));
  opensslCa(folder, "ca");
  opensslCa(folder, "other");
  opensslLeaf(folder, "ca", "leaf");
  openssl(folder, "pkcs8", "-topk8", "-in", "ca-key.pem", "-passout", "pass:secret", "-out", "locked-key.pem");
  copyFileSync(at("ca-key.pem"), at("open-key.pem"));
  chmodSync(at("open-key.pem"), 0o644);
  writeFileSync(at("http.sh"), "ETCD_NODES=a=http://10.0.0.1:2380,b=http://10.0.0.2:2380,c=http://10.0.0.3:2380\n");
});
beforeEach(() => rmSync(at("cluster.yaml"), { force: true }));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

test("the layout has the tutorial's paths, unit name and CA", async () => {
  expect((await run(...three, "--layout", "tutorial", ...ca)).code).toBe(0);
  const { members: found, tls } = await written();
  expect(tls?.ca).toEqual(givenCa());
  expect(found[0]?.paths).toMatchObject({
    data: "/var/lib/etcd",
    unit: "/etc/systemd/system/etcd.service",
    caCopy: "/etc/kubernetes/ssl/ca.pem",
    links: {
      etcd: "/root/local/bin/etcd",
      etcdctl: "/root/local/bin/etcdctl",
      cert: "/etc/etcd/ssl/etcd.pem",
      key: "/etc/etcd/ssl/etcd-key.pem",
    },
  });
});

test("the layout keeps what environment.sh and cfssl's request say", async () => {
  writeFileSync(at("environment.sh"), 'NODE_IPS="10.64.3.7 10.64.3.8 10.66.3.86"\nETCD_DATA_DIR=/data/k8s/etcd\n');
  writeFileSync(at("csr.json"), JSON.stringify({ CN: "etcd", key: { algo: "rsa", size: 2048 } }));
  await run("--environment", "environment.sh", "--etcd-csr", "csr.json", "--layout", "tutorial", ...ca);
  const { members: found, tls } = await written();
  expect(tls).toMatchObject({ algorithm: "rsa-2048", ca: givenCa() });
  expect(found[2]?.paths).toMatchObject({ data: "/data/k8s/etcd", caCopy: "/etc/kubernetes/ssl/ca.pem" });
});

test.each([[three], [["--hosts", "local"]]])("a CA needs no layout: %j", async (flags) => {
  await run(...flags, ...ca);
  const { members: found, tls } = await written();
  expect([tls?.ca, found[0]?.paths.links, found[0]?.paths.caCopy]).toEqual([givenCa(), undefined, undefined]);
});

test("a cluster file in another directory names the same two files", async () => {
  mkdirSync(at("sub"));
  await run(...three, ...ca, "--file", "sub/cluster.yaml");
  expect((await written("sub/cluster.yaml")).tls?.ca).toEqual(givenCa());
});

test("an encrypted key is accepted without its passphrase", async () => {
  expect((await run(...three, "--ca-cert", "ca.pem", "--ca-key", "locked-key.pem")).code).toBe(0);
});

test("the library takes the same options", async () => {
  const request = { members, layout: "tutorial", caCert: at("ca.pem"), caKey: "ca-key.pem" } as const;
  const { spec } = await init(request, { file: "cluster.yaml", cwd: folder, env: {} });
  expect([spec.tls?.ca, spec.members[0]?.paths.links?.etcdctl]).toEqual([givenCa(), "/root/local/bin/etcdctl"]);
});

const pair = (caCert: string, caKey: string): InitRequest => ({ caCert, caKey });
const good = pair("ca.pem", "ca-key.pem");

test.each<[InitRequest, string, string, string]>([
  [{ caCert: "ca.pem" }, "E_USAGE", "--ca-cert", "add --ca-key FILE"],
  [{ caKey: "ca-key.pem" }, "E_USAGE", "--ca-key", "add --ca-cert FILE"],
  [{ layout: "tutorial" }, "E_USAGE", "--layout", "add --ca-cert FILE --ca-key FILE"],
  [{ ...good, layout: "other" as "tutorial" }, "E_USAGE", "--layout", "name one of: tutorial"],
  [{ ...good, layout: "tutorial", hosts: "local", members: [] }, "E_USAGE", "--layout", "leave one of them out"],
  [{ ...good, tls: "off" }, "E_USAGE", "--ca-cert", "leave one of them out"],
  [{ ...good, members: [], environment: "http.sh" }, "E_USAGE", "--ca-cert", "write https://"],
  [pair("none.pem", "ca-key.pem"), "E_TLS_FILE", "/none.pem", "correct the path"],
  [pair("ca.pem", "none.pem"), "E_TLS_FILE", "/none.pem", "correct the path"],
  [pair("ca.pem", "other-key.pem"), "E_KEY_MISMATCH", "/other-key.pem", "give the key that"],
  [pair("leaf.pem", "ca-key.pem"), "E_CA_IS_LEAF", "/leaf.pem", "give the certificate that signed it"],
  [pair("ca-key.pem", "ca.pem"), "E_PEM", "/ca-key.pem", "PEM"],
  [pair("ca.pem", "open-key.pem"), "E_KEY_MODE", "/open-key.pem", "chmod 0600"],
])("%j gets one error with its place and the next step", async (request, code, where, next) => {
  await expect(init({ members, ...request }, { file: "cluster.yaml", cwd: folder, env: {} })).rejects.toMatchObject({
    code,
    details: { where: expect.stringMatching(`${where}$`) as string },
    next: expect.stringContaining(next) as string,
  });
});

test("the advice for an expired CA names no cluster file", async () => {
  const now = vi.spyOn(Date, "now").mockReturnValue(Date.now() + 400 * 86_400_000);
  onTestFinished(() => now.mockRestore());
  await expect(init({ members, ...good }, { file: "cluster.yaml", cwd: folder, env: {} })).rejects.toMatchObject({
    code: "E_CERT_EXPIRED",
    next: "give a CA that is valid; if this machine's clock is wrong, correct it",
  });
});

test("no file is written for a CA that cannot be used", async () => {
  const { code, err } = await run(...three, "--ca-cert", "ca.pem", "--ca-key", "other-key.pem");
  expect([code === 0, err.includes("E_KEY_MISMATCH"), existsSync(at("cluster.yaml"))]).toEqual([false, true, false]);
});
