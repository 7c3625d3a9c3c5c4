/** The first screen of a cluster in a real browser, with states that the test sets. */
import type { Page } from "playwright-core";
import { afterAll, expect, it } from "vitest";
import { figuresOf } from "../../src/serve/monitor/figures.ts";
import type { ClusterState, Incident } from "../../src/serve/web/protocol.ts";
import { needProgram } from "../support/programs.ts";
import { expectText, expectUsable, newPage } from "./browser.ts";
import { launch, signIn } from "./chromium.ts";
import { startSite, unobserved } from "./site.ts";
import { mebibyte, memberOf, roomy, silentMember, threeMembers } from "./three-members.ts";

const browser = await launch(needProgram("chromium"));
afterAll(() => browser.close());

const desktop = { width: 1280, height: 800 };
const phone = { width: 390, height: 844 };

async function open(state: ClusterState, viewport = desktop): Promise<Page> {
  const site = await startSite();
  site.states[0] = { ...state, figures: figuresOf(state.members) };
  const values = [1, 2];
  const columns = { latencyMs: values, dbBytes: values, lag: values, fsyncMs: values };
  site.monitor.history = () => ({ at: [0, 60_000], leaderChanges: [0, 0], members: { a: columns } });
  const page = await newPage(browser, site.url, { viewport });
  await signIn(page, site.url, site.operator);
  await page.locator(".figures").waitFor();
  return page;
}

async function bottomOf(page: Page, selector: string): Promise<number> {
  const box = await page.locator(selector).boundingBox();
  return box!.y + box!.height;
}

const incident: Incident = {
  id: "one",
  began: Date.now() - 60_000,
  entries: [{ at: Date.now() - 60_000, kind: "noticed", reason: { id: "noticed", text: "c does not serve" } }],
};

const degraded: ClusterState = {
  ...threeMembers,
  health: "degraded",
  verdict: { summary: "2 of 3 voters serve", causes: [] },
  quorum: { voters: 3, needed: 2, answering: 2, live: 2, spare: 0 },
  members: [memberOf("a"), memberOf("b"), silentMember("c")],
  incidents: [incident],
};

it("opens the only cluster directly, and keeps the list of clusters", async () => {
  const page = await open(threeMembers);
  expect(page.url()).toMatch(/#\/clusters\/prod$/);
  await page.getByRole("link", { name: "Clusters" }).click();
  await expectText(page, /^Clusters$/, "h1");
  await expectText(page, "prod", ".fleet");
});

it("lists several clusters", async () => {
  const site = await startSite();
  site.states.push({ ...unobserved, id: "stage" });
  const page = await newPage(browser, site.url);
  await signIn(page, site.url, site.viewer);
  await expectText(page, /prod[^]*stage/, ".fleet");
});

it.each([desktop, phone])("has the figures and members on the first screen after an incident: %j", async (viewport) => {
  const page = await open({ ...threeMembers, incidents: [{ ...incident, ended: Date.now() }] }, viewport);
  await expectText(page, /3 \/ 3[^]*10 % of 1\sGiB[^]*8\sGiB[^]*≤ 4\sms[^]*2 hr\. ago/, ".figures");
  await expectText(page, "resolved", ".incident");
  expect(await page.locator(".figures > .good").count()).toBe(5);
  expect(await bottomOf(page, ".members")).toBeLessThanOrEqual(viewport.height);
  expect(await bottomOf(page, "main")).toBeLessThan(2_500);
  await expectUsable(page, `first-screen-${viewport.width}`);
});

it("puts an open incident first, and calls no figure good that a member lacks", async () => {
  const page = await open(degraded);
  expect(await bottomOf(page, ".incident")).toBeLessThan(await bottomOf(page, ".figures"));
  await expectText(page, /2 \/ 3\s+▲ degraded[^]*2 of 3 members known/, ".figures");
  expect(await page.locator(".figures > .good dt").allInnerTexts()).toEqual(["Restore-tested backup"]);
});

it("says of each figure that is not known that it is unknown", async () => {
  const page = await open(unobserved);
  expect(await page.locator(".figures .value").allInnerTexts()).toEqual(Array.from({ length: 5 }, () => "unknown"));
});

it("names in words what is wrong with a figure", async () => {
  const host = { reachable: true, disks: [{ ...roomy, freeBytes: 0, state: "full" }] } as const;
  const members = [
    memberOf("a", { dbBytes: 900 * mebibyte }),
    memberOf("b", { host }),
    memberOf("c", { fsyncMs: 1024 }),
  ];
  const page = await open({ ...threeMembers, members, backups: { ...threeMembers.backups!, overdue: true } }, phone);
  await expectText(page, /▲ near the quota[^]*✕ disk full\s+b[^]*▲ slow[^]*✕ overdue/, ".figures");
  await expectUsable(page, "figures-in-trouble");
});

it("draws three charts, and the others on request", async () => {
  const page = await open(threeMembers);
  await expect.poll(() => page.locator("figure").count()).toBe(3);
  await page.getByText("More charts").click();
  await expect.poll(() => page.locator("figure").count()).toBe(8);
});

it("offers no action that the server rules out, and says why", async () => {
  const unavailable = { fix: "no-repair", defragment: "voter-down", drill: "voter-down", backup: "busy" } as const;
  const page = await open({ ...degraded, unavailable });
  expect(await page.locator(":is(.actions, .incident) button:visible").allInnerTexts()).toEqual([
    "Apply…",
    "Back up…",
    "Read now",
  ]);
  expect(await page.getByRole("button", { name: "Back up" }).isDisabled()).toBe(true);
  await expectText(page, "Defragment, Drill (a voter does not serve)");
});

it("shows commands as code, and keeps a single backtick and markup as text", async () => {
  const error = "run `quorate <b>status</b>`, since it`s odd";
  const page = await open({
    ...threeMembers,
    observed: { ...threeMembers.observed, api: { everyMs: 1, stale: true, error } },
  });
  await page.getByRole("link", { name: "Settings" }).click();
  await expectText(page, "run quorate <b>status</b>, since it`s odd", "td");
  await expectText(page, "quorate <b>status</b>", "td code");
});
