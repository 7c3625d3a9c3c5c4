/** The page, the metrics and the command line agree during real faults. The tests build on each other. */
import { appendFileSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Browser, BrowserContextOptions, Page } from "playwright-core";
import { afterAll, beforeAll, expect, it } from "vitest";
import { alertmanagerAlert, slackMessage } from "../../src/serve/monitor/notify/formats.ts";
import { mailText } from "../../src/serve/monitor/notify/mail.ts";
import type { ClusterState } from "../../src/serve/monitor/state.ts";
import type { Update } from "../../src/serve/web/protocol.ts";
import type { ClusterVerdict } from "../../src/engine/observe/verdict.ts";
import { startReceiver } from "../monitor/receiver.ts";
import { freePorts } from "../support/free-ports.ts";
import { needProgram } from "../support/programs.ts";
import { fillQuota } from "../harness/faults.ts";
import { expectText, expectUsable, newPage } from "./browser.ts";
import { launch, signIn } from "./chromium.ts";
import { ask, startServe, tokenIn } from "./served.ts";
import { LocalCluster } from "../harness/local/cluster.ts";
import { fill } from "../harness/local/data.ts";

const cluster = new LocalCluster("3.5.30");
const file = join(cluster.folder, "cluster.yaml");
const [port] = await freePorts(1);
const url = `http://127.0.0.1:${port}`;
const receiver = await startReceiver();
let browser: Browser;
let serving: ReturnType<typeof startServe>;

beforeAll(async () => {
  await cluster.start({ "quota-backend-bytes": String(16 << 20) });
  const notify = `notify: { after: 1s, webhooks: ["${receiver.url}"] }`;
  writeFileSync(join(cluster.folder, "serve.yaml"), `listen: ${port}\npace: { api: 1s, hosts: 1h }\n${notify}\n`);
  serving = startServe(cluster, []);
  browser = await launch(needProgram("chromium"));
  await serving.printed(url);
});

afterAll(async () => {
  await Promise.all([browser?.close(), serving?.end()]);
  receiver.close();
  await cluster.leave();
});

const eventually = <T>(read: () => Promise<T>) => expect.poll(read, { timeout: 120_000, interval: 300 });
const summary = async () => (await cluster.json<{ verdict: ClusterVerdict }>("status")).verdict.summary;

async function update(): Promise<Update> {
  const { text } = await ask(`${url}/api/events/trial`, { token: tokenIn(cluster.folder, "viewer") });
  return JSON.parse(text) as Update;
}

const state = async (): Promise<ClusterState> => (await update()).cluster!;

async function visit(user = "viewer", options?: BrowserContextOptions): Promise<Page> {
  const page = await newPage(browser, url, options);
  await signIn(page, url, tokenIn(cluster.folder, user));
  await page.getByRole("heading", { name: "trial", level: 1 }).waitFor();
  return page;
}

/** All but the past alerts and incidents, which tell of earlier states. */
const presentText = async (page: Page): Promise<string> =>
  (await page.locator("main > :not(:has(h2:text('Past ')))").allInnerTexts()).join("\n");

it("shows a backup of the command line without waiting for the turn of the vaults", async () => {
  await eventually(async () => (await state()).observed.backups.at).toBeDefined();
  await cluster.must("backup");
  await eventually(async () => (await state()).backups?.latestProven).toBeDefined();
});

it("does not miss a backup in its advice while it lists a proven one", async () => {
  await eventually(state).toMatchObject({ hashes: { verdict: "equal" }, advice: expect.any(Array) });
  appendFileSync(file, "backup: { every: 1d }\n");
  await eventually(async () => (await state()).backups?.everyMs).toBeDefined();
  expect((await state()).advice?.map(({ id }) => id)).not.toContain("backup-overdue");
});

it("drops the hashes of the former cluster after a restore", async () => {
  const before = await state();
  await cluster.must("restore", "--yes");
  await eventually(async () => (await state()).clusterId ?? before.clusterId).not.toBe(before.clusterId);
  expect((await state()).hashes?.revision).not.toBe(before.hashes?.revision);
  await eventually(state).toMatchObject({ health: "healthy", hashes: { verdict: "equal" } });
});

it("shows the cause and the log of a member that was stopped, a gap in its charts, and then a past alert", async () => {
  await cluster.stopMember("etcd-1");
  const page = await visit("operator");
  await expectText(
    page,
    /Cause\s+etcd-1 did not fail[^]*Evidence\s+.*received signal[^]*Next\s+.*quorate up/,
    ".finding",
  );
  await page.getByText("Log of etcd-1", { exact: true }).click();
  await expectText(page, "closed etcd server", ".log");
  await eventually(async () => (await state()).alerts).toContainEqual(
    expect.objectContaining({ subject: "etcd-1", cause: expect.objectContaining({ id: "stopped-by-signal" }) }),
  );
  await eventually(async () => (await update()).history?.members["etcd-0"]?.requestRate?.at(-1)).toBeGreaterThan(0);
  expect((await update()).history?.members["etcd-1"]?.requestRate?.at(-1)).toBeNull();
  // A person must first find out who has stopped it, so a fix would be refused.
  await eventually(async () => (await state()).unavailable?.fix).toBe("no-repair");
  const fix = await ask(`${url}/api/clusters/trial/fix/plan`, { token: tokenIn(cluster.folder, "operator"), body: {} });
  expect(JSON.parse(fix.text)).toMatchObject({ plan: { refused: true } });
  expect(await page.getByRole("button", { name: "Fix" }).count()).toBe(0);
  await expectText(page, "Defragment, Drill (a voter does not serve)");
  await expectUsable(page, "stopped");
  await cluster.must("up", "--yes");
  await expectText(page, /etcd-1 is not healthy[^]*Cause: etcd-1 did not fail/, "section:has(h2:text('Past alerts'))");
});

it("calls no member healthy under NOSPACE", async () => {
  await fillQuota(() => fill(cluster, 64, 64));
  const page = await visit();
  await expectText(page, /rejects writes under the alarm NOSPACE[^]*quorate recover-space/);
  // On a busy machine, members may miss the deadline of a single observation.
  await eventually(summary).toBe("the cluster rejects writes under the alarm NOSPACE");
  await eventually(() => presentText(page)).not.toContain("healthy");
  expect((await cluster.quorate("health")).stderr).toContain("0 of 3 members healthy");
  expect((await ask(`${url}/metrics`)).text).toContain('quorate_member_healthy{cluster="trial",member="etcd-0"} 0');
  await eventually(async () => (await state()).alerts.map(({ kind }) => kind)).toContain("alarm");
  await eventually(async () => (await state()).alerts.map(({ kind }) => kind)).not.toContain("member-down");
  await eventually(async () => (await state()).drift).toMatchObject({
    drifted: false,
    plan: { problems: [{ message: "the alarm NOSPACE" }] },
  });
  await expectUsable(page, "nospace");
});

it("names what fills the database, and the keys only to an operator", async () => {
  const page = await visit("operator", { colorScheme: "dark", locale: "ja-JP", viewport: { width: 360, height: 740 } });
  await expectText(page, /原因[^]*根拠\s+live keys and values are[^]*対処\s+.*quorate recover-space/, ".finding");
  await expectText(page, /^fill\/$/m, "td code");
  await page.getByLabel("期間").selectOption("3600000");
  await expectUsable(page, "nospace-phone-ja");
  const alarm = receiver.accepted.find(({ kind }) => kind === "alarm")!;
  for (const body of [mailText(alarm, ["ops"], undefined), slackMessage(alarm), alertmanagerAlert(alarm, 0)])
    expect(JSON.stringify(body)).toMatch(/Cause \(\w+\): .*Evidence: .*Repair: .*quorate recover-space/);
  expect(JSON.stringify([await update(), receiver.accepted])).not.toContain("fill/");
});

it("counts one survivor in one way, also after a restart with an invalid file", async () => {
  const text = readFileSync(file, "utf8");
  await serving.end("SIGTERM");
  for (const name of ["etcd-1", "etcd-2"]) await cluster.stopMember(name);
  await eventually(summary).toBe("no quorum: 1 of 3 voters answers, 2 are needed");
  writeFileSync(file, `${text}members: [`);
  try {
    serving = startServe(cluster, []);
    await serving.printed(url);
    const page = await visit();
    await expectText(page, /no quorum: 1 of 3 voters answers[^]*Cause\s+etcd-[12] did not fail/);
    await expectText(page, /observed with the last valid file[^]*Alerts:.*cluster-down/);
    await expectText(page, /etcd-0\s+▲ no leader[^]*etcd-1\s+✕ unhealthy/, "table");
    await page.getByText("Alerts:").click();
    await expectText(page, /critical no quorum.*etcd does not run on etcd-1 and etcd-2/, ".incident");
    expect(await presentText(page)).not.toContain("0 of 3");
    await expectUsable(page, "survivor");
    await page.getByRole("link", { name: "Plan" }).click();
    await expectText(page, "There is no plan while the cluster file is invalid.");
  } finally {
    writeFileSync(file, text);
  }
});
