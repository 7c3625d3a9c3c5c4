/** Real etcd clusters with certificates from quorate. */
import { execFileSync } from "node:child_process";
import { request } from "node:https";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import type { ClientIdentity } from "../../src/adapters/pki/authority.ts";
import { issueClient } from "../../src/adapters/pki/issue-client.ts";
import { issuedClients } from "../../src/adapters/pki/issued-clients.ts";
import { openAuthority, caOf } from "../../src/adapters/pki/open-authority.ts";
import { serialOf } from "./inspect-pem.ts";
import { revocationList } from "../../src/adapters/pki/revocations.ts";
import { servedCertificate } from "../../src/adapters/pki/served.ts";
import type { KeyAlgorithm } from "../../src/cluster-file/spec.ts";
import { etcdFolder } from "../support/etcd-binaries.ts";
import { httpStatus } from "../support/http-status.ts";
import { until } from "../support/until.ts";
import { onVersion } from "../support/matrix.ts";
import { testFolder } from "./test-folder.ts";
import { loopbackSpec, trustedEtcd, type TrustedEtcd } from "./trusted-etcd.ts";

const algorithms: readonly KeyAlgorithm[] = ["ecdsa-p256", "rsa-2048", "ed25519"];
const cases = onVersion("3.4.23").flatMap((version) => algorithms.map((algorithm) => [version, algorithm] as const));

/** Runs the etcdctl of the version, as an operator would. */
function etcdctl(version: string, etcd: TrustedEtcd, files: ClientIdentity["files"], ...args: string[]): string {
  const trust = [`--cacert=${files.ca}`, `--cert=${files.cert}`, `--key=${files.key}`];
  const endpoints = `--endpoints=${etcd.members.map(({ clientUrl }) => clientUrl).join(",")}`;
  const env = { PATH: "/usr/bin:/bin", ETCDCTL_API: "3" };
  return execFileSync(join(etcdFolder(version), "etcdctl"), [endpoints, ...trust, ...args], {
    env,
    encoding: "utf8",
    stdio: "pipe",
  });
}

/** The HTTP status that etcd's gateway returns for a range request. */
function gateway(url: string, client: ClientIdentity): Promise<number> {
  const body = JSON.stringify({ key: Buffer.from("k").toString("base64") });
  return new Promise((resolve, reject) => {
    const { ca, cert, key } = client;
    const sent = request(`${url}/v3/kv/range`, { method: "POST", ca, cert, key, agent: false }, (response) => {
      response.resume();
      resolve(response.statusCode ?? 0);
    });
    sent.once("error", reject).end(body);
  });
}

test.each(cases)(
  "etcd %s with %s: members, etcdctl and the gateway connect; unknown clients, and clients on the peer port, are refused",
  { tags: ["promise/mutual-tls"] },
  async (version, algorithm) => {
    const folder = testFolder();
    const etcd = await trustedEtcd(version, await loopbackSpec(folder, { algorithm }), folder);
    const { client, members } = etcd;
    expect(etcdctl(version, etcd, client.files, "put", "k", "v")).toBe("OK\n");
    expect(etcdctl(version, etcd, client.files, "endpoint", "health").match(/unhealthy/g)).toBeNull();
    const [first] = members;
    expect(await gateway(first!.clientUrl, client)).toBe(200);

    const { ca } = client;
    const foreignClient = await openAuthority(await loopbackSpec(testFolder(), { algorithm })).client();
    expect(await httpStatus(`${first!.clientUrl}/health`, { ...foreignClient!, ca })).toBe(0);
    expect(await httpStatus(`${first!.clientUrl}/health`, { ca, cert: "", key: "" })).toBe(0);

    expect(await httpStatus(`${first!.peerUrl}/version`, { ca, ...client.probe! })).toBe(200);
    expect(await httpStatus(`${first!.peerUrl}/version`, client)).toBe(0);
    const other = await issueClient(etcd.spec, "apiserver");
    const pair = { cert: readFileSync(other.files.cert, "utf8"), key: readFileSync(other.files.key, "utf8") };
    expect(await httpStatus(`${first!.clientUrl}/health`, { ca, ...pair })).toBe(200);
    expect(await httpStatus(`${first!.peerUrl}/version`, { ca, ...pair })).toBe(0);
  },
);

test.each(onVersion("3.5.30"))("etcd %s: serves renewed certificates without a restart", async (version) => {
  const folder = testFolder();
  const etcd = await trustedEtcd(version, await loopbackSpec(folder, {}, 1), folder);
  const { port } = etcd.spec.members[0]!.client;
  const served = async (): Promise<string | undefined> =>
    (await servedCertificate("127.0.0.1", port, etcd.client, 5000)).chain[0];
  const before = await served();
  const renewing = openAuthority({ ...etcd.spec, tls: { ...etcd.spec.tls!, sans: ["renewed.example.org"] } });
  await etcd.install("m1", await renewing.issue("m1"));
  const after = await served();
  expect(before).toBeDefined();
  expect(after).toBeDefined();
  expect(after).not.toBe(before);
  expect(etcdctl(version, etcd, etcd.client.files, "put", "k", "v")).toBe("OK\n");
});

test.each(onVersion("3.5.30"))(
  "etcd %s: refuses a client that was added to the CRL, without a restart",
  async (version) => {
    const folder = testFolder();
    const spec = await loopbackSpec(folder, {}, 1);
    const ca = caOf(spec, spec.tls!, {});
    const lost = await issueClient(spec, "lost");
    const listFile = join(folder, "crl.der");
    const now = Date.now();
    writeFileSync(listFile, await revocationList(ca, [], { now, days: 30, number: 1 }));
    const etcd = await trustedEtcd(version, spec, folder, [`--client-crl-file=${listFile}`]);
    expect(etcdctl(version, etcd, lost.files, "put", "k", "v")).toBe("OK\n");
    const entries = (await issuedClients(spec)).map(({ cert }) => ({ serial: serialOf(cert), at: now }));
    writeFileSync(listFile, await revocationList(ca, entries, { now, days: 30, number: 2 }));
    const identity = { ca: etcd.client.ca, cert: lost.cert, key: readFileSync(lost.files.key, "utf8") };
    await until(async () => (await httpStatus(`${etcd.members[0]!.clientUrl}/health`, identity)) === 0);
    expect(etcdctl(version, etcd, etcd.client.files, "put", "k", "v")).toBe("OK\n");
  },
);
