/** What the check and quorate's own upgrade say about passwords, missing patches and a member with other data. */
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { execute } from "../lab/execute.ts";
import { project } from "../lab/folders.ts";
import { etcdFolder } from "../support/etcd-binaries.ts";
import { freePorts } from "../support/free-ports.ts";
import { alterValue, HandCluster } from "./by-hand.ts";
import { check, quorate } from "./operator.ts";

async function withPassword(version: string) {
  const cluster = await HandCluster.start({ version, flags: { "bcrypt-cost": "4" } });
  for (const user of ["root", "app"]) await cluster.insist("user", "add", `${user}:secret`);
  await cluster.insist("auth", "enable");
  return cluster;
}

test("a patch that asks more of clients is warned of, and real etcd then refuses them", async () => {
  const cluster = await withPassword("3.5.16");
  const target = ["--here", String(cluster.first.pid), "--user=root:secret", "--to=3.5.35"];
  const { verdict, warnings, stdout } = await check(cluster, "3.5.35", ...target);
  expect([verdict, warnings.map(({ id }) => id)], stdout).toEqual(["ready", ["stricter-auth"]]);

  async function areServed(revision: string) {
    await cluster.insist("--user=root:secret", "put", "a", "1");
    const answers = [
      await cluster.etcdctl("member", "list"),
      await cluster.etcdctl("--user=app:secret", "compact", revision),
    ];
    return answers.map(({ code }) => code === 0);
  }
  expect(await areServed("2")).toEqual([true, true]);
  cluster.first.version = "3.5.35";
  await cluster.restart();
  expect(await areServed("3")).toEqual([false, false]);
});

test("the advice to name a user keeps the member that a search has found", async () => {
  const cluster = await withPassword("3.5.35");
  const { stdout, stderr } = await quorate(cluster, "3.6.16", "--json");
  const advised = /--here \S+ --user(?= NAME)/.exec(stdout)?.[0].split(" ") ?? [];
  expect(advised, `${stdout}${stderr}`).toHaveLength(3);
  expect((await check(cluster, "3.6.16", ...advised, "root:secret")).verdict).toBe("ready");
});

test("with a cluster file, the check says that no source has the patch, and upgrade refuses differing data", async () => {
  const { folder } = await HandCluster.start({ version: "3.5.30", size: 0 });
  const ports = await freePorts(6);
  const members = ["m1", "m2", "m3"].map((name, index) => ({
    name,
    address: "127.0.0.1",
    client: { port: ports[index] },
    peer: { port: ports[index + 3] },
  }));
  const file = join(folder, "cluster.yaml");
  function offer(version: string) {
    const release = { sources: ["given"], from: etcdFolder(version) };
    writeFileSync(file, JSON.stringify({ name: "own", hosts: "local", etcd: { version: "3.5.30" }, members, release }));
  }
  const main = [process.execPath, join(project, "dist/cli/main.js")];
  const run = (...args: string[]) => execute([...main, ...args], { cwd: folder });
  offer("3.5.30");
  expect((await run("up", "--yes")).code).toBe(0);
  onTestFinished(async () => void (await run("stop", "--yes")));

  const { obstacles, unseen } = JSON.parse((await run("upgrade", "--check", "--json")).stdout);
  expect(obstacles).toMatchObject([
    { id: "gate-3.6", commands: [], next: expect.stringContaining("no source has etcd 3.5.32") },
  ]);
  expect(unseen).toMatchObject([{ what: "whether etcd 3.6 starts: no source has a usable etcd 3.6" }]);

  offer("3.5.35");
  expect((await run("upgrade", "--to", "3.5.35")).stderr).toContain("--yes");
  const variables = (await run("export", "etcdctl")).stdout;
  await execute(["sh", "-c", `${variables}\n${etcdFolder("3.5.30")}/etcdctl put key as-written`], { cwd: folder });
  const database = readdirSync(folder, { recursive: true, encoding: "utf8" }).find((path) => path.endsWith("snap/db"));
  await alterValue(join(folder, database ?? ""));
  const before = readFileSync(file, "utf8");
  const { code, stdout, stderr } = await run("upgrade", "--to", "3.5.35", "--yes");
  expect([code, `${stdout}${stderr}`, readFileSync(file, "utf8")]).toEqual([
    1,
    expect.stringContaining("E_RESTART_UNSAFE"),
    before,
  ]);
});
