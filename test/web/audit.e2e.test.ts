/** The audit trail in a real browser, and what the page does when `quorate serve` refuses or is away. */
import { afterAll, expect, it } from "vitest";
import { QuorateError } from "../../src/base/errors/errors.ts";
import type { RunView } from "../../src/serve/web/protocol.ts";
import { needProgram } from "../support/programs.ts";
import { expectText, expectUsable, newPage } from "./browser.ts";
import { launch, signIn } from "./chromium.ts";
import { startSite } from "./site.ts";
import { threeMembers } from "./three-members.ts";

const browser = await launch(needProgram("chromium"));
afterAll(() => browser.close());

const body = { digest: "abc", name: "prod" };

async function signedIn(path: string, options: Parameters<typeof newPage>[2] = {}) {
  const site = await startSite();
  site.states[0] = threeMembers;
  const page = await newPage(browser, site.url, options);
  await signIn(page, site.url, site.operator);
  await page.goto(`${site.url}/#/${path}`);
  return { site, page };
}

it("lists each action once with its run's outcome, leaves reads out, and pages back to the first", async () => {
  const { site, page } = await signedIn("clusters");
  site.monitor.run = async (_, run) => ({ outcome: run === "run-120" ? "failed" : "done" }) as RunView;
  for (let count = 0; count < 120; count += 1) {
    await site.ask("/api/events", { token: site.viewer });
    await site.ask("/api/clusters/prod/backup/plan", { token: site.operator, body });
    await site.ask("/api/clusters/prod/backup", { token: site.operator, body });
  }
  await site.ask("/api/clusters/prod/drill", { token: site.viewer, body });
  await page.goto(`${site.url}/#/audit`);
  await expectText(page, /viewer\s+Drill: prod\s+✕ refused E_FORBIDDEN.*\n.*operator\s+Back up: prod\s+✕ failed/);
  await expectUsable(page, "audit");
  const links = (): Promise<string[]> =>
    page.locator("td a").evaluateAll((all) => all.map((link) => link.getAttribute("href")?.split("/").at(-1) ?? ""));
  const runs = await links();
  for (const first of ["run-71", "run-21"]) {
    await page.getByRole("button", { name: "Older" }).click();
    await expect.poll(async () => (await links())[0], { timeout: 60_000 }).toBe(first);
    runs.push(...(await links()));
  }
  expect(runs).toEqual(Array.from({ length: 120 }, (_, index) => `run-${120 - index}`));
  await expectText(page, /operator\s+Sign in\s+✓ done/);
  expect(await page.getByRole("button", { name: "Older" }).count()).toBe(0);
});

it("stays signed in, and says so, until the server has ended the session", async () => {
  const { site, page } = await signedIn("clusters");
  const token = String(await page.evaluate("localStorage.getItem('session')"));
  await page.route("**/api/sign-out", (route) => route.abort(), { times: 1 });
  await page.getByRole("button", { name: "Sign out" }).click();
  await expectText(page, "You are still signed in", "header");
  await page.getByRole("button", { name: "Sign out" }).click();
  await expectText(page, "Sign in");
  expect((await site.ask("/api/events", { token })).status).toBe(401);
});

it("lets a refused dialog try again, and keeps it while its tab is hidden", async () => {
  const { site, page } = await signedIn("clusters/prod/overview");
  const { prepare } = site.monitor;
  site.monitor.prepare = () => Promise.reject(new QuorateError("E_LOCKED", "another run has the lock"));
  await page.getByRole("button", { name: "Back up…" }).click();
  await expectText(page, "E_LOCKED", "dialog");
  for (const hidden of [true, false]) {
    await page.evaluate(`Object.defineProperty(document, "hidden", { value: ${hidden}, configurable: true });
      document.dispatchEvent(new Event("visibilitychange"))`);
    await page.locator(hidden ? "main.outdated" : "main:not(.outdated)").waitFor();
  }
  site.monitor.prepare = async (id, action) => {
    const prepared = await prepare(id, action);
    return { ...prepared, plan: { ...prepared.plan, summary: "the second plan" } };
  };
  await page.getByRole("button", { name: "Try again" }).click();
  await expectText(page, "the second plan", "dialog");
});

it("says once in Japanese what stays in English, and has every tab on a phone's screen", async () => {
  const { page } = await signedIn("clusters/prod/settings", { locale: "ja", viewport: { width: 360, height: 740 } });
  await expectText(page, "英語で表示されます", "footer");
  for (const link of await page.locator(".tabs a, header a").all()) {
    const { x = 0, width = Infinity, height = 0 } = (await link.boundingBox()) ?? {};
    expect([x + width <= 360, height >= 24]).toEqual([true, true]);
  }
  await page.getByRole("link", { name: "監査ログ" }).click();
  await expectText(page, /サインイン\s+(結果\s+)?✓ 完了/);
});
