/** `doctor --fix` on real members, judged by etcdctl. */
import { once } from "node:events";
import { existsSync, readFileSync, renameSync, rmSync, statSync, writeFileSync } from "node:fs";
import { createServer } from "node:net";
import { join } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import { expect } from "vitest";
import { quorate } from "../cli/memory-terminal.ts";
import type { Cluster } from "../harness/cluster.ts";
import { processes } from "../harness/drivers/processes.ts";
import { insist, makeLeader } from "../harness/etcdctl.ts";
import { testOn } from "../harness/fixture.ts";
import type { Driver } from "../harness/place.ts";
import { said, type Ended } from "../support/ended.ts";
import { until } from "../support/until.ts";
import { harm } from "../harness/harms.ts";

const test = testOn(() => processes());

const quickly = ["--sample", "0.5"];
const fixing = ["doctor", "--fix", ...quickly];
const named = ["--yes", "--name", "trial"];

const listIn = (place: Driver) => insist(place, "etcd-0", ["member", "list"]);

test("offers the repair of a damaged member, changes nothing without consent, and then saves a copy and rebuilds it", async ({
  cluster,
  place,
}) => {
  await harm(place, "database overwritten", ["etcd-1"]);
  const list = await listIn(place);
  expect(said(await cluster.run("doctor", ...quickly))).toContain("`quorate rebuild etcd-1`");
  const watched = await quorate(["doctor", ...quickly], { cwd: place.local.folder, env: place.local.env, typed: [] });
  const [meanwhile, answer] = watched.out.split("\u001b[0J");
  expect(meanwhile).toMatch(/cause +.*etcd-1[^`]*plans the repair/);
  expect(answer).toContain("`quorate rebuild etcd-1`");
  const planned = await cluster.run(...fixing, "--dry-run", "--json");
  expect([planned.code, planned.stdout]).toEqual([3, expect.stringContaining('"type":"repair-plan"')]);
  expect(said(await cluster.run(...fixing))).toContain("E_NOT_CONFIRMED");
  expect(await listIn(place)).toBe(list);

  const fixed = await cluster.run(...fixing, "--yes", "--json");
  await cluster.expectRepaired(fixed);
  const path = /"type":"copy-saved".*"path":"([^"]+)"/.exec(fixed.stdout)?.[1] ?? "";
  expect(statSync(path).size).toBeGreaterThan(16 * 1024);
});

test("starts one member that is stopped, and rebuilds another that is emptied", async ({ cluster, place }) => {
  // A leader still seems to serve for a moment, so the first repair can be the rebuild.
  await makeLeader(place, "etcd-1");
  await place.local.kill("etcd-0", "etcd-2");
  await harm(place, "data removed", ["etcd-2"]);
  const fixed = await cluster.run(...fixing, "--yes");
  await cluster.expectRepaired(fixed);
  expect(said(fixed)).toContain("The repair is done. quorate examines the cluster again.");
});

test("only starts a member whose damaged database was put right after a failed start", async ({ cluster, place }) => {
  await place.local.kill("etcd-1");
  const list = await listIn(place);
  const database = join(place.dataOf("etcd-1"), "member", "snap", "db");
  writeFileSync(`${database}.sound`, readFileSync(database));
  writeFileSync(database, Buffer.alloc(statSync(database).size, 1));
  await cluster.run("up", "--yes");
  expect(said(await cluster.run("doctor", ...quickly))).toContain("log of etcd-1: ");
  // A change within a second of the last line may be etcd's own.
  await pause(1_000);
  renameSync(`${database}.sound`, database);
  await cluster.expectRepaired(await cluster.run(...fixing, "--yes"));
  expect(await listIn(place)).toBe(list);
});

/** Runs `doctor --fix`, while another process takes the peer port of etcd-1, which must be down. */
async function fixWhileTaken(cluster: Cluster, isDue = () => true): Promise<Ended> {
  const peerPort = /etcd-1, \w+:\/\/[\d.]+:(\d+)/.exec(await listIn(cluster.place))?.[1];
  const running = cluster.run(...fixing, "--yes");
  await until(isDue);
  const squatter = createServer((socket) => socket.destroy()).listen(Number(peerPort), "127.0.0.1");
  await once(squatter, "listening");
  const blocked = await running;
  await once(squatter.close(), "close");
  return blocked;
}

test("names the process that has the port of a stopped member, and starts the member once that is free", async ({
  cluster,
  place,
}) => {
  await place.local.kill("etcd-1");
  const blocked = await fixWhileTaken(cluster);
  expect(blocked.code, said(blocked)).toBe(3);
  expect(said(blocked)).toContain(`host of etcd-1: process ${process.pid} (`);
  expect(said(blocked)).not.toContain("The repair is done");
  await cluster.expectRepaired(await cluster.run(...fixing, "--yes"));
});

test("finishes a rebuild that has met a taken port, once that is free", async ({ cluster, place }) => {
  await harm(place, "database overwritten", ["etcd-1"]);
  // The copy is saved after the examination, and before the first step.
  const copies = join(place.local.folder, ".quorate", "trial", "snapshots");
  rmSync(copies, { recursive: true, force: true });
  expect(said(await fixWhileTaken(cluster, () => existsSync(copies)))).toContain("This needs a person");
  await cluster.expectRepaired(await cluster.run(...fixing, "--yes"));
});

test("continues a rebuild that was killed after the old data was set aside", async ({ cluster, place }) => {
  await harm(place, "database overwritten", ["etcd-1"]);
  expect((await place.local.killedAt(6, ...fixing, "--yes")).code).toBe(255);
  await cluster.expectRepaired(await cluster.run(...fixing, "--yes"));
});

test("recovers a lost quorum only with the cluster's name, also after a kill", async ({ cluster, place }) => {
  await harm(place, "data removed", ["etcd-1", "etcd-2"]);
  expect(said(await cluster.run(...fixing, "--yes"))).toContain("give --yes --name trial");
  expect((await place.local.killedAt(14, ...fixing, ...named)).code).toBe(255);
  await cluster.expectRepaired(await cluster.run(...fixing, ...named));
});

test("advises no restore while there is no backup, and names that obstacle", async ({ cluster, place }) => {
  const names = ["etcd-0", "etcd-1", "etcd-2"];
  await place.local.kill(...names);
  for (const name of names) renameSync(join(place.dataOf(name), "member"), join(place.local.folder, name));
  const examined = await cluster.run("doctor", ...quickly, "--json");
  for (const name of names) renameSync(join(place.local.folder, name), join(place.dataOf(name), "member"));
  await cluster.expectRepaired(await cluster.run(...fixing, "--yes"));
  expect(JSON.parse(examined.stdout), said(examined)).toMatchObject({
    diagnosis: { findings: [{ id: "data-missing", commands: [], next: expect.stringContaining("--snapshot FILE") }] },
    repair: { kind: "none", obstacle: { repair: "restore", code: "E_BACKUP_ABSENT" } },
  });
});

test("restores the backup when no member has data, and only with the cluster's name", async ({ cluster, place }) => {
  await cluster.must("backup");
  await harm(place, "data removed", ["etcd-0", "etcd-1", "etcd-2"]);
  expect(said(await cluster.run(...fixing, "--yes"))).toContain("give --yes --name trial");
  await cluster.expectRepaired(await cluster.run(...fixing, ...named));
});
