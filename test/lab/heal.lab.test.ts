/** `quorate serve` heals real hosts while the drill's clients write and read. The tests build on each other. */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, beforeEach, expect, test } from "vitest";
import { quickPaces, Serving } from "../heal/serving.ts";
import { startLabClients } from "../workload/lab-clients.ts";
import { verdictLine } from "../workload/verdict-line.ts";
import { leadBy, nothingToDo, voters } from "./change.ts";
import { createLab, tutorialHosts, type Lab } from "./lab.ts";
import { Operator } from "./operator.ts";
import { said } from "../support/ended.ts";

const three = tutorialHosts.map(({ name }) => name);
const policy = "mode: on, grace: 10s, pause: 0s";
let lab: Lab;
let operator: Operator;
let serving: Serving;
let written: string;

beforeAll(async () => {
  lab = await createLab({ hosts: [...tutorialHosts, { name: "spare", address: "10.66.3.87" }] });
  operator = await Operator.of(lab, { members: three, more: `heal: { ${policy}, spares: { spare: 10.66.3.87 } }` });
  written = readFileSync(operator.file, "utf8");
  const up = await operator.quorate(["up", "--yes"]);
  expect(up.code, said(up)).toBe(0);
  writeFileSync(join(operator.folder, "serve.yaml"), quickPaces);
  serving = new Serving(operator.start(["serve"]));
  await serving.logged("active:");
});
beforeEach(({ onTestFinished }) => onTestFinished(() => console.log(serving.log)));
afterAll(async () => {
  await serving?.end();
  await lab.destroy();
});

/** No acknowledged write is lost, and the history is linearizable. */
async function underClients(title: string, failAndHeal: () => Promise<void>): Promise<void> {
  const clients = await startLabClients(operator, { writers: 2, readers: 1, pace: 300, attempt: 2_000 });
  try {
    await clients.control(1_000);
    await clients.during("change", failAndHeal);
    await clients.control(1_000);
    const verdict = await clients.stop();
    console.log(`${title}: ${verdictLine(verdict)}`);
    expect(verdict, JSON.stringify(verdict.findings)).toMatchObject({ outcome: "held", lost: 0 });
  } finally {
    await clients.kill();
  }
}

test(
  "a member whose database is damaged is rebuilt in place, and its data is kept",
  { tags: ["promise/healing"] },
  async () => {
    const host = lab.host("etcd-host2");
    await underClients("damaged database", async () => {
      const damage = "dd if=/dev/urandom of=/var/lib/etcd/member/snap/db bs=4096 count=2 conv=notrunc";
      await host.must(`systemctl stop etcd && ${damage} && systemctl start --no-block etcd`);
      await serving.logged("healing is done: rebuild etcd-host2");
    });
    expect(await voters(operator)).toEqual(three);
    expect(await host.must("ls /var/lib")).toMatch(/^etcd\.aside-/m);
    await nothingToDo(operator);
  },
);

test("the leader's host dies, and the spare takes its place", async () => {
  await leadBy(operator, "etcd-host1");
  await underClients("dead host", async () => {
    await lab.host("etcd-host1").powerLoss();
    await serving.logged("healing is done: replace etcd-host1 with the spare spare");
  });
  expect(await voters(operator)).toEqual(["etcd-host0", "etcd-host2", "spare"]);
  const status = await operator.quorate(["status"]);
  expect([status.code, status.stdout], said(status)).toEqual([0, expect.stringContaining("spare")]);
});

test("`up` with the old file shows the edit, and undoes nothing", async () => {
  expect(readFileSync(operator.file, "utf8")).toBe(written);
  const up = await operator.quorate(["up", "--yes"]);
  expect(up.code, said(up)).toBe(1);
  expect(up.stderr.replaceAll(/\s+/g, " ")).toContain("remove etcd-host1 from the file, and move spare from");
  expect(await voters(operator)).toEqual(["etcd-host0", "etcd-host2", "spare"]);
});

test("the replaced host returns, and is stopped for good", async () => {
  const old = lab.host("etcd-host1");
  await underClients("returning host", async () => {
    await old.boot();
    await serving.logged("healing is done: stop the former member etcd-host1");
  });
  const left = await old.exec("systemctl cat etcd; ss -ltn; ls /var/lib");
  expect(left.stdout).toMatch(/^etcd\.removed-/m);
  expect(left.stdout).not.toMatch(/ExecStart|:2380/);
});

test("after the edit there is nothing to do", async () => {
  const edited = written
    .replace("etcd-host1: 10.64.3.8", "spare: 10.66.3.87")
    .replace(/^heal: .*/m, `heal: { ${policy} }`);
  writeFileSync(operator.file, edited);
  await nothingToDo(operator);
  expect(serving.count("healing acts")).toBe(3);
});
