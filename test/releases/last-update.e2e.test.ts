/**
 * The last release creates a cluster, and today's build takes over while it runs. The tests build on each other.
 * @module-tag promise/stored-data
 */
import { execFile } from "node:child_process";
import { mkdirSync, readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, expect, it } from "vitest";
import type { History } from "../../src/jobs/drill/history.ts";
import { judge } from "../../src/jobs/drill/oracle/judge.ts";
import { said, type Ended } from "../support/ended.ts";
import { etcdFolder } from "../support/etcd-binaries.ts";
import { freePorts } from "../support/free-ports.ts";
import { quickMain } from "./bundle-release.ts";
import { lostKeys } from "./json-keys.ts";
import { buildLastRelease, checkout, importBuilt, releases } from "./releases.ts";
import { LocalCluster } from "../harness/local/cluster.ts";

const { folder } = releases.at(-1)!;
const cluster = new LocalCluster("3.5.30");
const at = (path: string): string => join(cluster.folder, path);
const read = (path: string): string => readFileSync(at(path), "utf8");
const pids = (): string[] => [0, 1, 2].map((index) => read(`.quorate/trial/members/etcd-${index}/state/etcd.pid`));

function node(...argv: readonly string[]): Promise<Ended> {
  return new Promise((resolve) => {
    const child = execFile(process.execPath, argv, { cwd: cluster.folder, env: cluster.env }, (error, stdout, stderr) =>
      resolve({ code: error === null ? 0 : (child.exitCode ?? 255), stdout, stderr }),
    );
    child.stdin?.end();
  });
}

async function released(...args: readonly string[]): Promise<string> {
  const ended = await node(quickMain(folder), ...args);
  expect(ended.code, said(ended)).toBe(0);
  return ended.stdout;
}

beforeAll(async () => {
  await buildLastRelease();
  // Today's build then finds the binaries as the release has cached them.
  cluster.env.QUORATE_CACHE = at("cache");
  const ports = await freePorts(6);
  const members = [0, 1, 2].map((one) => [
    `etcd-${one}`,
    { client: { port: ports[one] }, peer: { port: ports[one + 3] } },
  ]);
  const file = {
    ...{ name: "trial", hosts: "local", members: Object.fromEntries(members), etcd: { version: cluster.version } },
    release: { sources: ["cache", "given"], from: etcdFolder(cluster.version) },
    tls: { revocation: true },
    auth: {
      enabled: false,
      roles: { reader: ["read /app/*"] },
      users: { app: { roles: ["reader"], password: { file: "password" } } },
    },
  };
  writeFileSync(at("password"), "correct horse battery\n", { mode: 0o600 });
  writeFileSync(at("cluster.yaml"), JSON.stringify(file));
  await released("up", "--yes");
  await released("certs", "issue", "leaked");
});
afterAll(() => cluster.leave());

it("its three members are reported with the same JSON keys", async () => {
  for (const verb of ["health", "hash-check", "status"])
    expect(lostKeys(await released(verb, "--json"), (await cluster.must(verb, "--json")).stdout), verb).toEqual([]);
});

it("they need at most new unit files, and none restarts", async () => {
  const before = pids();
  const plan = await cluster.json<{ stages: { steps: { kind: string }[] }[]; problems: unknown[] }>("plan");
  expect(plan.stages.flatMap(({ steps }) => steps).filter(({ kind }) => kind !== "install-unit")).toEqual([]);
  expect(plan.problems).toEqual([]);
  await cluster.must("up", "--yes");
  expect(pids()).toEqual(before);
});

it("the release sees today's revocation in the shared records", async () => {
  await cluster.must("certs", "revoke", "leaked", "--reason", "superseded", "--yes");
  expect(await released("log", "--hosts")).toMatch(/revoked\s+leaked/);
});

it("the release reads today's extra backup", async () => {
  const file = JSON.parse(read("cluster.yaml")) as object;
  writeFileSync(at("scheduled.yaml"), JSON.stringify({ ...file, backup: { every: "1d", verify: false } }));
  await released("backup", "--if-due", "--file", "scheduled.yaml");
  await cluster.etcdctl("put", "/a", "later");
  await cluster.must("backup", "--file", "scheduled.yaml");
  expect(await released("keys", "get", "/a", "--from", "latest")).toBe("later");
});

it("the release judges the history of today's drill alike", async () => {
  // On a busy machine a drill may be inconclusive, which gives a history too.
  await cluster.quorate("drill", "transfer-leadership", "--yes", "--name", "trial", "--history", "history.json");
  const history = JSON.parse(read("history.json")) as History;
  const oracle = await importBuilt<{ judge: typeof judge }>(folder, "jobs/drill/oracle/judge.js");
  expect(judge(history)).toMatchObject(oracle.judge(history));
});

it("the example of its README runs with today's library, up to its restore", async () => {
  const before = pids();
  const readme = readFileSync(join(folder, "README.md"), "utf8");
  const [, example] = /^```\w*\n(import [^\n]* from "quorate";[^`]*)```/m.exec(readme)!;
  mkdirSync(at("node_modules"));
  symlinkSync(checkout, at("node_modules/quorate"));
  writeFileSync(at("program.mjs"), example!);
  const ended = await node("program.mjs");
  expect(ended.code, said(ended)).toBe(0);
  expect(ended.stdout).toMatch(/^planned\n.*^result\n$/ms);
  expect(pids().filter((pid) => before.includes(pid))).toEqual([]);
  await cluster.must("plan");
});
