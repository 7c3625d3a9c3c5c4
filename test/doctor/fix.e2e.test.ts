/** `doctor --fix` on real members, judged by etcdctl. */
import { once } from "node:events";
import { existsSync, readFileSync, renameSync, rmSync, statSync, writeFileSync } from "node:fs";
import { createServer } from "node:net";
import { join } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import { afterAll, beforeAll, expect, test } from "vitest";
import { quorate } from "../cli/memory-terminal.ts";
import { said, type Ended } from "../cli/quorate.ts";
import { BrokenCluster } from "../recovery/broken-cluster.ts";
import { until } from "../support/until.ts";
import { harm } from "../harness/harms.ts";

const cluster = new BrokenCluster("3.5.30");
let keys: unknown;

beforeAll(async () => {
  await cluster.start();
  await cluster.fill(16, 1);
  keys = await cluster.content();
});
afterAll(() => cluster.leave());

const quickly = ["--sample", "0.5"];
const fixing = ["doctor", "--fix", ...quickly];
const named = ["--yes", "--name", "trial"];

async function expectRepaired(ended: Ended): Promise<void> {
  expect(ended.code, said(ended)).toBe(0);
  expect(await cluster.content()).toEqual(keys);
  const { members } = JSON.parse(await cluster.etcdctl("member", "list", "-w", "json")) as {
    members: { name?: string; isLearner?: boolean }[];
  };
  const voters = members.filter(({ isLearner }) => isLearner !== true).map(({ name }) => name ?? "");
  expect(voters.toSorted()).toEqual(["etcd-0", "etcd-1", "etcd-2"]);
  await cluster.etcdctl("endpoint", "health", "--cluster");
}

test("offers the repair of a damaged member, changes nothing without consent, and then saves a copy and rebuilds it", async () => {
  await harm(cluster, "database overwritten", ["etcd-1"]);
  const list = await cluster.etcdctl("member", "list");
  expect(said(await cluster.quorate("doctor", ...quickly))).toContain("`quorate rebuild etcd-1`");
  const watched = await quorate(["doctor", ...quickly], { cwd: cluster.folder, env: cluster.env, typed: [] });
  const [meanwhile, answer] = watched.out.split("\u001b[0J");
  expect(meanwhile).toMatch(/cause +.*etcd-1[^`]*plans the repair/);
  expect(answer).toContain("`quorate rebuild etcd-1`");
  const planned = await cluster.quorate(...fixing, "--dry-run", "--json");
  expect([planned.code, planned.stdout]).toEqual([3, expect.stringContaining('"type":"repair-plan"')]);
  expect(said(await cluster.quorate(...fixing))).toContain("E_NOT_CONFIRMED");
  expect(await cluster.etcdctl("member", "list")).toBe(list);

  const fixed = await cluster.quorate(...fixing, "--yes", "--json");
  await expectRepaired(fixed);
  const path = /"type":"copy-saved".*"path":"([^"]+)"/.exec(fixed.stdout)?.[1] ?? "";
  expect(statSync(path).size).toBeGreaterThan(16 * 1024);
});

test("starts one member that is stopped, and rebuilds another that is emptied", async () => {
  // A leader still seems to serve for a moment, so the first repair can be the rebuild.
  if ((await cluster.nameOf("leader")) !== "etcd-1") await cluster.makeLeader("etcd-1");
  await cluster.kill("etcd-0", "etcd-2");
  await harm(cluster, "data removed", ["etcd-2"]);
  const fixed = await cluster.quorate(...fixing, "--yes");
  await expectRepaired(fixed);
  expect(said(fixed)).toContain("The repair is done. quorate examines the cluster again.");
});

test("only starts a member whose damaged database was put right after a failed start", async () => {
  await cluster.kill("etcd-1");
  const list = await cluster.etcdctl("member", "list");
  const database = join(cluster.dataOf("etcd-1"), "member", "snap", "db");
  writeFileSync(`${database}.sound`, readFileSync(database));
  writeFileSync(database, Buffer.alloc(statSync(database).size, 1));
  await cluster.quorate("up", "--yes");
  expect(said(await cluster.quorate("doctor", ...quickly))).toContain("log of etcd-1: ");
  // A change within a second of the last line may be etcd's own.
  await pause(1_000);
  renameSync(`${database}.sound`, database);
  await expectRepaired(await cluster.quorate(...fixing, "--yes"));
  expect(await cluster.etcdctl("member", "list")).toBe(list);
});

/** Runs `doctor --fix`, while another process takes the peer port of etcd-1, which must be down. */
async function fixWhileTaken(isDue = () => true): Promise<Ended> {
  const peerPort = /etcd-1, \w+:\/\/[\d.]+:(\d+)/.exec(await cluster.etcdctl("member", "list"))?.[1];
  const running = cluster.quorate(...fixing, "--yes");
  await until(isDue);
  const squatter = createServer((socket) => socket.destroy()).listen(Number(peerPort), "127.0.0.1");
  await once(squatter, "listening");
  const blocked = await running;
  await once(squatter.close(), "close");
  return blocked;
}

test("names the process that has the port of a stopped member, and starts the member once that is free", async () => {
  await cluster.kill("etcd-1");
  const blocked = await fixWhileTaken();
  expect(blocked.code, said(blocked)).toBe(3);
  expect(said(blocked)).toContain(`host of etcd-1: process ${process.pid} (`);
  expect(said(blocked)).not.toContain("The repair is done");
  await expectRepaired(await cluster.quorate(...fixing, "--yes"));
});

test("finishes a rebuild that has met a taken port, once that is free", async () => {
  await harm(cluster, "database overwritten", ["etcd-1"]);
  // The copy is saved after the examination, and before the first step.
  const copies = join(cluster.folder, ".quorate", "trial", "snapshots");
  rmSync(copies, { recursive: true, force: true });
  expect(said(await fixWhileTaken(() => existsSync(copies)))).toContain("This needs a person");
  await expectRepaired(await cluster.quorate(...fixing, "--yes"));
});

test("continues a rebuild that was killed after the old data was set aside", async () => {
  await harm(cluster, "database overwritten", ["etcd-1"]);
  expect((await cluster.killedAt(6, ...fixing, "--yes")).code).toBe(255);
  await expectRepaired(await cluster.quorate(...fixing, "--yes"));
});

test("recovers a lost quorum only with the cluster's name, also after a kill", async () => {
  await harm(cluster, "data removed", ["etcd-1", "etcd-2"]);
  expect(said(await cluster.quorate(...fixing, "--yes"))).toContain("give --yes --name trial");
  expect((await cluster.killedAt(14, ...fixing, ...named)).code).toBe(255);
  await expectRepaired(await cluster.quorate(...fixing, ...named));
});

test("advises no restore while there is no backup, and names that obstacle", async () => {
  const names = ["etcd-0", "etcd-1", "etcd-2"];
  await cluster.kill(...names);
  for (const name of names) renameSync(join(cluster.dataOf(name), "member"), join(cluster.folder, name));
  const examined = await cluster.quorate("doctor", ...quickly, "--json");
  for (const name of names) renameSync(join(cluster.folder, name), join(cluster.dataOf(name), "member"));
  await expectRepaired(await cluster.quorate(...fixing, "--yes"));
  expect(JSON.parse(examined.stdout), said(examined)).toMatchObject({
    diagnosis: { findings: [{ id: "data-missing", commands: [], next: expect.stringContaining("--snapshot FILE") }] },
    repair: { kind: "none", obstacle: { repair: "restore", code: "E_BACKUP_ABSENT" } },
  });
});

test("restores the backup when no member has data, and only with the cluster's name", async () => {
  await cluster.must("backup");
  await harm(cluster, "data removed", ["etcd-0", "etcd-1", "etcd-2"]);
  expect(said(await cluster.quorate(...fixing, "--yes"))).toContain("give --yes --name trial");
  await expectRepaired(await cluster.quorate(...fixing, ...named));
});
