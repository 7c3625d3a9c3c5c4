/**
 * The monitor of a real etcd of which only endpoints are known.
 * @module-tag promise/schedules
 */
import { X509Certificate } from "node:crypto";
import { mkdtempSync, readdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, expect, it, onTestFinished } from "vitest";
import { connectionTo } from "../../src/cluster-file/connection-to.ts";
import { metricsText } from "../../src/serve/monitor/metrics/text.ts";
import type { MonitorOptions } from "../../src/serve/monitor/monitor.ts";
import { openMonitor } from "../../src/serve/monitor/open-monitor.ts";
import type { ClusterState } from "../../src/serve/monitor/state.ts";
import { openConnection } from "../../src/world/open.ts";
import { realEtcd, type RealEtcd } from "../support/real-etcd.ts";
import { eventually } from "./started.ts";

const quota = 8 * 2 ** 20;

let etcd: RealEtcd;
let endpoint: string;

beforeAll(async () => {
  etcd = await realEtcd({ version: "3.5.30", args: [`--quota-backend-bytes=${quota}`, "--backend-batch-limit=1"] });
  endpoint = etcd.members[0]?.clientUrl ?? "";
});
afterAll(() => etcd.remove());

const newFolder = (): string => mkdtempSync(join(etcd.folder, "operator-"));
const login = () => ({ ca: etcd.authority?.caFile, cert: etcd.client?.certFile, key: etcd.client?.keyFile });
const byFlags = () => ({
  connection: { ...connectionTo({ endpoints: [endpoint], ...login() }), words: ["--endpoints", endpoint] },
});

async function start(home: string, more: Partial<MonitorOptions> = {}) {
  const env = { HOME: home };
  const monitor = await openMonitor({
    settings: { pace: { api: "500ms", standby: "500ms" }, notify: { after: "100ms" } },
    cwd: home,
    env,
    stateDir: newFolder(),
    open: () => Promise.reject(new Error("there are no hosts")),
    connect: (connection) => openConnection(connection, { env }),
    log: () => undefined,
    ...more,
  });
  onTestFinished(() => monitor.close());
  return { ...monitor, state: (): ClusterState => monitor.list()[0]! };
}

it("observes the member, its quota, certificates and advice, and refuses what needs hosts", async () => {
  const monitor = await start(newFolder(), byFlags());
  await eventually(monitor.state).toMatchObject({
    health: "healthy",
    leader: "m1",
    members: [{ name: "m1", quotaBytes: quota }],
    hashes: { verdict: "equal" },
    duty: { role: "active" },
    advice: expect.arrayContaining([expect.objectContaining({ id: "hosts-not-checked" })]),
  });
  const { certificates, alerts } = monitor.state();
  expect(certificates?.map(({ use }) => use)).toEqual(["m1 server", "client", "ca"]);
  expect(certificates?.[1]?.notAfter).toBe(Date.parse(new X509Certificate(etcd.tls?.cert ?? "").validTo));
  expect(alerts.filter(({ kind }) => !kind.startsWith("certificate-"))).toEqual([]);
  expect(metricsText(monitor.list())).toContain(`quorate_member_db_quota_bytes{cluster="etcd",member="m1"} ${quota}\n`);
  await expect(monitor.prepare("etcd", "apply")).rejects.toMatchObject({ code: "E_NEEDS_HOSTS" });
});

it("of two with the same records one is active, and the other takes over", async () => {
  const home = newFolder();
  const first = await start(home, byFlags());
  await eventually(() => first.state().duty.role).toBe("active");
  const second = await start(home, byFlags());
  await eventually(() => second.state().duty).toMatchObject({ role: "standby", holder: { pid: process.pid } });
  await first.close();
  await eventually(() => second.state().duty.role).toBe("active");
});

it("a connection file schedules backups and the archive", async () => {
  const home = newFolder();
  const { ca: cacert, cert, key } = login();
  const backup = { to: ["vault"], every: "1h", verify: false, archive: true };
  writeFileSync(join(home, "cluster.yaml"), JSON.stringify({ endpoints: [endpoint], cacert, cert, key, backup }));
  const monitor = await start(home);
  await eventually(monitor.state).toMatchObject({
    schedules: [{ job: "backup", last: { ok: true } }],
    backups: { overdue: false, list: [expect.anything()] },
  });
  expect(readdirSync(join(home, "vault", "backups"))).not.toEqual([]);
  const { header } = JSON.parse((await etcd.etcdctl("put", "/a", "1", "-w", "json")).stdout);
  await eventually(() => monitor.state().archive).toMatchObject({ running: true, revision: String(header.revision) });
  expect(await monitor.runs("etcd")).toContainEqual(
    expect.objectContaining({ command: "quorate backup (serve: schedule)", outcome: "done" }),
  );
});

it("alerts when its only endpoint no longer answers, with a command that reaches it, and keeps the member's history", async () => {
  const monitor = await start(newFolder(), byFlags());
  await eventually(() => monitor.state().health).toBe("healthy");
  await etcd.members[0]?.kill();
  await eventually(() => monitor.state().alerts).toContainEqual(
    expect.objectContaining({ kind: "cluster-unreachable", next: `quorate status --endpoints ${endpoint}` }),
  );
  expect(monitor.state().duty.role).toBe("active");
  expect(monitor.history("etcd")?.members["m1"]?.dbBytes[0]).toBeGreaterThan(0);
});
