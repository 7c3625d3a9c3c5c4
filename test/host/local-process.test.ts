/** @module-tag slow */
import { mkdir, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { afterEach, beforeEach, expect, it } from "vitest";
import type { Host, ServiceFact } from "../../src/adapters/host/host.ts";
import { freePorts } from "../support/free-ports.ts";
import { localTrial, type LocalTrial } from "./local-trial.ts";

let trial: LocalTrial;
let host: Host;
beforeEach(async () => {
  trial = await localTrial();
  host = trial.open();
});
afterEach(async () => {
  await trial.remove();
});

const script = (body: string): Promise<void> => writeFile(trial.unitPath, `#!/bin/sh\n${body}\n`, { mode: 0o755 });
const start = (): Promise<void> => host.act([{ do: "start", unit: "etcd" }]);
const stop = (graceSeconds: number): Promise<void> => host.act([{ do: "stop", unit: "etcd", graceSeconds }]);
const service = async (): Promise<ServiceFact> => (await trial.observe(host)).service;

it("starts a process in a new session, with its output in a log file", async () => {
  await script("echo hello; echo oops >&2; exec sleep 600");
  await start();
  const { pid } = await service();
  const stat = await readFile(`/proc/${pid}/stat`, "utf8");
  expect(stat.slice(stat.lastIndexOf(")") + 2).split(" ")[3]).toBe(String(pid));
  await expect.poll(() => readFile(join(trial.state, "etcd.log"), "utf8")).toBe("hello\noops\n");
});

it("gives the lines about Raft streams that the running process has logged, and none of an earlier one", async () => {
  const line = (ts: string): string => JSON.stringify({ ts, msg: "established TCP streaming connection" });
  await mkdir(trial.state, { recursive: true });
  await writeFile(join(trial.state, "etcd.log"), `${line(new Date(Date.now() - 1_000).toISOString())}\n`);
  const own = line(new Date(Date.now() + 3_600_000).toISOString());
  await script(`echo '${own}'; echo other; exec sleep 600`);
  await start();
  await expect.poll(async () => (await trial.observe(host, { streams: true })).streamLog).toEqual([own]);
  expect((await trial.observe(host)).streamLog).toBeUndefined();
});

it("does not pass quorate's environment to the process", async () => {
  process.env["QUORATE_TEST_CANARY"] = "1";
  await script("exec sleep 600");
  await start();
  const { pid } = await service();
  expect(await readFile(`/proc/${pid}/environ`, "utf8")).not.toContain("CANARY");
  delete process.env["QUORATE_TEST_CANARY"];
});

it("does not start a running process again", async () => {
  await script("exec sleep 600");
  await start();
  const { pid } = await service();
  await start();
  expect((await service()).pid).toBe(pid);
});

it("stops a process that another quorate started", async () => {
  await script("exec sleep 600");
  await start();
  const other = trial.open();
  await other.act([{ do: "stop", unit: "etcd", graceSeconds: 5 }]);
  expect((await service()).state).toBe("stopped");
});

it("kills a process that ignores SIGTERM", async () => {
  await script("trap '' TERM; echo ready; while :; do sleep 0.1; done");
  await start();
  await expect.poll(() => readFile(join(trial.state, "etcd.log"), "utf8")).toBe("ready\n");
  const { pid } = await service();
  await stop(0.2);
  // The process is not quorate's child, so it stays a zombie until init reaps it.
  const stat = await readFile(`/proc/${pid}/stat`, "utf8").catch(() => ") Z");
  expect(stat.slice(stat.lastIndexOf(")") + 2)[0]).toBe("Z");
});

it("reports a process that exited by itself as failed, with the end of its log", async () => {
  await script("echo 'flag provided but not defined'; exit 2");
  await start();
  await expect.poll(async () => (await service()).state).toBe("failed");
  expect((await service()).logTail).toEqual(["flag provided but not defined"]);
});

it("reports a failure when the run script is missing", async () => {
  await start();
  await expect.poll(async () => (await service()).state).toBe("failed");
});

it("does not stop another process that reuses the process ID of a former member", async () => {
  await script("exec sleep 600");
  const boot = (await readFile("/proc/sys/kernel/random/boot_id", "utf8")).trim();
  await mkdir(trial.state, { recursive: true });
  await writeFile(join(trial.state, "etcd.pid"), `${process.pid} 1 ${boot}\n`);
  await stop(1);
  expect((await service()).state).toBe("stopped");
});

it("reports a member that ran before the last boot as stopped, not as failed", async () => {
  await mkdir(trial.state, { recursive: true });
  await writeFile(join(trial.state, "etcd.pid"), "4711 1 00000000-0000-0000-0000-000000000000\n");
  expect((await service()).state).toBe("stopped");
});

it("reports the member that listens on a port", async () => {
  const [port = 0] = await freePorts(1);
  await script(`exec ${process.execPath} -e 'require("net").createServer().listen(${port},"127.0.0.1")'`);
  await start();
  const listeners = async () => (await trial.observe(host, { ports: [port] })).listeners;
  await expect.poll(async () => (await listeners()).length, { timeout: 10_000 }).toBe(1);
  expect((await listeners())[0]).toMatchObject({ port, pid: (await service()).pid });
});

it("reports another process that listens on a port", async () => {
  const { createServer } = await import("node:net");
  const server = createServer().listen(0, "127.0.0.1");
  await new Promise((resolve) => server.once("listening", resolve));
  const { port } = server.address() as { port: number };
  expect((await trial.observe(host, { ports: [port] })).listeners).toEqual([
    { port, pid: process.pid, command: expect.any(String) },
  ]);
  server.close();
});
