/** Maintenance without a cluster file, on real etcd, judged with etcdctl. */
import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { afterAll, afterEach, beforeAll, describe, expect, test } from "vitest";
import { Secret } from "../../src/adapters/pki/secret.ts";
import { lockLeaseId } from "../../src/engine/apply/lease-lock.ts";
import type { Cluster } from "../../src/jobs/cluster.ts";
import type { ChangeResult } from "../../src/jobs/run/result.ts";
import { connect } from "../../src/jobs/open.ts";
import { grpcBalancer, type GrpcBalancer } from "../support/grpc-balancer.ts";
import { realEtcd, type RealEtcd } from "../support/real-etcd.ts";
import { until } from "../support/until.ts";
import { fillQuota } from "../harness/faults.ts";

const version = "3.5.30";
const quota = "--quota-backend-bytes=2000000";
const main = fileURLToPath(new URL("../../dist/cli/main.js", import.meta.url));

let alone: RealEtcd;
/** Its members advertise the URL of `alone`, as pods that advertise localhost do, seen through a port-forward. */
let forwarded: RealEtcd;
const balancers: GrpcBalancer[] = [];

beforeAll(async () => {
  alone = await realEtcd({ version, tls: false, token: "alone", args: [quota] });
  const args = [quota, `--advertise-client-urls=${urlsOf(alone)[0]}`];
  forwarded = await realEtcd({ version, tls: false, size: 3, args });
});
afterEach(() => balancers.splice(0).forEach((balancer) => balancer.close()));
afterAll(() => Promise.all([alone.remove(), forwarded.remove()]));

const urlsOf = (etcd: RealEtcd): string[] => etcd.members.map(({ clientUrl }) => clientUrl);
/** A path too long for a socket. */
const stateOf = (machine: string): string => join(alone.folder, machine.repeat(20));
const envOf = (machine: string): NodeJS.ProcessEnv => ({ HOME: stateOf(machine), XDG_STATE_HOME: stateOf(machine) });
const at = (endpoints: readonly string[], machine = "here"): Promise<Cluster> =>
  connect({ endpoints, env: envOf(machine), cwd: alone.folder });

async function balancerOf(targets: readonly string[]): Promise<GrpcBalancer> {
  const balancer = await grpcBalancer(targets);
  balancers.push(balancer);
  return balancer;
}

const messagesOf = ({ plan }: ChangeResult): string[] => plan.problems.map(({ message }) => message);
const stepsOf = ({ plan }: ChangeResult): string[] => plan.stages.flatMap(({ steps }) => steps.map(({ kind }) => kind));

/** How often each member has logged a defragmentation. */
const defragmentations = (etcd: RealEtcd): number[] =>
  etcd.members.map(({ logFile }) => readFileSync(logFile, "utf8").split('"msg":"starting defragment"').length - 1);

async function fill(etcd: RealEtcd): Promise<void> {
  const value = "x".repeat(120_000);
  await fillQuota(() => etcd.etcdctl("put", "big", value));
  await until(async () => (await etcd.etcdctl("alarm", "list")).stdout.includes("NOSPACE"));
}

/** Keeps a run at its defragmentation. */
function stall(balancer: GrpcBalancer): { readonly reached: Promise<void>; resume(): void } {
  let resume = (): void => undefined;
  const resumed = new Promise<void>((resolve) => (resume = resolve));
  const reached = new Promise<void>((resolve) => {
    balancer.before = (method) => {
      if (method !== "Defragment") return undefined;
      resolve();
      return resumed;
    };
  });
  return { reached, resume };
}

test("one endpoint is enough where the advertised URLs can be dialled, even if it is a balancer", async () => {
  const etcd = await realEtcd({ version, tls: false, size: 3 });
  try {
    const balancer = await balancerOf(urlsOf(etcd));
    const result = await (await at([balancer.url])).defrag({ force: true });
    expect(result.outcome).toBe("done");
    expect(stepsOf(result)).toEqual(["defragment-member", "defragment-member", "move-leader", "defragment-member"]);
    expect(messagesOf(result)).toEqual(["the free space on the members' disks is unknown"]);
    expect(defragmentations(etcd)).toEqual([1, 1, 1]);
    expect((await etcd.etcdctl("lease", "list")).stdout).toBe("found 0 leases\n");
    const journal = readdirSync(stateOf("here"), { recursive: true, encoding: "utf8" }).find((path) =>
      path.endsWith(`${result.plan.clusterId}/runs/${result.report?.run}.jsonl`),
    );
    expect(readFileSync(join(stateOf("here"), journal ?? ""), "utf8")).toMatch(/"run-finished","outcome":"done"/);

    await etcd.members[0]?.kill();
    await until(async () => (await etcd.etcdctl("put", "a", "1")).code === 0);
    const two = await at(urlsOf(etcd));
    await expect(two.defrag({ force: true })).rejects.toMatchObject({
      code: "E_NO_SPARE",
      message: expect.stringContaining("m1 does not serve"),
    });
    // A scheduled run is no success then, also when no file exceeds its threshold.
    expect((await two.defrag({ freeAbovePercent: 50 })).outcome).toBe("degraded");
  } finally {
    await etcd.remove();
  }
});

test("a plan is not applied once a member has left", async () => {
  const etcd = await realEtcd({ version, tls: false, size: 3 });
  try {
    const removeLast = async (): Promise<void> => {
      const list = (await etcd.etcdctl("member", "list")).stdout;
      const id = /^(\w+), started, m3,/m.exec(list)?.[1] ?? "";
      // The member that leaves may be the one that answers, and then it stops before it can.
      await until(async () => (await etcd.etcdctl("member", "remove", id)).stderr.includes("member not found"));
      await until(async () => (await etcd.etcdctl("put", "a", "1")).code === 0);
    };
    const confirm = (): Promise<boolean> => removeLast().then(() => true);
    const options = { force: true, acceptDowntime: true, planAgain: false };
    await expect((await at(urlsOf(etcd))).defrag({ ...options, confirm })).rejects.toMatchObject({ code: "E_CHANGED" });
    expect(defragmentations(etcd)).toEqual([0, 0, 0]);
  } finally {
    await etcd.remove();
  }
});

describe("behind port-forwards", () => {
  test("one member is enough to compact, and the others are named as not seen", async () => {
    for (const value of ["1", "2", "3", "4"]) await forwarded.etcdctl("put", "/app/a", value);
    const result = await (await at(urlsOf(forwarded).slice(0, 1))).compact({ keep: 0n });
    expect([result.outcome, ...messagesOf(result)]).toEqual(["done", "m2, m3 were not seen"]);
    expect((await forwarded.etcdctl("get", "/app/a", "--rev=4")).stderr).toMatch(/has been compacted/);
  });

  test("imported keys reach the cluster, and not the etcd at its advertised URL", async () => {
    await alone.etcdctl("put", "/moved/key", "value");
    const source = await at(urlsOf(alone));
    const target = await at(urlsOf(forwarded).slice(1, 2));
    const result = await source.readKeys({ living: true }, (keys) => target.writeKeys({ keys, prefix: "/moved" }));
    expect(result.outcome).toBe("done");
    expect((await forwarded.etcdctl("get", "/moved/key")).stdout).toBe("/moved/key\nvalue\n");
  });

  test("a member that was not seen is no voter to spare", async () => {
    const cluster = await at(urlsOf(forwarded).slice(0, 2));
    await expect(cluster.defrag({ force: true })).rejects.toMatchObject({
      code: "E_NO_SPARE",
      message: "m3 was not seen; a member that pauses needs all the others",
    });
    expect(defragmentations(forwarded)).toEqual([0, 0, 0]);
  });

  test("a balancer that chooses for each request gets a compaction, but no defragmentation", async () => {
    const balancer = await balancerOf(urlsOf(forwarded));
    const cluster = await at([balancer.url]);
    await forwarded.etcdctl("put", "/app/a", "5");
    expect((await cluster.compact({ keep: 0n })).report?.outcome).toBe("done");
    await expect(cluster.defrag({ force: true, acceptDowntime: true })).rejects.toMatchObject({
      code: "E_DEFRAGMENT",
      message: expect.stringMatching(/answers in place of \w+, so nothing was sent/),
      next: expect.stringContaining(`\`quorate status --endpoints ${balancer.url}\``),
    });
    expect(defragmentations(forwarded)).toEqual([0, 0, 0]);
  });

  test("a plan is not applied to the member or the cluster that the endpoint leads to later", async () => {
    for (const later of [urlsOf(forwarded).slice(1, 2), urlsOf(alone)]) {
      const balancer = await balancerOf(urlsOf(forwarded).slice(0, 1));
      const confirm = (): boolean => (balancer.targets = later).length > 0;
      const run = (await at([balancer.url])).defrag({ force: true, acceptDowntime: true, planAgain: false, confirm });
      await expect(run).rejects.toMatchObject({ code: "E_CHANGED" });
      expect(balancer.passed).not.toContain("Defragment");
    }
  });

  test("with accepted downtime only the member that was seen is defragmented, and the run is done in part", async () => {
    const result = await (await at(urlsOf(forwarded).slice(2))).defrag({ force: true, acceptDowntime: true });
    expect([result.outcome, ...result.problems.map(({ member }) => member)]).toEqual(["degraded", "m1", "m2"]);
    expect(defragmentations(forwarded)).toEqual([0, 0, 1]);
  });

  test("space is recovered once every member is seen", async () => {
    await fill(forwarded);
    await expect((await at(urlsOf(forwarded).slice(0, 2))).recoverSpace()).rejects.toMatchObject({
      code: "E_DEFRAGMENT",
      message: expect.stringContaining("m3 was not seen"),
    });
    const result = await (await at(urlsOf(forwarded))).recoverSpace();
    expect(result).toMatchObject({ outcome: "done", nearlyFull: [] });
    expect(result.plan.after.members["m1"]?.belowQuota).not.toBe("unknown");
    expect((await forwarded.etcdctl("alarm", "list")).stdout).toBe("");
    expect((await forwarded.etcdctl("put", "again", "1")).stdout).toBe("OK\n");
    expect(defragmentations(alone)).toEqual([0]);
  });

  test("endpoints of two clusters are refused", async () => {
    await expect((await at([...urlsOf(forwarded), ...urlsOf(alone)])).compact()).rejects.toMatchObject({
      code: "E_USAGE",
      message: expect.stringContaining("different clusters"),
    });
  });
});

describe("the lock", () => {
  const pausing = { force: true, acceptDowntime: true };
  const leaseId = lockLeaseId.toString(16);

  /** Starts the command line, and kills it at its defragmentation once `meanwhile` is done. */
  async function killedRun(verb: readonly string[], meanwhile: () => Promise<void>): Promise<void> {
    const balancer = await balancerOf(urlsOf(alone));
    const { reached } = stall(balancer);
    const argv = [main, ...verb, "--yes", "--endpoints", balancer.url];
    const child = spawn(process.execPath, argv, { env: envOf("here"), cwd: alone.folder, stdio: "ignore" });
    const ended = once(child, "exit");
    try {
      expect(await Promise.race([reached, ended])).toBeUndefined();
      await meanwhile();
    } finally {
      child.kill("SIGKILL");
      await ended;
    }
  }

  test("excludes runs on this machine and on others, and ends after kill -9", async () => {
    const here = await at(urlsOf(alone));
    const elsewhere = await at(urlsOf(alone), "elsewhere");
    await killedRun(["defrag", "--force", "--accept-downtime"], async () => {
      await expect(here.defrag(pausing)).rejects.toMatchObject({
        code: "E_LOCKED",
        message: expect.stringMatching(/\(pid \d+\) has held the lock since .*: quorate defrag --force/),
      });
      await expect(elsewhere.defrag(pausing)).rejects.toMatchObject({
        code: "E_LOCKED",
        message: `another run holds the lease ${leaseId} in etcd`,
      });
    });
    expect((await here.defrag(pausing)).outcome).toBe("done");
    expect(defragmentations(alone)).toEqual([1]);
  });

  test("is taken by one of the runs that start together", async () => {
    const balancer = await balancerOf(urlsOf(alone));
    const { resume } = stall(balancer);
    const cluster = await at([balancer.url]);
    const outcomes: string[] = [];
    const runs = [1, 2, 3].map(async () => {
      const outcome = await cluster.defrag(pausing).then(
        (result) => result.outcome,
        (error: { code: string }) => error.code,
      );
      if (outcomes.push(outcome) === 2) resume();
    });
    await Promise.all(runs);
    expect(outcomes).toEqual(["E_LOCKED", "E_LOCKED", "done"]);
  });

  test("holds on this machine under NOSPACE, and a run after kill -9 recovers the space", async () => {
    await fill(alone);
    expect((await alone.etcdctl("lease", "grant", "5")).stderr).toMatch(/database space exceeded/);
    await killedRun(["recover-space"], async () => {
      await expect((await at(urlsOf(alone))).recoverSpace()).rejects.toMatchObject({ code: "E_LOCKED" });
    });
    const withoutMetrics = await balancerOf(urlsOf(alone));
    const argv = [main, "recover-space", "--yes", "--endpoints", withoutMetrics.url];
    const child = spawn(process.execPath, argv, { env: envOf("here"), cwd: alone.folder });
    let printed = "";
    for (const stream of [child.stdout, child.stderr]) stream.on("data", (chunk) => (printed += String(chunk)));
    expect((await once(child, "close"))[0], printed).toBe(0);
    expect(printed).toMatch(/the quota of m1 is unknown[^]*a full etcd grants no lease[^]*is writable again/);
    expect(printed.split("\n").filter((line) => line.length > 80)).toEqual([]);
    expect((await alone.etcdctl("put", "again", "1")).stdout).toBe("OK\n");
  });
});

test("`import keys` writes a file, and its advice without --yes needs no cluster file", async () => {
  const quorate = (...args: string[]): { status: number | null; stdout: string; stderr: string } =>
    spawnSync(process.execPath, [main, ...args], {
      env: { ...envOf("here"), ETCDCTL_ENDPOINTS: urlsOf(alone).join() },
      cwd: alone.folder,
      encoding: "utf8",
    });
  await alone.etcdctl("put", "/file/key", "value");
  writeFileSync(join(alone.folder, "keys.jsonl"), quorate("export", "keys", "--prefix", "/file").stdout);
  await alone.etcdctl("del", "/file/key");
  expect(quorate("import", "keys", "keys.jsonl").stderr).toMatch(/check `quorate import keys keys.jsonl --dry-run`/);
  const { status, stderr } = quorate("import", "keys", "keys.jsonl", "--yes");
  expect(status, stderr).toBe(0);
  expect((await alone.etcdctl("get", "/file/key")).stdout).toBe("/file/key\nvalue\n");
});

test("chosen keys of a snapshot file are restored into the running cluster", async () => {
  const snapshot = join(alone.folder, "saved.db");
  await alone.etcdctl("put", "/lost/key", "value");
  await alone.etcdctl("snapshot", "save", snapshot);
  await alone.etcdctl("del", "/lost/key");
  expect((await (await at(urlsOf(alone))).restoreKeys({ snapshot, prefix: "/lost" })).outcome).toBe("done");
  expect((await alone.etcdctl("get", "/lost/key")).stdout).toBe("/lost/key\nvalue\n");
});

test("a password is enough, and a wrong one is named as such", async () => {
  await alone.etcdctl("user", "add", "root:right");
  await alone.etcdctl("user", "grant-role", "root", "root");
  await alone.etcdctl("auth", "enable");
  const withPassword = (password: string): Promise<Cluster> =>
    connect({ endpoints: urlsOf(alone), env: envOf("here"), user: { name: "root", password: new Secret(password) } });
  await expect((await withPassword("wrong")).compact({ keep: 0n })).rejects.toMatchObject({ code: "E_AUTH_REFUSED" });
  expect((await (await withPassword("right")).compact({ keep: 0n })).report?.outcome).toBe("done");
});
