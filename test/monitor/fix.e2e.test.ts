/** What the page says before a repair or a rehearsal is what then happens. The tests build on each other. */
import { spawn } from "node:child_process";
import { readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, beforeEach, expect, test } from "vitest";
import type { ClusterState, Prepared, Update } from "../../src/serve/web/protocol.ts";
import { said } from "../support/ended.ts";
import { quickPaces, Serving } from "../heal/serving.ts";
import { freePorts } from "../support/free-ports.ts";
import { ask, tokenIn } from "../web/served.ts";
import { LocalCluster } from "../harness/local/cluster.ts";

const cluster = new LocalCluster("3.5.30");
const [port] = await freePorts(1);
const api = `http://127.0.0.1:${port}/api`;
const vaults = ["one", "two"];
let serving: Serving;

const post = (path: string, body: object) =>
  ask(`${api}/clusters/trial/${path}`, { token: tokenIn(cluster.folder, "operator"), body });

const planOf = async (action: string): Promise<Prepared> =>
  JSON.parse((await post(`${action}/plan`, {})).text) as Prepared;

async function state(): Promise<ClusterState | undefined> {
  const { text } = await ask(`${api}/events/trial`, { token: tokenIn(cluster.folder, "viewer") });
  return (JSON.parse(text) as Update).cluster ?? undefined;
}

/** The newest first. Without a sign of news, the page would read the older backups only after an hour. */
const expectProofs = (...proofs: readonly string[]): Promise<void> =>
  expect
    .poll(async () => (await state())?.backups?.list.map(({ proof }) => proof), { timeout: 30_000, interval: 250 })
    .toEqual(proofs);

const backupName = (number: number): string =>
  readdirSync(join(cluster.folder, "one", "backups")).find((name) => Number.parseInt(name) === number) ?? "";

/** Changes one byte of each copy, which only a test restore finds. */
async function damageAndVerify(number: number): Promise<void> {
  for (const vault of vaults) {
    const folder = join(cluster.folder, vault, "backups", backupName(number));
    const file = join(folder, readdirSync(folder).find((name) => name.startsWith("snapshot")) ?? "");
    const bytes = readFileSync(file);
    bytes.writeUInt8(bytes.readUInt8(100) ^ 1, 100);
    rmSync(file);
    writeFileSync(file, bytes);
  }
  expect((await cluster.quorate("backup", "verify", String(number))).code).not.toBe(0);
}

const lose = (...members: readonly string[]): Promise<void> =>
  cluster.whileDown(members, () => {
    for (const member of members) rmSync(cluster.dataOf(member), { recursive: true });
  });

async function perform(action: string, consent: object): Promise<void> {
  const ended = serving.count(" ended: ");
  const answer = await post(action, { name: "trial", ...consent });
  expect(answer.status, answer.text).toBe(202);
  await serving.logged(" ended: ", ended + 1);
}

beforeAll(async () => {
  await cluster.prepare({ auth: undefined, backup: { to: vaults } });
  await cluster.must("up", "--yes");
  await cluster.etcdctl("put", "kept", "value");
  writeFileSync(join(cluster.folder, "serve.yaml"), `listen: ${port}\n${quickPaces}`);
  serving = new Serving(spawn(process.execPath, [cluster.main, "serve"], { cwd: cluster.folder, env: cluster.env }));
  await serving.logged("active:");
}, 120_000);
beforeEach(({ onTestFailed }) => onTestFailed(() => console.log(serving.log)));
afterAll(async () => {
  await serving.end();
  await cluster.leave();
});

test("the first backup in two new locations is shown as tested, and then as damaged", async () => {
  await cluster.must("backup");
  await expectProofs("proven");
  await damageAndVerify(1);
  await expectProofs("failed");
});

test("an older backup that is found damaged is shown so", async () => {
  await cluster.must("backup", "--pin", "older");
  await cluster.must("backup");
  await expect.poll(async () => (await state())?.backups?.latestProven?.name, { timeout: 30_000 }).toBe(backupName(3));
  const before = (await state())?.backups?.list.length ?? 0;
  await damageAndVerify(2);
  await expectProofs("proven", ...Array.from({ length: before - 1 }, () => "failed"));
});

test("a rehearsal takes the tested backup that it names, although a newer one is damaged", async () => {
  const tested = backupName(3);
  await cluster.must("backup", "--no-verify");
  await damageAndVerify(4);
  const { digest, plan } = await planOf("rehearse");
  expect(plan.stages[0]?.steps[0]?.title).toContain(tested);
  await perform("rehearse", { digest });
  await expect
    .poll(async () => (await state())?.rehearsals?.last, { timeout: 30_000 })
    .toMatchObject([{ wouldWork: true, subject: `backup ${tested} of trial` }]);
});

test("Fix for a lost quorum shows what a dry run prints, and an unfinished recovery loses nothing", async () => {
  await cluster.stopMember("etcd-0");
  await cluster.etcdctl("put", "lost", "value");
  await lose("etcd-1", "etcd-2");
  const { digest, plan, report = [], loses } = await planOf("fix");
  const words = (text: string): string => text.replaceAll(/\s+/g, " ").replace(/jump to \d+/, "jump");
  const shown = words(report.join("\n"));
  expect(shown).toContain("Continuing from etcd-0 means:");
  expect(words((await cluster.must("recover", "--dry-run")).stdout)).toContain(shown.trim());
  expect(loses).toMatch(/^any writes after entry \d+ of etcd-0$/);
  expect((await post("fix", { digest, name: "trial" })).text).toContain("E_NOT_CONFIRMED");
  // Until its new data is in place, the next run would choose the survivor anew.
  expect(plan.stages.map(({ title }) => title)).toContain("record the check");
  const untilChecked = plan.stages.slice(0, plan.stages.findIndex(({ title }) => title === "record the check") + 1);
  const boundary = 2 * untilChecked.flatMap(({ steps }) => steps).length + 1;
  expect((await cluster.killedAt(boundary, "recover", "--yes", "--name", "trial")).code).toBe(255);
  const unfinished = await planOf("fix");
  expect([unfinished.cause?.id, unfinished.loses]).toEqual(["unfinished-recovery", undefined]);
  await perform("fix", { digest: unfinished.digest });
  expect(await cluster.etcdctl("get", "kept", "--print-value-only")).toBe("value\n");
});

test("a restore that would switch authentication off needs its own consent", async () => {
  await cluster.must("backup");
  for (const command of ["user add root --no-password", "user grant-role root root", "auth enable"])
    await cluster.etcdctl(...command.split(" "));
  await cluster.must("backup", "--no-verify");
  await lose("etcd-0", "etcd-1", "etcd-2");
  expect(said(await cluster.quorate("doctor", "--fix", "--yes", "--name", "trial"))).toContain("E_AUTH_OFF");
  expect((await cluster.quorate("doctor", "--fix", "--dry-run", "--accept-no-auth")).stdout).toContain("switched off");
  const { digest, disablesAuth } = await planOf("fix");
  expect(disablesAuth).toBe(true);
  expect((await post("fix", { digest, name: "trial", acceptsLoss: true })).text).toContain("E_NOT_CONFIRMED");
  await perform("fix", { digest, acceptsLoss: true, acceptsNoAuth: true });
  expect(await cluster.etcdctl("get", "kept", "--print-value-only")).toBe("value\n");
});
