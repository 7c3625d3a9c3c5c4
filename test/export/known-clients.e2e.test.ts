/** Edits that cut an exported client off. etcdctl judges with the exported files. The tests build on each other. */
import { appendFileSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { afterAll, beforeAll, expect, test } from "vitest";
import type { Problem } from "../../src/engine/plan/plan.ts";
import { freePorts } from "../support/free-ports.ts";
import { HandedCluster } from "./handed-cluster.ts";

const cluster = new HandedCluster("3.5.30", { members: ["etcd-0", "etcd-1", "etcd-2"], hasAuth: false });
const { file } = cluster;
const edit = (change: (text: string) => string): void => writeFileSync(file, change(readFileSync(file, "utf8")));

async function changePorts(): Promise<void> {
  const ports = [...(await freePorts(3))];
  edit((text) => text.replaceAll(/client: \{ port: \d+/g, () => `client: { port: ${ports.pop()}`));
}

async function planned(): Promise<Problem[]> {
  const { plan } = await (await cluster.library()).plan();
  return plan.problems.filter(({ client }) => client !== undefined);
}

async function noted(): Promise<Problem[]> {
  const { stdout } = await cluster.must("status", "--json");
  return (JSON.parse(stdout) as { clients: { problems: Problem[] } }).clients.problems;
}

async function follow([problem]: readonly Problem[]): Promise<void> {
  for (const [, ...args] of problem?.commands ?? [])
    await cluster.must(...args, ...(args[0] === "up" ? ["--yes"] : []));
}

const canWrite = async (): Promise<boolean> =>
  (await cluster.asFlannel("put", "/kubernetes/network/a", "1")).code === 0;

beforeAll(async () => {
  await cluster.create("tls: off");
  await cluster.export("flannel");
});
afterAll(() => cluster.leave());

test("a plaintext client is out of date with TLS, and cut off only when the plaintext port closes", async () => {
  edit((text) => text.replace(/^tls: off\n/m, ""));
  expect(await noted()).toEqual([]);
  expect(await planned()).toMatchObject([{ code: "E_CLIENT_OUTDATED" }]);
  await cluster.quorate("up", "--yes");
  expect(await canWrite()).toBe(true);
  expect(await noted()).toMatchObject([{ code: "E_CLIENT_OUTDATED" }]);
  const { stdout } = await cluster.must("up", "--yes", "--close-plaintext", "--json");
  expect(stdout).toMatch(/"clients-affected".*E_CLIENT_CUT_OFF/);
  await follow(await noted());
  expect(await canWrite()).toBe(true);
});

test("a change of all ports names the client before and after the run, and the printed export mends it", async () => {
  expect(await planned()).toEqual([]);
  await changePorts();
  const problems = await planned();
  expect(problems).toMatchObject([{ code: "E_CLIENT_CUT_OFF", client: "flannel" }]);
  const { stdout, stderr } = await cluster.must("up", "--yes");
  expect(stdout).toContain("E_CLIENT_CUT_OFF");
  expect(stderr).toContain("E_CLIENT_CUT_OFF");
  expect(await canWrite()).toBe(false);
  expect(await noted()).toMatchObject([{ code: "E_CLIENT_CUT_OFF", commands: problems[0]?.commands }]);
  await follow(problems);
  expect(await canWrite()).toBe(true);
  expect(await noted()).toEqual([]);
});

test("authentication without the client's user names it, and the printed lines mend it", async () => {
  appendFileSync(file, "auth:\n  enabled: true\n  accept-weak-roles: true\n");
  const problems = await planned();
  expect(problems).toMatchObject([{ code: "E_CLIENT_CUT_OFF", client: "flannel" }]);
  await cluster.must("up", "--yes");
  expect(await canWrite()).toBe(false);
  expect(await noted()).toMatchObject([{ code: "E_CLIENT_CUT_OFF" }]);
  const [, role, , user] = problems[0]?.expected?.split("\n") ?? [];
  appendFileSync(file, `  roles:\n    ${role}\n  users:\n    ${user}\n`);
  await follow(problems);
  expect(await canWrite()).toBe(true);
  expect(await noted()).toEqual([]);
});

test("a new password names the client that has the old one", async () => {
  writeFileSync(cluster.at("password"), "first-secret", { mode: 0o600 });
  appendFileSync(file, "    patroni: { roles: [root], password: { file: password } }\n");
  await cluster.must("up", "--yes");
  await cluster.export("patroni", { scope: "orders" });
  expect(readFileSync(cluster.at(".quorate/trial/exports.json"), "utf8")).not.toContain("first-secret");
  writeFileSync(cluster.at("password"), "second-secret");
  expect(await noted()).toEqual([]);
  expect(await planned()).toMatchObject([{ code: "E_CLIENT_CUT_OFF", client: "patroni (orders)" }]);
  await cluster.must("up", "--yes");
  await follow(await noted());
  expect(readFileSync(cluster.at("patroni/patroni-etcd.yml"), "utf8")).toMatch(/orders.*second-secret/s);
  expect(await noted()).toEqual([]);
});

test("exports without a record are named when an endpoint closes, until they are made again or forgotten", async () => {
  rmSync(cluster.at(".quorate/trial/exports.json"));
  expect(await planned()).toEqual([]);
  expect(await cluster.json("status")).toMatchObject({ clients: { unknown: ["flannel (user flannel)", "patroni"] } });
  await changePorts();
  const problems = await planned();
  expect(problems.map(({ code }) => code)).toEqual(["E_CLIENT_OUTDATED", "E_CLIENT_OUTDATED"]);
  await follow(problems);
  await cluster.must("export", "patroni", "--forget", "--json");
  expect(await planned()).toEqual([]);
});
