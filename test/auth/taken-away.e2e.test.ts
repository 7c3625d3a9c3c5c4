/** Access that the operator takes away is gone, and stays gone. etcdctl judges. */
import { execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { appendFileSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, expect, onTestFinished, test } from "vitest";
import { said } from "../support/ended.ts";
import { etcdFolder } from "../support/etcd-binaries.ts";
import { LocalCluster } from "../harness/local/cluster.ts";

const version = "3.5.30";
const members = ["etcd-0", "etcd-1", "etcd-2"];
const cluster = new LocalCluster(version);
const etcdctl = join(etcdFolder(version), "etcdctl");
const at = (...path: string[]): string => join(cluster.folder, ...path);
const fileText = (): string => readFileSync(at("cluster.yaml"), "utf8");
let endpoint = "";

const flagsOf = (name: string): string[] => [
  `--endpoints=${endpoint}`,
  `--cacert=${at(name, "ca.pem")}`,
  `--cert=${at(name, `${name}.pem`)}`,
  `--key=${at(name, `${name}-key.pem`)}`,
];

const readBy = (name: string): Promise<string> =>
  new Promise((resolve) => {
    execFile(etcdctl, [...flagsOf(name), "get", "/app/a"], (_, stdout, stderr) => resolve(stdout + stderr));
  });

const issue = (name: string, ...rights: string[]) => cluster.quorate("certs", "issue", name, ...rights, "--out", name);

function dropLinesOf(name: string): void {
  const kept = fileText()
    .split("\n")
    .filter((line) => !line.trimStart().startsWith(`${name}:`));
  writeFileSync(at("cluster.yaml"), kept.join("\n"));
}

const loseAll = (): Promise<void> =>
  cluster.whileDown(members, () => {
    for (const member of members) rmSync(cluster.dataOf(member), { recursive: true });
  });

beforeAll(async () => {
  await cluster.start();
  await cluster.etcdctl("put", "/app/a", "hidden");
  endpoint = (await cluster.json<{ members: { url: string }[] }>("health")).members[0]!.url;
  expect((await issue("stays", "--grant", "read /app/*")).code).toBe(0);
}, 300_000);
afterAll(() => cluster.leave());

test("`undo` removes the user of `certs issue`, and keeps the backup settings", async () => {
  await issue("oops", "--role", "root");
  expect(await readBy("oops")).toContain("hidden");
  appendFileSync(at("cluster.yaml"), "backup: { to: [vault] }\n");
  expect((await cluster.must("undo", "--yes")).stdout).toMatch(/Undoes:\n.*certs issue oops/);
  expect(await readBy("oops")).toContain("permission denied");
  expect(await readBy("stays")).toContain("hidden");
  expect(fileText()).toMatch(/backup: \{ to: \[ ?vault ?\] \}/);
}, 120_000);

test("`undo` drops no edit that was never applied", async () => {
  const before = fileText();
  appendFileSync(at("cluster.yaml"), "service: { environment: { GOGC: 50 } }\n");
  expect(said(await cluster.quorate("undo", "--yes"))).toMatch(/E_NO_WAY_BACK[^]*edits of service/);
  expect(fileText()).toContain("GOGC");
  writeFileSync(at("cluster.yaml"), before);
}, 120_000);

test("no certificate or export gets more rights than were asked for", async () => {
  expect(said(await issue("stays", "--grant", "read /web/*"))).toContain("--role stays");
  expect(said(await issue("ro", "--common-name", "root", "--grant", "read /web/*"))).toContain("--role root");
  expect(said(await cluster.quorate("export", "flannel", "--etcd-user", "root"))).toContain("E_FULL_ACCESS");
  await cluster.must("certs", "issue", "stays", "--grant", "read /app/*", "--out", "again");
  await cluster.must("certs", "issue", "wide", "--common-name", "root", "--role", "root", "--grant", "read /web/*");
  expect(await cluster.json("plan")).toMatchObject({ stages: [] });
}, 120_000);

test("a user goes with its lines in the file, and no restore brings it back", async () => {
  await issue("gone", "--grant", "readwrite /app/*");
  await cluster.etcdctl("user", "add", "by-hand", "--no-password");
  await cluster.must("backup");
  dropLinesOf("gone");
  await cluster.must("up", "--yes");
  expect(await readBy("gone")).toContain("permission denied");
  await loseAll();
  await cluster.must("restore", "--yes");
  expect(await readBy("gone")).toContain("permission denied");
  expect(await cluster.etcdctl("user", "list")).toBe("by-hand\nroot\nstays\n");
  expect(await cluster.etcdctl("role", "list")).not.toContain("gone");
}, 300_000);

test("a mistake that a restore has undone does not return after a loss", async () => {
  await cluster.must("backup");
  const { header } = JSON.parse(await cluster.etcdctl("put", "/app/b", "2", "-w", "json")) as {
    header: { revision: number };
  };
  await cluster.etcdctl("del", "--prefix", "/app/");
  await cluster.must("archive", "--once");
  await cluster.must("restore", "--revision", String(header.revision), "--yes");
  await loseAll();
  await cluster.must("restore", "--yes");
  expect(await cluster.etcdctl("get", "--prefix", "/app/", "--print-value-only")).toBe("hidden\n2\n");
}, 300_000);

test("a leaked key loses its open connections and its exported password", async () => {
  await cluster.must("export", "patroni", "--scope", "orders");
  const password = readFileSync(at(".quorate/trial/passwords/patroni-orders"), "utf8").trim();
  await cluster.must("certs", "revoke", "export-patroni", "--reason", "key-compromise", "--yes");
  await expect(cluster.etcdctl(`--user=patroni-orders:${password}`, "get", "/service/orders/a")).rejects.toThrow(
    "authentication failed",
  );

  const watch = spawn(etcdctl, [...flagsOf("stays"), "watch", "--rev=0", "/app/watched"]);
  onTestFinished(() => void watch.kill());
  let seen = "";
  watch.stdout.on("data", (chunk: Buffer) => (seen += String(chunk)));
  while (seen === "") await cluster.etcdctl("put", "/app/watched", "before");
  await cluster.must("certs", "revoke", "stays", "--reason", "key-compromise", "--yes");
  await cluster.etcdctl("put", "/app/watched", "after");
  expect(await readBy("stays")).not.toContain("hidden");
  watch.kill();
  await once(watch, "close");
  expect(seen).not.toContain("after");
}, 300_000);
