/** The page in a real browser, behind TLS, for hosts that `quorate serve` reaches over SSH. The tests build on each other. */
import type { ChildProcess } from "node:child_process";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Browser, Page } from "playwright-core";
import { afterAll, beforeAll, expect, test } from "vitest";
import { needProgram } from "../support/programs.ts";
import { until } from "../support/until.ts";
import { expectText, expectUsable, newPage } from "../web/browser.ts";
import { launch, signIn } from "../web/chromium.ts";
import { tokenIn } from "../web/served.ts";
import { createLab, type Lab } from "./lab.ts";
import { inside } from "./network.ts";
import { Operator } from "./operator.ts";

const chromium = needProgram("chromium");
const url = "https://127.0.0.1:9379";

let lab: Lab;
let operator: Operator;
let serving: ChildProcess;
let browser: Browser;

async function pageAt(path: string): Promise<Page> {
  // serve's own CA is in no store of the browser. test/lab/serve-unit verifies its certificate.
  const page = await newPage(browser, url, { ignoreHTTPSErrors: true });
  await signIn(page, url, tokenIn(operator.folder, "operator"));
  await page.goto(`${url}/#/${path}`);
  return page;
}

beforeAll(async () => {
  lab = await createLab();
  operator = await Operator.of(lab);
  await operator.exits(0, ["up", "--yes"]);
  writeFileSync(join(operator.folder, "serve.yaml"), "pace: { api: 1s }\nnotify: { after: 3s }\n");
  let log = "";
  serving = operator.start(["serve", "--listen", "0.0.0.0:9379"]);
  for (const stream of [serving.stdout, serving.stderr]) stream?.on("data", (text) => (log += text));
  await until(() => log.includes("https://"));
  const inLab = join(lab.folder, "chromium");
  writeFileSync(inLab, `#!/bin/sh\nexec ${inside(lab.name, [chromium]).join(" ")} "$@"\n`, { mode: 0o755 });
  browser = await launch(inLab);
});
afterAll(async () => {
  await browser?.close();
  serving?.kill("SIGKILL");
  await lab.destroy();
});

test("a dead member's view leads with the cause, Fix starts it, and the audit trail says who did that", async () => {
  await lab.host("etcd-host1").must("systemctl stop etcd");
  const page = await pageAt("clusters/lab/members/etcd-host1");
  await expectText(page, /etcd does not run on etcd-host1[^]*ECONNREFUSED/);
  await page.getByRole("button", { name: "Fix…" }).click();
  await page.getByLabel("Type “lab” to confirm").fill("lab");
  await page.keyboard.press("Enter");
  await expectText(page, /Result\s+✓ done/);
  expect(await lab.host("etcd-host1").must("systemctl is-active etcd")).toBe("active\n");
  await page.goto(`${url}/#/audit`);
  await expectText(page, /operator\s+Fix: lab\s+✓ done Show the run[^]*operator\s+Sign in\s+✓ done/);
  expect(await page.locator("main").innerText()).not.toContain("/api/");
  await page.goto(`${url}/#/clusters/lab/overview`);
  await expectText(page, "Last incident");
});

test("an incident that gets worse keeps both members, the outage, and what its recovery gave up", async () => {
  const page = await pageAt("clusters/lab/overview");
  await lab.host("etcd-host2").must("kill -STOP $(systemctl show --value -p MainPID etcd)");
  await expectText(page, /noticed\s+etcd-host2 does not respond/, ".incident");
  await lab.host("etcd-host1").powerLoss();
  await expectText(page, /worse\s+etcd-host1 does not respond/, ".incident");
  await lab.host("etcd-host2").powerLoss();
  await operator.quorate(["recover", "--gone", "etcd-host2", "--gone", "etcd-host1", "--yes", "--name", "lab"]);
  await expectText(page, /What was lost\s+any writes after entry \d+ of etcd-host0/, ".incident");
  await expectText(page, /worse\s+no quorum/, ".incident");
  await expectUsable(page, "worse-on-hosts");
});
