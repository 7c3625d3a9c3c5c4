/**
 * What doctor collects from real members, compared with what etcdctl says. The tests share one cluster, in order.
 * @module-tag alone
 */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, expect, it } from "vitest";
import type { StatusEvidence } from "../../src/engine/diagnosis/evidence/api-evidence.ts";
import { connect, doctor, Secret, type ConnectOptions, type DoctorOptions, type Examination } from "../../src/index.ts";
import { realEtcd, type RealEtcd } from "../support/real-etcd.ts";
import { until } from "../support/until.ts";

let etcd: RealEtcd;

beforeAll(async () => {
  etcd = await realEtcd({ version: "3.5.30", size: 3 });
  for (const key of ["/jobs/hot", "/jobs/hot", "/jobs/cold"]) await etcd.etcdctl("put", key, "a-value-to-hide");
});
afterAll(() => etcd.remove());

async function examine(options: DoctorOptions = {}, access: Partial<ConnectOptions> = {}): Promise<Examination> {
  const cluster = await connect({
    endpoints: etcd.members.map(({ clientUrl }) => clientUrl),
    ca: etcd.authority?.caFile,
    cert: etcd.client?.certFile,
    key: etcd.client?.keyFile,
    ...access,
  });
  return cluster.doctor({ sampleMs: 300, ...options }).finally(() => cluster.close());
}

const statusesOf = ({ evidence }: Examination): StatusEvidence[] =>
  evidence.members.flatMap(({ api }) => (api?.state === "serving" ? [api] : []));

async function endpoint<T>(verb: string): Promise<T[]> {
  return JSON.parse((await etcd.etcdctl("endpoint", verb, "-w", "json")).stdout) as T[];
}

const raftIndex = async (): Promise<number> =>
  Math.max(...(await endpoint<{ Status: { raftIndex: number } }>("status")).map(({ Status }) => Status.raftIndex));

// doctor gives the hashes 3 s, so this file runs alone.
it(
  "reads every source of all members from one endpoint, and proposes only its check of each",
  { tags: ["promise/doctor-reads"] },
  async () => {
    const before = await raftIndex();
    const examined = await examine({}, { endpoints: [etcd.members[0]?.clientUrl ?? ""] });
    await expect.poll(raftIndex, { timeout: 60_000 }).toBe(before + 3);
    const { members, usage } = examined.evidence;
    const hashes = await endpoint<{ HashKV: { hash: number } }>("hashkv");
    expect(statusesOf(examined).map(({ hash }) => hash?.hash)).toEqual(hashes.map(({ HashKV }) => HashKV.hash));
    expect(statusesOf(examined)[0]).toMatchObject({
      v2: { status: 404 },
      gateway: { status: 200 },
      quotaBytes: 2 ** 31,
    });
    expect(members.map(({ metrics }) => metrics?.second?.values["etcd_debugging_mvcc_keys_total"])).toEqual([2, 2, 2]);
    expect(members[2]?.served?.peer?.names).toContain("127.0.0.1");
    expect(usage).toMatchObject({
      isWhole: true,
      total: { keys: 2, bytes: 49 },
      mostRewritten: [{ name: "/jobs/hot" }],
    });
  },
);

it(
  "gives the same answer from its bundle, which has no value, private key or masked name",
  { tags: ["promise/doctor-reads"] },
  async () => {
    const bundle = join(etcd.folder, "case.json");
    const logs = etcd.members.map(({ logFile }) => logFile);
    const examined = await examine({ bundle, logs, maskKeys: true });
    expect(examined.evidence.members.map(({ name, log }) => log && name)).toEqual(["m1", "m2", "m3"]);
    expect(await doctor({ from: bundle })).toEqual(examined);
    expect(readFileSync(bundle, "utf8")).not.toMatch(/a-value-to-hide|PRIVATE KEY|jobs/);
  },
);

it("calls a cluster that refuses the login not examined, and saves no password", async () => {
  await etcd.etcdctl("user", "add", "root:right-password");
  await etcd.etcdctl("auth", "enable");
  const bundle = join(etcd.folder, "refused.json");
  const { diagnosis } = await examine({ bundle }, { user: { name: "root", password: new Secret("wrong-password") } });
  expect((await etcd.etcdctl("--user", "root:right-password", "auth", "disable")).code).toBe(0);
  expect(diagnosis).toMatchObject({
    state: "not-examined",
    findings: [],
    obstacles: [{ id: "login-refused" }, { id: "root-password" }],
  });
  expect(readFileSync(bundle, "utf8")).not.toMatch(/(right|wrong)-password/);
});

it("reads metrics and sizes from a member without a quorum", async () => {
  const [left, ...lost] = etcd.members;
  await Promise.all(lost.map((member) => member.kill()));
  const status = (): Promise<{ stdout: string }> =>
    etcd.etcdctl(`--endpoints=${left?.clientUrl}`, "endpoint", "status");
  await until(async () => (await status()).stdout.includes("no leader"));
  const { diagnosis, evidence } = await examine();
  expect(diagnosis.state).toMatch(/^(findings|not-known)$/);
  expect(evidence.members[0]?.metrics?.second?.values["etcd_server_has_leader"]).toBe(0);
  expect(evidence.usage?.total.keys).toBe(2);
});
