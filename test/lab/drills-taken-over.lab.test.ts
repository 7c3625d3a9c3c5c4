/** A drill is killed after the removal of its member, and the operator repairs the cluster with other commands. */
import { afterAll, beforeAll, expect, test } from "vitest";
import { until } from "../support/until.ts";
import { leadBy, nothingToDo, voters } from "./change.ts";
import { expectNoTraces, verdictsIn } from "./drill-traces.ts";
import { createLab, tutorialHosts, type Lab } from "./lab.ts";
import { Operator } from "./operator.ts";
import { said } from "../support/ended.ts";

const three = tutorialHosts.map(({ name }) => name);
let lab: Lab;
let operator: Operator;
beforeAll(async () => {
  lab = await createLab({ hosts: [...tutorialHosts, { name: "spare", address: "10.66.3.87" }] });
  operator = await Operator.of(lab, { members: three, more: "heal: { mode: off, spares: { spare: 10.66.3.87 } }" });
  await must("up", "--yes");
});
afterAll(() => lab.destroy());

const words = (...args: string[]) => ["drill", ...args, "--yes", "--name", "lab", "--json"];
const memberList = async () => (await operator.etcdctl(["member", "list"])).stdout;

async function must(...args: string[]) {
  const ended = await operator.quorate(args);
  expect(ended.code, said(ended)).toBe(0);
}

/** The next drill, which must leave the members as they are. */
async function nextDrill() {
  expect(await voters(operator)).toEqual(three);
  const before = await memberList();
  const ended = await operator.quorate(words("transfer-leadership"));
  expect(await memberList(), said(ended)).toBe(before);
  await expectNoTraces(lab.hosts);
  await nothingToDo(operator);
  return ended;
}

test("a member that `recover` has added again is not rebuilt once more", async () => {
  await leadBy(operator, "etcd-host0");
  const killed = await operator.killedAt(10, ...words("lose-data", "--member", "etcd-host1"));
  expect(killed.code, said(killed)).toBe(255);
  await must("recover", "--yes");
  const ended = await nextDrill();
  expect(verdictsIn(ended.stdout), said(ended)).toEqual([
    expect.stringMatching(/^lose-data: inconclusive: a later run has finished/),
  ]);
});

test("a host that `up` has added again is not replaced with the spare", async () => {
  await leadBy(operator, "etcd-host0");
  const child = operator.start(words("lose-host", "--member", "etcd-host1"));
  let output = "";
  child.stdout?.on("data", (chunk: Buffer) => (output += chunk.toString()));
  await until(() => output.includes("joins as a learner") || child.exitCode !== null, 300_000);
  child.kill("SIGKILL");
  await expectNoTraces(lab.hosts);
  const learner = /^(\w+),.*10\.66\.3\.87/m.exec(await memberList())?.[1];
  if (learner !== undefined) await operator.etcdctl(["member", "remove", learner]);
  expect(await memberList(), output).not.toContain("etcd-host1");
  await must("up", "--yes", "--move-aside", "etcd-host1");
  const ended = await nextDrill();
  expect(verdictsIn(ended.stdout), said(ended)).toEqual(["transfer-leadership: held"]);
});
