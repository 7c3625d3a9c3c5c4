/** quorate is killed during drills on hosts, or a spare fails. The tests build on each other. */
import { readFileSync, writeFileSync } from "node:fs";
import { afterAll, beforeAll, expect, test } from "vitest";
import { everyPoint, explores } from "../support/matrix.ts";
import { until } from "../support/until.ts";
import { leadBy, nothingToDo, voters } from "./change.ts";
import { eventsIn, expectNoTraces, tracesOn, verdictsIn } from "./drill-traces.ts";
import { createLab, tutorialHosts, type Lab } from "./lab.ts";
import { Operator } from "./operator.ts";
import { said } from "../support/ended.ts";

const three = tutorialHosts.map(({ name }) => name);
const spares = "heal: { mode: off, spares: { spare: 10.66.3.87 } }";
let lab: Lab;
let operator: Operator;
beforeAll(async () => {
  lab = await createLab({ hosts: [...tutorialHosts, { name: "spare", address: "10.66.3.87" }] });
  operator = await Operator.of(lab, { members: three, more: spares });
  const up = await operator.quorate(["up", "--yes"]);
  expect(up.code, said(up)).toBe(0);
  await operator.etcdctl(["put", "kept", "by the owner"]);
  await leadBy(operator, "etcd-host0");
});
afterAll(() => lab.destroy());

const words = (...args: string[]) => ["drill", ...args, "--yes", "--name", "lab", "--json"];
const drill = (...args: string[]) => operator.quorate(words(...args));
const onHost1 = ["--member", "etcd-host1"];
const isHealthy = async () => (await operator.etcdctl(["endpoint", "health"])).code === 0;
const asideOnHost1 = () => lab.host("etcd-host1").must("ls /var/lib | grep aside || :");
const idsNow = async () => (await operator.etcdctl(["member", "list"])).stdout.match(/^\w+/gm);

async function expectWhole(members: readonly string[]) {
  await expectNoTraces(lab.hosts);
  expect(await voters(operator)).toEqual(members);
  expect((await operator.etcdctl(["get", "", "--prefix"])).stdout).toBe("kept\nby the owner\n");
}

test.each([
  ["a cut", ["isolate-follower", ...onHost1], /table inet quorate/],
  ["a freeze", ["freeze-leader"], /^T/m],
])("%s ends by itself when quorate is killed", async (_, args, sign) => {
  const child = operator.start(words(...args));
  await until(async () => sign.test(await tracesOn(lab.hosts)), 120_000).finally(() => child.kill("SIGKILL"));
  await expectNoTraces(lab.hosts);
  await until(isHealthy, 120_000);
});

test("a second run ends a cut whose waiting process was killed too", async () => {
  await leadBy(operator, "etcd-host0");
  const host = lab.host("etcd-host1");
  const child = operator.start(words("isolate-follower", ...onHost1));
  await until(async () => (await tracesOn([host])).includes("table inet"), 120_000).finally(() =>
    child.kill("SIGKILL"),
  );
  const endWaiting = "for pid in $(pgrep -f 'drill/awai[t]'); do kill -KILL $pid; done; :";
  // The kernel stops dropping by itself.
  await until(async () => {
    await host.must(endWaiting);
    return !(await host.must("nft list ruleset")).includes("elements");
  }, 120_000);
  await until(isHealthy, 120_000);
  expect(await tracesOn([host])).toContain("table inet quorate");
  expect(verdictsIn((await drill("transfer-leadership")).stdout)).toEqual(["transfer-leadership: held"]);
  await expectWhole(three);
});

test("a host puts its member back by itself when quorate is killed before the removal", async () => {
  await leadBy(operator, "etcd-host0");
  const ids = await idsNow();
  const killed = await operator.killedAt(6, ...words("lose-data", ...onHost1));
  expect([killed.code, await asideOnHost1()], said(killed)).toEqual([255, expect.stringContaining("aside")]);
  await until(isHealthy, 180_000);
  expect([await idsNow(), await asideOnHost1()]).toEqual([ids, ""]);
  await expectNoTraces(lab.hosts);
  expect(await voters(operator)).toEqual(three);
}, 600_000);

/** 1 to 6 are around the drill's own steps, and the others around those of the repair. An even one follows its step. */
const boundaries = explores ? everyPoint(14) : [2, 4, 8, 10, 12, 14];

test.each(boundaries)(
  "after a kill at boundary %i of lose-data, a second run ends with three voters",
  async (boundary) => {
    await leadBy(operator, "etcd-host0");
    const killed = await operator.killedAt(boundary, ...words("lose-data", ...onHost1));
    expect(killed.code, said(killed)).toBe(255);
    const isRemoved = boundary >= 8;
    const ended = await drill(...(isRemoved ? ["lose-data", ...onHost1] : ["transfer-leadership"]));
    const expected = isRemoved ? /^lose-data: inconclusive: a later run has finished/ : /^transfer-leadership: held$/;
    expect(verdictsIn(ended.stdout), said(ended)).toEqual([expect.stringMatching(expected)]);
    expect(await asideOnHost1()).toBe("");
    await expectWhole(three);
  },
  600_000,
);

test("lose-host is violated by a spare whose peer port closes after the rehearsal", async () => {
  await leadBy(operator, "etcd-host0");
  const [ids, spare] = [await idsNow(), lab.host("spare")];
  const drilled = drill("lose-host", ...onHost1);
  await until(async () => (await tracesOn([lab.host("etcd-host1")])).includes("await"), 180_000);
  await spare.must(
    "echo 'table inet own { chain in { type filter hook input priority 0; tcp dport 2380 drop; }; }' | nft -f -",
  );
  const ended = await drilled.finally(() => spare.must("nft delete table inet own"));
  expect([ended.code, verdictsIn(ended.stdout)], said(ended)).toEqual([
    1,
    [expect.stringMatching(/^lose-host: violated: .*cannot connect to port 2380 of spare/)],
  ]);
  expect(await idsNow()).toEqual(ids);
  await expectWhole(three);
}, 600_000);

test("lose-host makes the spare a voter, and names its endpoint and the edit of the file", async () => {
  const ended = await drill("lose-host", ...onHost1);
  expect(verdictsIn(ended.stdout), said(ended)).toEqual(["lose-host: held"]);
  expect(eventsIn(ended.stdout)[0]).toMatchObject({
    spare: { name: "spare", endpoint: "https://10.66.3.87:2379" },
    advice: expect.arrayContaining([expect.stringContaining("remove etcd-host1 from the file, and move spare")]),
  });
  await expectWhole(["etcd-host0", "etcd-host2", "spare"]);
  expect(await lab.host("etcd-host1").must("ls /var/lib")).toMatch(/^etcd\.removed-/m);
  const edited = readFileSync(operator.file, "utf8").replace(
    spares,
    "heal: { mode: off, spares: { again: 10.64.3.8 } }",
  );
  writeFileSync(operator.file, edited.replace("etcd-host1: 10.64.3.8", "spare: 10.66.3.87"));
  await nothingToDo(operator);
}, 600_000);

test("after a kill that follows the removal, a second lose-host finishes it and loses no other host", async () => {
  await leadBy(operator, "etcd-host0");
  const args = ["lose-host", "--member", "spare"];
  const child = operator.start(words(...args));
  let output = "";
  child.stdout?.on("data", (chunk: Buffer) => (output += chunk.toString()));
  await until(() => output.includes("joins as a learner") || child.exitCode !== null, 300_000);
  child.kill("SIGKILL");
  const ended = await drill(...args);
  expect(verdictsIn(ended.stdout), `${output}\n${said(ended)}`).toEqual([
    expect.stringMatching(/^lose-host: inconclusive: a later run has finished/),
  ]);
  await expectWhole(["again", "etcd-host0", "etcd-host2"]);
}, 600_000);
