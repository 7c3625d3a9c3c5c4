/** Verdicts on real clusters whose members look well at a glance, or that are reached through something else. */
import { execFileSync, spawn } from "node:child_process";
import { rmSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it, onTestFinished } from "vitest";
import { answers } from "../cli/output.ts";
import { quorate } from "../cli/memory-terminal.ts";
import { etcdFolder, testedVersions } from "../support/etcd-binaries.ts";
import { freePorts } from "../support/free-ports.ts";
import { realEtcd, type RealEtcd, type RealEtcdOptions } from "../support/real-etcd.ts";
import { onVersion } from "../support/matrix.ts";
import { tcpBalancer } from "../support/tcp-balancer.ts";
import { fillQuota } from "../harness/faults.ts";

async function started(options: Partial<RealEtcdOptions> = {}) {
  const etcd = await realEtcd({ version: "3.5.30", tls: false, ...options });
  onTestFinished(() => etcd.remove());
  return etcd;
}

const endpointsOf = (etcd: RealEtcd) => etcd.members.map(({ clientUrl }) => clientUrl).join(",");
const portsOf = (etcd: RealEtcd) => etcd.members.map(({ clientUrl }) => Number(new URL(clientUrl).port));

const run = (etcd: RealEtcd, words: string, endpoints = endpointsOf(etcd)) =>
  quorate([...words.split(" "), "--endpoints", endpoints], { cwd: etcd.folder, env: { HOME: etcd.folder } });

async function status(etcd: RealEtcd, endpoints?: string, flags = "") {
  const { code, out } = await run(etcd, `status --json${flags}`, endpoints);
  return { code, ...answers.status.parse(JSON.parse(out)) };
}

async function put(etcd: RealEtcd, from: number, to: number) {
  for (let key = from; key < to; key += 1) {
    const body = JSON.stringify({ key: btoa(`key${key}`), value: btoa("value") });
    const answer = await fetch(`${etcd.members[0]!.clientUrl}/v3/kv/put`, { method: "POST", body });
    expect(answer.status).toBe(200);
  }
}

// Later versions do not start with such files.
describe.each(onVersion("3.4.23", testedVersions))("etcd %s", (version) => {
  it("a member that answers reads and cannot commit is down", async () => {
    const etcd = await started({ version });
    const [member] = etcd.members;
    await put(etcd, 0, 150);
    expect((await run(etcd, "health")).code).toBe(0);
    await member!.stop();
    rmSync(join(member!.dataDir, "member", "wal"), { recursive: true });
    member!.start();
    await expect.poll(async () => (await etcd.etcdctl("get", "key1")).stdout, { timeout: 60_000 }).toContain("value");
    expect((await etcd.etcdctl("--command-timeout=1s", "put", "a", "b")).code).toBe(1);

    const quickly = " --command-timeout 2s";
    const [health, doctor, { code, verdict }] = await Promise.all([
      run(etcd, `health${quickly}`),
      run(etcd, `doctor${quickly}`),
      status(etcd, undefined, quickly),
    ]);
    expect(health.err).toContain("is unhealthy: failed to commit proposal: Unable to fetch the alarm list");
    expect([health.code, code, doctor.code]).toEqual([1, 1, 3]);
    expect(verdict).toMatchObject({ state: "down", causes: [{ id: "log-behind-database" }] });
  });
});

describe.each(onVersion("3.7.3"))("etcd %s", (version) => {
  it("a check of the health is an entry of Raft's log, writes no key, and needs no role", async () => {
    const etcd = await started({ version });
    const counters = async () => JSON.parse((await etcd.etcdctl("endpoint", "status", "-w", "json")).stdout)[0].Status;
    const before = await counters();
    expect((await run(etcd, "health")).code).toBe(0);
    const after = await counters();
    expect(after.raftAppliedIndex).toBeGreaterThan(before.raftAppliedIndex);
    expect(after.header.revision).toBe(1);

    for (const words of ["user add root:r", "user grant-role root root", "user add app:a", "auth enable"])
      await etcd.etcdctl(...words.split(" "));
    expect((await etcd.etcdctl("--user=app:a", "endpoint", "health")).code).toBe(0);
    expect(await run(etcd, "health --user app:a")).toMatchObject({ code: 0 });
  });
});

it("members that were restored from different snapshots do not have the same data", async () => {
  const source = await started();
  const etcd = await started({ size: 3, start: false });
  const cluster = etcd.members.map(({ name, peerUrl }) => `${name}=${peerUrl}`).join(",");
  for (const [index, member] of etcd.members.entries()) {
    await put(source, 10 * index, 10 * index + 10);
    const file = join(source.folder, `${index}.db`);
    await source.etcdctl("snapshot", "save", file);
    const place = [
      "--name",
      member.name,
      "--data-dir",
      member.dataDir,
      "--initial-advertise-peer-urls",
      member.peerUrl,
    ];
    const restore = ["snapshot", "restore", file, "--initial-cluster", cluster, ...place];
    execFileSync(join(etcdFolder("3.5.30"), "etcdutl"), restore, { stdio: "ignore" });
    member.start();
  }
  await etcd.ready();

  // After a write, the two members with more keys have the same hash at the revision of the third.
  for (const revisions of ["m1 11, m2 21, m3 31", "m1 12, m2 22, m3 32"]) {
    const hashes = await run(etcd, "hash-check --json");
    expect([hashes.code, JSON.parse(hashes.out)]).toMatchObject([3, { verdict: "differ", majority: false, odd: [] }]);
    const { code, verdict } = await status(etcd);
    expect([code, verdict.state]).toEqual([3, "degraded"]);
    expect(verdict.causes).toMatchObject([{ id: "revisions-differ", evidence: [`revisions: ${revisions}`] }]);
    expect((await run(etcd, "health")).code).toBe(3);
    const { findings } = JSON.parse((await run(etcd, "doctor --json")).out).diagnosis;
    expect(findings.map(({ id }: { id: string }) => id)).toEqual(["revisions-differ"]);
    await etcd.etcdctl("put", "one", "more");
  }
});

it("separate processes with the same flags are not one member", async () => {
  const [peerPort] = await freePorts(1);
  const url = `http://127.0.0.1:${peerPort}`;
  const args = [`--initial-advertise-peer-urls=${url}`, `--initial-cluster=m1=${url}`];
  const one = await started({ start: false });
  const other = await started({ start: false });
  for (const { members } of [one, other]) members[0]!.start(args);
  await Promise.all([one.ready(), other.ready()]);
  const both = `${endpointsOf(one)},${endpointsOf(other)}`;
  const ids = JSON.parse((await one.etcdctl(`--endpoints=${both}`, "endpoint", "status", "-w", "json")).stdout);
  expect(ids[0].Status.header.member_id).toBe(ids[1].Status.header.member_id);

  const { code, verdict } = await status(one, both);
  expect([code, verdict.state, verdict.causes[0]?.id]).toEqual([1, "degraded", "shared-member-id"]);
  expect((await run(one, "health", both)).code).toBe(1);
  await put(other, 0, 3);
  expect((await run(one, "hash-check", both)).code).not.toBe(0);
  const backup = await run(one, `backup --json --vault ${join(one.folder, "backups")}`, both);
  expect([backup.code, backup.out]).toEqual([1, expect.stringContaining("E_DATA_FORKED")]);
  const stale = await run(one, `backup --json --allow-stale --vault ${join(one.folder, "backups")}`, both);
  expect(stale.out).toMatch(/"keys": ?3\b/);
});

it("a sound cluster is healthy behind a gRPC proxy, and behind a balancer while one member is lost", async () => {
  const etcd = await started({ size: 3 });
  await put(etcd, 0, 20);
  const [port] = await freePorts(1);
  const proxy = `127.0.0.1:${port}`;
  const flags = ["--endpoints", endpointsOf(etcd), "--listen-addr", proxy, "--advertise-client-url", proxy];
  const process = spawn(join(etcdFolder("3.5.30"), "etcd"), ["grpc-proxy", "start", ...flags], {
    cwd: etcd.folder,
    stdio: "ignore",
  });
  onTestFinished(() => void process.kill("SIGKILL"));
  const byEtcdctl = async (at: string) => (await etcd.etcdctl(`--endpoints=${at}`, "endpoint", "health")).code;
  await expect.poll(() => byEtcdctl(proxy), { timeout: 60_000 }).toBe(0);

  const { code, verdict, members } = await status(etcd, proxy);
  expect([code, verdict.state, members.map(({ role }) => role)]).toEqual([0, "healthy", ["proxy"]]);
  expect(verdict.summary).toContain("hides the members");
  expect(await status(etcd, `${proxy},${endpointsOf(etcd)}`)).toMatchObject({ code: 0, verdict: { state: "healthy" } });
  for (const verb of ["health", "doctor"]) expect(await run(etcd, verb, proxy)).toMatchObject({ code: 0 });
  expect((await run(etcd, "advise", proxy)).out).toMatch(/^0 critical/m);
  expect(await run(etcd, "compact --keep 10 --yes", proxy)).toMatchObject({ code: 0 });
  expect((await etcd.etcdctl("get", "key1", "--rev=5")).stderr).toContain("compacted");
  const defrag = await run(etcd, "defrag --yes", proxy);
  expect([defrag.code, defrag.out + defrag.err]).toEqual([1, expect.stringContaining("gRPC proxy")]);

  const balancer = await tcpBalancer(portsOf(etcd));
  onTestFinished(() => balancer.close());
  const balanced = `127.0.0.1:${balancer.port}`;
  for (const lose of ["pause", "kill"] as const) {
    await etcd.members[1]![lose]();
    await expect.poll(() => byEtcdctl(etcd.members[0]!.clientUrl), { timeout: 60_000 }).toBe(0);
    for (let turn = 0; turn < 3; turn += 1) expect(await run(etcd, "health", balanced)).toMatchObject({ code: 0 });
  }
  for (let turn = 0; turn < 3; turn += 1)
    expect((await status(etcd, balanced)).verdict.state).toMatch(/^(degraded|unknown)$/);

  const compacted = await run(etcd, "compact --keep 2 --yes");
  expect([compacted.code, compacted.out + compacted.err]).toEqual([0, expect.stringContaining("m2 is not responding")]);
  expect((await etcd.etcdctl("get", "key1", "--rev=15")).stderr).toContain("compacted");
});

it("an election is no lost quorum, and an alarm that stops writes is no success", async () => {
  const etcd = await started({ size: 3, args: ["--quota-backend-bytes=200000"] });
  const leader = (await status(etcd)).members.findIndex(({ role }) => role === "leader");
  await etcd.members[leader]!.kill();
  expect((await status(etcd)).verdict).toMatchObject({ state: "degraded", quorum: { live: 2 } });
  etcd.members[leader]!.start();
  await etcd.ready();

  await fillQuota(() => etcd.etcdctl("put", "big", "x".repeat(100_000)));
  expect(await status(etcd)).toMatchObject({ code: 3, verdict: { state: "degraded" } });
});
