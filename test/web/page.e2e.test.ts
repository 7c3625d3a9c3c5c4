/** The page in a real browser, served by the built command, in front of a real cluster. The tests build on each other. */
import { appendFileSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Browser, BrowserContextOptions, Page } from "playwright-core";
import { afterAll, beforeAll, expect, it, onTestFinished } from "vitest";
import { loadSpec, openClusterApi } from "../../src/index.ts";
import { LocalOperator } from "../cli/quorate.ts";
import { said } from "../support/ended.ts";
import { freePorts } from "../support/free-ports.ts";
import { needProgram } from "../support/programs.ts";
import { until } from "../support/until.ts";
import { expectText, expectUsable, newPage } from "./browser.ts";
import { launch, signIn } from "./chromium.ts";
import { ask, startServe, tokenIn } from "./served.ts";

const operator = new LocalOperator();
const at = (name: string): string => join(operator.folder, name);
const [port] = await freePorts(1);
const url = `http://127.0.0.1:${port}`;
const canary = "canary-7f3a";
let browser: Browser;
let serving: ReturnType<typeof startServe>;

beforeAll(async () => {
  await operator.init();
  appendFileSync(at("cluster.yaml"), "backup: { every: 1d }\n");
  const up = await operator.quorate("up", "--yes");
  expect(up.code, said(up)).toBe(0);
  const notify = `notify: { after: 1s, webhooks: ["http://127.0.0.1:1/${canary}"] }`;
  writeFileSync(at("serve.yaml"), `listen: ${port}\npace: { api: 1s, standby: 1s }\n${notify}\n`);
  writeFileSync(at("browser"), `#!/bin/sh\nprintf %s "$*" > opened\n`, { mode: 0o755 });
  serving = startServe(operator, ["--open"], { BROWSER: at("browser") });
  browser = await launch(needProgram("chromium"));
  await serving.printed(url);
});

afterAll(async () => {
  await Promise.all([browser?.close(), serving?.end()]);
  await operator.leave();
});

async function visit(user: string, options?: BrowserContextOptions): Promise<Page> {
  const page = await newPage(browser, url, options);
  await signIn(page, url, tokenIn(operator.folder, user));
  await page.getByRole("heading", { name: "trial", level: 1 }).waitFor();
  return page;
}

async function agree(page: Page): Promise<void> {
  await page.getByLabel("Type “trial” to confirm").fill("trial");
  await page.keyboard.press("Enter");
}

function setSnapshotCount(count: number): void {
  const text = readFileSync(at("cluster.yaml"), "utf8");
  const etcd = `etcd: { version: 3.5.30, settings: { snapshot-count: ${count} } }\n`;
  writeFileSync(at("cluster.yaml"), text.replace(/^etcd:.*\n( .*\n)*/m, etcd));
}

it("signs in once with --open, with no secret in the browser's arguments or in the log", async () => {
  await expect.poll(() => readFileSync(at("opened"), "utf8"), { timeout: 60_000 }).toMatch(/^\/\S+\/sign-in\.html$/);
  const [first, second] = [await newPage(browser, url), await newPage(browser, url)];
  for (const [page, route, text] of [
    [first, "clusters/trial", "3 of 3 voters, 1 to spare"],
    [second, "", "used up"],
  ] as const) {
    await page.goto(`file://${readFileSync(at("opened"), "utf8")}`, { waitUntil: "commit" });
    await page.waitForURL(`${url}/#/${route}`);
    await expectText(page, text);
  }
  await expectUsable(second, "sign-in");
  expect(serving.output()).not.toContain("code=");
});

it("applies only the plan that was shown and agreed to, and shows the run as it happens", async () => {
  const page = await visit("operator");
  await expectText(page, /Restore-tested backup\s+(now|\d)/);
  setSnapshotCount(20_000);
  await page.getByRole("link", { name: "Plan" }).click();
  await expectText(page, /to spare[^]*\+.*snapshot-count=20000/);
  await page.getByRole("button", { name: "Apply" }).press("Enter");
  await page.getByLabel("to confirm").fill("yes");
  expect(await page.getByRole("button", { name: "Start" }).isDisabled()).toBe(true);
  await expectText(page, /snapshot-count\s+.+ → 20000\s+etcd-0, etcd-1, etcd-2/, "dialog .settings");
  await expectUsable(page, "consent");
  setSnapshotCount(30_000);
  await agree(page);
  await expectText(page, /E_CHANGED[^]*snapshot-count=30000/, "dialog");
  await agree(page);
  await expectText(page, /Result\s+○ running/);
  await expectText(page, /Result\s+✓ done/);
  expect((await operator.quorate("plan")).code).toBe(0);
  expect((await operator.quorate("log", "--json")).stdout).toContain("operator from 127.0.0.1");
});

it.each(["Back up", "Drill"])("starts the action %s", async (name) => {
  const page = await visit("operator");
  await page.getByRole("button", { name }).click();
  await agree(page);
  await expectText(page, /Result\s+✓ done/);
});

it("rehearses a restore from the view of backups, and shows the result there", async () => {
  const page = await visit("operator");
  await expectText(page, /Restore-tested backup\s+(now|\d)/);
  await page.getByRole("link", { name: "Backups" }).click();
  await expectText(page, "No rehearsal of a restore is recorded.");
  await page.getByRole("button", { name: "Rehearse a restore" }).click();
  await agree(page);
  await expectText(page, /Result\s+✓ done/);
  await page.getByRole("link", { name: "Backups" }).click();
  await expectText(page, /✓ would work[^]*Expected outage\s+\d/);
  await expectUsable(page, "rehearsed");
});

it("defragments after a compaction", async () => {
  const spec = await loadSpec(at("cluster.yaml"));
  const api = await openClusterApi(spec);
  onTestFinished(() => api.close());
  const member = api.cluster.member(spec.members[0]!.client.url);
  const { kv } = await member.keys();
  for (let count = 0; count < 110; count += 1) await kv.put("big", "x".repeat(1 << 20));
  await operator.quorate("compact", "--keep", "0", "--yes");
  // etcd counts pages as free only after further commits.
  await until(() => kv.put("big", "").then(async () => (await member.status(30_000)).dbSizeInUse < 10e6));
  const page = await visit("operator");
  await page.getByRole("button", { name: "Defragment" }).click();
  await agree(page);
  await expectText(page, /Result\s+✓ done/);
  expect((await member.status(30_000)).dbSize).toBeLessThan(10e6);
});

it.each([
  ["light", "operator", { colorScheme: "light" }],
  ["dark-phone-ja", "viewer", { colorScheme: "dark", locale: "ja-JP", viewport: { width: 360, height: 740 } }],
] as const)("shows every view (%s, %s)", async (look, user, options) => {
  setSnapshotCount(40_000);
  const page = await visit(user, options);
  const isOperator = user === "operator";
  const views = [
    ["clusters/trial/plan", "snapshot-count=40000", "ファイルと差異あり"],
    ["clusters", "3 of 3 voters", "3 台中 3 台"],
    ["audit", /operator\s+Apply: trial\s+✓ done Show the run/, "E_FORBIDDEN"],
    ["clusters/trial/overview", "leader · 1 vote", "リーダー · 1 票"],
    ["clusters/trial/members/etcd-1", /Free disk space\s+\d/, /ディスク空き容量\s+\d/],
    ["clusters/trial/backups", "✓ restore-tested", "✓ テストリストア済み"],
    ["clusters/trial/drills", /✓ passed[^]*Longest stall/, /✓ 合格[^]*最長の停止時間[^]*読み書きが線形化可能である/],
    ["clusters/trial/certificates", "✓ valid", "✓ 有効"],
    ["clusters/trial/advice", "Source:", "出典:"],
    ["clusters/trial/settings", "snapshot-count", "スケジュール"],
    ["clusters/trial/runs", "quorate up --yes", "所要時間"],
  ] as const;
  for (const [route, english, japanese] of views) {
    await page.goto(`${url}/#/${route}`);
    await expectText(page, isOperator ? english : japanese);
    await expectUsable(page, `${look}-${route.split("/").at(-1)}`);
  }
  await page.locator("td a").first().click();
  await page.getByRole("log").waitFor();
  await expectUsable(page, `${look}-run`);
  expect(await page.locator("main button").count()).toBe(isOperator ? 4 : 0);
});

it.each(["SIGSTOP", "SIGKILL"] as const)("reports a connection lost by %s, and returns signed in", async (signal) => {
  const page = await visit("viewer", { colorScheme: "dark" });
  await expectText(page, "healthy", "[role=status]");
  serving.child.kill(signal);
  await expectText(page, "No connection to quorate serve", "[role=alert]");
  await expectText(page, "unknown", "[role=status]");
  await expectUsable(page, "lost");
  await serving.end();
  serving = startServe(operator, []);
  await expectText(page, "healthy", "[role=status]");
  expect(await page.getByRole("alert").count()).toBe(0);
});

it("stands by when it is started twice, and takes over", async () => {
  const [first, second] = [serving, startServe(operator, ["--json"])];
  serving = second;
  await second.printed(`standing by: process ${first.child.pid} `).finally(() => first.child.kill());
  await second.printed('"type":"serving"');
  expect((await ask(`${url}/metrics`)).text).toContain('cluster="trial"');
});

it("shows a cluster that is down, with no secret in its answers or its log", async () => {
  const page = await visit("operator", { colorScheme: "dark" });
  await operator.quorate("stop", "--yes");
  await expectText(page, "down", "[role=status]");
  await expectText(page, "cluster-down", ".incident");
  expect(await page.getByRole("button", { name: /Back up|Defragment|Drill/ }).count()).toBe(0);
  await expectUsable(page, "down");
  const token = tokenIn(operator.folder, "operator");
  const answers = await Promise.all(
    ["api/events/trial", "api/audit", "metrics"].map((path) => ask(`${url}/${path}`, { token })),
  );
  for (const text of [...answers.map(({ text }) => text), serving.output()])
    expect([canary, token, "PRIVATE KEY"].filter((secret) => text.includes(secret))).toEqual([]);
  await page.getByRole("button", { name: "Sign out" }).click();
  await expectText(page, "Sign in");
});

it("ends with 0 at SIGTERM, and leaves an audit trail in which a missing line is found", async () => {
  expect(await serving.end("SIGTERM")).toBe(0);
  const { file } = await operator.json<{ file: string }>("serve", "--audit");
  writeFileSync(file, readFileSync(file, "utf8").replace(/.*"requested".*\n/, ""));
  expect(await operator.quorate("serve", "--audit")).toMatchObject({
    code: 1,
    stderr: expect.stringContaining("E_AUDIT"),
  });
});
