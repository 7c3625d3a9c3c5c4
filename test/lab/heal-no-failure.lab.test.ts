/** Each kind of failure that is none, on real hosts, with a spare and two `quorate serve`: nothing is changed. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { cpSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import { afterAll, beforeAll, expect, test } from "vitest";
import { quickPaces, Serving } from "../heal/serving.ts";
import { needProgram } from "../support/programs.ts";
import { heal as reconnect, partition } from "./faults.ts";
import { createLab, tutorialHosts, type Lab } from "./lab.ts";
import { Operator, said } from "./operator.ts";
import { childrenOf } from "./process.ts";

const strace = needProgram("strace");
const three = tutorialHosts.map(({ name }) => name);
const operatorAddresses = [{ address: "10.64.3.1" }, { address: "10.66.3.1" }];
/** A lab has one clock, so SIGUSR2 sets that of one process an hour ahead. */
const clockJump = `const now = Date.now; let ahead = 0; Date.now = () => now() + ahead;
  process.on("SIGUSR2", () => (ahead += 3_600_000));`;
let lab: Lab;
let operators: Operator[];
let servings: Serving[];
let listed: string;

const active = (): Serving => servings[0]!;
const host = () => lab.host("etcd-host1");
const memberList = async (): Promise<string> => (await operators[0]!.etcdctl(["member", "list"])).stdout;

/** What is brief needs a grace period that a busy machine does not use up. */
async function setGrace(seconds: number): Promise<void> {
  for (const [index, { file }] of operators.entries()) {
    const before = readFileSync(file, "utf8");
    const after = before.replace(/grace: \w+/, `grace: ${seconds}s`);
    if (after === before) continue;
    const changes = servings[index]!.count("has changed");
    writeFileSync(file, after);
    await servings[index]!.logged("has changed", changes + 1);
  }
}

/** Keeps a fault until the log has these words once more, and then for longer than the grace period. */
async function outlast(words: string, fault: () => Promise<unknown>): Promise<void> {
  await setGrace(6);
  const before = active().count(words);
  await fault();
  await active().logged(words, before + 1);
  await pause(12_000);
}

beforeAll(async () => {
  lab = await createLab({ hosts: [...tutorialHosts, { name: "spare", address: "10.66.3.87" }] });
  const options = { members: three, more: "heal: { mode: on, grace: 6s, spares: { spare: 10.66.3.87 } }" };
  const first = await Operator.of(lab, options);
  const second = await Operator.of(lab, options);
  operators = [first, second];
  for (const verb of [["up", "--yes"], ["backup"]]) {
    const ended = await first.quorate(verb);
    expect(ended.code, said(ended)).toBe(0);
  }
  cpSync(join(first.folder, ".quorate"), join(second.folder, ".quorate"), { recursive: true, verbatimSymlinks: true });
  listed = await memberList();
  servings = [];
  for (const [index, operator] of operators.entries()) {
    writeFileSync(join(operator.folder, "serve.yaml"), `listen: ${9400 + index}\n${quickPaces}`);
    writeFileSync(join(operator.folder, "clock.cjs"), clockJump);
    servings.push(new Serving(operator.start(["serve"], { NODE_OPTIONS: "--require ./clock.cjs" })));
    await servings[index]!.logged(index === 0 ? "active:" : "standing by:");
  }
});
async function expectNoChange(): Promise<void> {
  for (const serving of servings) await serving.seesHealth();
  const logs = servings.map(({ log }) => log).join("\n");
  expect([logs.match(/healing acts.*/g), await memberList()], logs).toEqual([null, listed]);
}
afterAll(async () => {
  for (const serving of servings ?? []) await serving.end();
  console.log(servings?.map(({ log }) => log).join("\n"));
  await lab.destroy();
});

test("serve is cut off from a host", async () => {
  await outlast("the other members are connected to it", () => partition(host(), operatorAddresses));
  await reconnect(host());
  await expectNoChange();
});

test("ssh is down", async () => {
  await outlast("next: quorate status", () => partition(host(), operatorAddresses, { ports: [22] }));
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

test("a link flaps for longer than the grace period", async () => {
  await setGrace(40);
  const others = [...operatorAddresses, ...lab.hosts.filter((one) => one !== host())];
  for (let flaps = 0; flaps < 3; flaps += 1) {
    const before = active().count("degraded:");
    await partition(host(), others);
    await active().logged("degraded:", before + 1);
    await pause(8_000);
    await reconnect(host());
    await active().seesHealth();
  }
  await expectNoChange();
});

test("an operator rolls the cluster", async () => {
  await setGrace(6);
  const restart = await operators[1]!.quorate(["restart", ...three, "--yes"]);
  expect(restart.code, said(restart)).toBe(0);
  await expectNoChange();
});

test("a host reboots, while the clock of serve jumps past the grace period", async () => {
  await setGrace(600);
  const before = active().count("may return within 10m");
  await host().powerLoss();
  await active().logged("may return within 10m", before + 1);
  active().child.kill("SIGUSR2");
  await pause(15_000);
  await host().boot();
  await expectNoChange();
});
