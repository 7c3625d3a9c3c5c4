/**
 * `quorate serve` heals real members on this machine. The tests build on each other. `QUORATE_HEAL_FAILURES` is the
 * number of failures in a row.
 */
import { spawn } from "node:child_process";
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { afterAll, beforeAll, beforeEach, expect, test } from "vitest";
import type { ClusterState, Prepared, Update } from "../../src/serve/web/protocol.ts";
import { freePorts } from "../support/free-ports.ts";
import { until } from "../support/until.ts";
import { harm } from "../harness/harms.ts";
import { ask, tokenIn } from "../web/served.ts";
import { quickPaces, Serving } from "./serving.ts";
import { LocalCluster } from "../harness/local/cluster.ts";
import { childrenOf, startOf } from "../support/processes.ts";

const cluster = new LocalCluster("3.5.30");
const [port] = await freePorts(1);
const api = `http://127.0.0.1:${port}/api`;
const names = ["etcd-0", "etcd-1", "etcd-2"];
let serving: Serving;

const serve = (): Serving =>
  new Serving(spawn(process.execPath, [cluster.main, "serve"], { cwd: cluster.folder, env: cluster.env }));
const post = (path: string, body: object, user = "operator") =>
  ask(`${api}/clusters/trial/${path}`, { token: tokenIn(cluster.folder, user), body });

async function state(): Promise<ClusterState> {
  const { text } = await ask(`${api}/events/trial`, { token: tokenIn(cluster.folder, "viewer") });
  return (JSON.parse(text) as Update).cluster!;
}

const incidentEnded = () =>
  expect.poll(async () => (await state()).incidents?.[0]?.ended, { timeout: 120_000, interval: 500 }).toBeDefined();

async function fail(member: string, how: "lost" | "damaged", signal = "SIGKILL"): Promise<void> {
  const data = cluster.dataOf(member);
  const pid = Number.parseInt(readFileSync(join(dirname(data), "state", "etcd.pid"), "utf8"));
  process.kill(pid, signal);
  await until(() => startOf(pid) === undefined);
  await harm(cluster, how === "lost" ? "directory removed" : "database overwritten", [member]);
}

/** By etcdctl: three voters, each with the key. */
async function expectWhole(): Promise<void> {
  const lines = (await cluster.etcdctl("member", "list")).trim().split("\n");
  expect(
    lines
      .map((line) => line.split(", "))
      .map((row) => `${row[1]} ${row[2]} ${row[5]}`)
      .sort(),
  ).toEqual(names.map((name) => `started ${name} false`));
  const statuses = JSON.parse(await cluster.etcdctl("endpoint", "hashkv", "-w", "json")) as {
    HashKV: { hash: number };
  }[];
  expect([statuses.length, new Set(statuses.map(({ HashKV }) => HashKV.hash)).size]).toEqual([3, 1]);
  expect(await cluster.etcdctl("get", "kept", "--print-value-only")).toBe("value\n");
}

beforeAll(async () => {
  await cluster.start({ "quota-backend-bytes": String(32 << 20) });
  await cluster.etcdctl("put", "kept", "value");
  const heal = "heal: { mode: on, grace: 3s, pause: 0s, probation: 0s, per-day: 100 }\n";
  writeFileSync(join(cluster.folder, "cluster.yaml"), heal, { flag: "a" });
  writeFileSync(join(cluster.folder, "serve.yaml"), `listen: ${port}\n${quickPaces}`);
  serving = serve();
  await serving.logged("active:");
  await serving.logged("self-healing is on");
});
beforeEach(({ onTestFailed }) => onTestFailed(() => console.log(serving.log)));
afterAll(async () => {
  await serving.end();
  await cluster.leave();
});

test("a member that loses its data returns by itself, after a backup; the page and the journal tell why", async () => {
  await fail("etcd-1", "lost", "SIGTERM");
  await serving.logged("healing is done: rebuild etcd-1");
  await incidentEnded();
  await expectWhole();
  const { incidents: [incident] = [], backups } = await state();
  expect(incident).toMatchObject({ member: "etcd-1", cause: { id: "data-missing" } });
  const entries = incident!.entries.map(({ kind, reason }) => `${kind} ${reason.id}`);
  expect(entries).toEqual(expect.arrayContaining(["waiting backup", "acting rebuild", "done rebuild"]));
  expect(backups?.latestProven?.provenAt).toBeLessThan(incident!.entries.at(-2)!.at);
  const { runs } = await cluster.json<{ runs: { command: string }[] }>("log");
  expect(runs.map(({ command }) => command)).toContain(
    "quorate doctor --fix (serve: healing: rebuild etcd-1: the data of etcd-1 is missing)",
  );
});

test("after kill -9 between the removal and the promotion, the next one goes on", async () => {
  const before = serving.count("healing acts");
  await fail("etcd-2", "damaged");
  await serving.logged("healing acts", before + 1);
  const runs = join(cluster.folder, ".quorate/trial/runs");
  const run = /run (\S+) started: quorate doctor --fix .*etcd-2/;
  await until(() => run.test(serving.log) && readdirSync(runs).includes(`${run.exec(serving.log)![1]}.jsonl`));
  await until(() => readFileSync(join(runs, `${run.exec(serving.log)![1]}.jsonl`), "utf8").includes('"stage-done"'));
  await serving.end("SIGKILL");
  serving = serve();
  await serving.logged("healing acts: rebuild etcd-2: its last run was cut short");
  await serving.logged("healing is done: rebuild etcd-2");
  await incidentEnded();
  await expectWhole();
});

test("during a pause from the command line, an operator repairs on the page, and resumes there", async () => {
  expect(await cluster.json("serve", "--pause", "--for", "2h")).toMatchObject({ paused: true });
  await fail("etcd-0", "lost");
  await serving.logged("healing waits: healing was paused by");
  const { digest, cause, loses } = JSON.parse((await post("fix/plan", {})).text) as Prepared;
  expect([cause?.id, loses]).toEqual(["data-missing", undefined]);
  expect((await post("fix", { digest: "other", name: "trial" })).text).toContain("E_CHANGED");
  expect((await post("fix", { digest, name: "trial" })).status).toBe(202);
  await serving.logged("ended: done");
  await incidentEnded();
  await expectWhole();
  expect((await post("healing/resume", {}, "viewer")).status).toBe(403);
  expect((await post("healing/pause", { duration: "soon" })).status).toBe(400);
  expect((await state()).healing?.paused).toBeDefined();
  expect(JSON.parse((await post("healing/resume", {})).text)).not.toHaveProperty("paused");
  expect((await ask(`${api}/audit`, { token: tokenIn(cluster.folder, "operator") })).text).toContain("healing/resume");
});

test("history that nears the quota is compacted and defragmented before NOSPACE", async () => {
  const fullest = async () => Math.max(...(await state()).members.map(({ dbBytes = 0 }) => dbBytes));
  await cluster.withClient(async ({ kv, maintenance }) => {
    while ((await maintenance.status()).dbSize < 27n << 20n) await kv.put("again", Buffer.alloc(128 << 10, "x"));
  });
  await serving.logged("healing is done: make room in the database");
  await incidentEnded();
  expect(await fullest()).toBeLessThan(16 << 20);
  expect(await cluster.etcdctl("alarm", "list")).toBe("");
});

const failures = Number(process.env["QUORATE_HEAL_FAILURES"] ?? 3);

test(
  `after ${failures} failures in a row there are three voters, and little has grown`,
  { timeout: 120_000 * failures },
  async () => {
    const { pid } = serving.child;
    const costs = () => ({
      megabytes: Number(/VmRSS:\s*(\d+)/.exec(readFileSync(`/proc/${pid}/status`, "utf8"))?.[1]) / 1024,
      children: childrenOf(pid!).length,
      files: readdirSync(`/proc/${pid}/fd`).length,
      setAside: names
        .flatMap((name) => readdirSync(dirname(cluster.dataOf(name))))
        .filter((one) => one.includes(".aside-")).length,
    });
    const before = costs();
    for (let index = 0; index < failures; index += 1) {
      const done = serving.count("healing is done: rebuild");
      await fail(names[index % 3]!, index % 2 === 0 ? "lost" : "damaged");
      await serving.logged("healing is done: rebuild", done + 1);
      await incidentEnded();
    }
    await expectWhole();
    console.log({ before, after: costs() });
    // An examination may still have its connections.
    await expect.poll(() => costs().children - before.children, { timeout: 60_000 }).toBeLessThanOrEqual(0);
    await expect.poll(() => costs().files - before.files, { timeout: 60_000 }).toBeLessThanOrEqual(10);
    expect(costs().megabytes - before.megabytes).toBeLessThan(100);
    expect(costs().setAside - before.setAside).toBe(Math.floor(failures / 2));
  },
);
