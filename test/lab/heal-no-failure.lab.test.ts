/** Failures that are none, on real hosts, with a spare and `quorate serve`: nothing is changed. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import { afterAll, beforeAll, expect, test } from "vitest";
import { quickPaces, Serving } from "../heal/serving.ts";
import { needProgram } from "../support/programs.ts";
import { heal as reconnect, partition } from "./faults.ts";
import { createLab, tutorialHosts, type Lab } from "./lab.ts";
import { Operator } from "./operator.ts";
import { childrenOf } from "../support/processes.ts";

const strace = needProgram("strace");
const three = tutorialHosts.map(({ name }) => name);
const operatorAddresses = [{ address: "10.64.3.1" }, { address: "10.66.3.1" }];
/** A lab has one clock, so SIGUSR2 sets that of one process an hour ahead. */
const clockJump = `const now = Date.now; let ahead = 0; Date.now = () => now() + ahead;
  process.on("SIGUSR2", () => (ahead += 3_600_000));`;
let lab: Lab;
let operator: Operator;
let serving: Serving;
let listed: string;

const host = () => lab.host("etcd-host1");
const memberList = async (): Promise<string> => (await operator.etcdctl(["member", "list"])).stdout;

/** What is brief needs a grace period that a busy machine does not use up. */
async function setGrace(seconds: number): Promise<void> {
  const before = readFileSync(operator.file, "utf8");
  const after = before.replace(/grace: \w+/, `grace: ${seconds}s`);
  if (after === before) return;
  const changes = serving.count("has changed");
  writeFileSync(operator.file, after);
  await serving.logged("has changed", changes + 1);
}

/** Keeps a fault until the log has these words once more, and then for longer than the grace period. */
async function outlast(words: string, fault: () => Promise<unknown>): Promise<void> {
  await setGrace(6);
  const before = serving.count(words);
  await fault();
  await serving.logged(words, before + 1);
  await pause(12_000);
}

beforeAll(async () => {
  lab = await createLab({ hosts: [...tutorialHosts, { name: "spare", address: "10.66.3.87" }] });
  const options = { members: three, more: "heal: { mode: on, grace: 6s, spares: { spare: 10.66.3.87 } }" };
  operator = await Operator.of(lab, options);
  await operator.exits(0, ["up", "--yes"]);
  await operator.exits(0, ["backup"]);
  listed = await memberList();
  writeFileSync(join(operator.folder, "serve.yaml"), quickPaces);
  writeFileSync(join(operator.folder, "clock.cjs"), clockJump);
  serving = new Serving(operator.start(["serve"], { NODE_OPTIONS: "--require ./clock.cjs" }));
  await serving.logged("active:");
});
async function expectNoChange(): Promise<void> {
  await serving.seesHealth();
  expect([serving.log.match(/healing acts.*/g), await memberList()], serving.log).toEqual([null, listed]);
}
afterAll(async () => {
  await serving?.end();
  console.log(serving?.log);
  await lab.destroy();
});

test("serve is cut off from a host", async () => {
  await outlast("the other members are connected to it", () => partition(host(), operatorAddresses));
  await reconnect(host());
  await expectNoChange();
});

test("a disk stalls", async () => {
  const pid = childrenOf(host().init).find((one) => readFileSync(`/proc/${one}/comm`, "utf8") === "etcd\n");
  const argv = ["-f", "-qq", "-o", "/dev/null", "-e", "trace=fdatasync", "-e", "inject=fdatasync:delay_enter=8s"];
  const tracer = spawn(strace, [...argv, "-p", `${pid}`], { stdio: "ignore" });
  try {
    await outlast("degraded:", async () => undefined);
  } finally {
    if (tracer.kill("SIGKILL")) await once(tracer, "exit");
  }
  await expectNoChange();
});

test("a member is paused", async () => {
  await outlast("degraded:", () => host().must("systemctl kill --signal=STOP etcd"));
  await host().must("systemctl kill --signal=CONT etcd");
  await expectNoChange();
});

test("a host reboots, while the clock of serve jumps past the grace period", async () => {
  await setGrace(600);
  const before = serving.count("may return within 10m");
  await host().powerLoss();
  await serving.logged("may return within 10m", before + 1);
  serving.child.kill("SIGUSR2");
  await pause(15_000);
  await host().boot();
  await expectNoChange();
});
