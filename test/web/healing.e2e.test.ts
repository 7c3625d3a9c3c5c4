/** The page during a real loss of data, which an operator fixes once and `quorate serve` heals once. */
import { appendFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Browser, BrowserContextOptions, Page } from "playwright-core";
import { afterAll, beforeAll, expect, it } from "vitest";
import { freePorts } from "../support/free-ports.ts";
import { needProgram } from "../support/programs.ts";
import { harm } from "../harness/harms.ts";
import { expectText, expectUsable, newPage } from "./browser.ts";
import { launch, signIn } from "./chromium.ts";
import { startServe, tokenIn } from "./served.ts";
import { LocalCluster } from "../harness/local/cluster.ts";

const cluster = new LocalCluster("3.5.30");
const [port] = await freePorts(1);
const url = `http://127.0.0.1:${port}`;
let browser: Browser;
let serving: ReturnType<typeof startServe>;

beforeAll(async () => {
  await cluster.start();
  await cluster.etcdctl("put", "/kept", "yes");
  appendFileSync(join(cluster.folder, "cluster.yaml"), "heal: { mode: on, grace: 3s }\n");
  writeFileSync(join(cluster.folder, "serve.yaml"), `listen: ${port}\npace: { api: 1s }\nnotify: { after: 1s }\n`);
  serving = startServe(cluster, []);
  browser = await launch(needProgram("chromium"));
  await serving.printed(url);
});

afterAll(async () => {
  await Promise.all([browser?.close(), serving?.end()]);
  await cluster.leave();
});

async function visit(options?: BrowserContextOptions): Promise<Page> {
  const page = await newPage(browser, url, options);
  await signIn(page, url, tokenIn(cluster.folder, "operator"));
  await page.getByRole("heading", { name: "trial", level: 1 }).waitFor();
  return page;
}

const loseData = (member: string): Promise<void> => harm(cluster, "directory removed", [member]);

async function expectWhole(): Promise<void> {
  expect((await cluster.etcdctl("member", "list")).match(/, started, .*, false$/gm)).toHaveLength(3);
  expect(await cluster.etcdctl("get", "/kept", "--print-value-only")).toBe("yes\n");
}

it("heals once the pause is lifted, and tells the cause and each step in one card", async () => {
  const page = await visit();
  await page.getByRole("button", { name: "Pause healing" }).click();
  await expectText(page, /operator from \S+ has paused self-healing until/);
  await loseData(await cluster.nameOf("leader"));
  await expectText(page, /Cause[^]*data[^]*waiting[^]*paused[^]*member-down/, ".incident");
  expect(await page.locator("main > .notice").count()).toBe(0);
  await expectUsable(page, "healing-paused");
  await page.getByRole("button", { name: "Resume healing" }).click();
  await expectText(page, /repairing[^]*✓ done/, ".incident");
  await expectWhole();
  await expectText(page, /resolved[^]*What is left\s+Nothing/, ".incident");
  await expectText(page, /Alert\s*Election\s*Run/, ".events");
  await expectUsable(page, "healed");
  const phone = await visit({ colorScheme: "dark", locale: "ja-JP", viewport: { width: 360, height: 740 } });
  await expectText(phone, "解決済み", ".incident");
  await expectUsable(phone, "healed-phone-ja");
});

it("lets an operator fix a member while healing is paused", async () => {
  const page = await visit({ viewport: { width: 360, height: 740 } });
  await page.getByRole("button", { name: "Pause healing" }).click();
  await expectText(page, "has paused self-healing");
  await loseData("etcd-1");
  await expectText(page, /^Incident[^]*Cause[^]*data/, ".incident");
  await page.getByRole("button", { name: "Fix" }).click();
  await page.getByLabel("Type “trial” to confirm").fill("trial");
  await expectUsable(page, "fix-phone");
  await page.getByRole("button", { name: "Start" }).click();
  await expectText(page, /Result\s+✓ done/);
  await expectWhole();
  await page.getByRole("link", { name: "Overview" }).click();
  await expectText(page, /○ started\s.*quorate doctor --fix/, ".incident");
});
