/** The card of an incident and the marks on charts in a real browser, with states that the test sets. */
import { afterAll, expect, it } from "vitest";
import type { Alert, ClusterState, Incident } from "../../src/serve/web/protocol.ts";
import { needProgram } from "../support/programs.ts";
import { expectText, expectUsable, newPage } from "./browser.ts";
import { launch, signIn } from "./chromium.ts";
import { learnerLeft } from "./learner-left.ts";
import { startSite, unobserved } from "./site.ts";

const browser = await launch(needProgram("chromium"));
afterAll(() => browser.close());

const minuteMs = 60_000;
const began = Date.now() - 3 * minuteMs;
const phone = { width: 360, height: 740 };

async function overviewOf(state: ClusterState, user: "operator" | "viewer" = "operator", locale = "en-US") {
  const site = await startSite();
  site.states[0] = state;
  const page = await newPage(browser, site.url, { viewport: phone, locale });
  await signIn(page, site.url, site[user]);
  await page.goto(`${site.url}/#/clusters/prod/overview`);
  const changed = (): void => site.listeners.forEach((listener) => listener({ type: "state", id: "prod" }));
  return { site, page, changed };
}

const alertOf = (kind: string, subject: string, since: number): Alert => ({
  kind,
  subject,
  since,
  severity: "warning",
  message: `message of ${kind}`,
  next: "quorate status",
});

const incident: Incident = {
  id: "one",
  began,
  member: "a",
  cause: { id: "data-missing", what: "the data of a is gone", certainty: "certain", evidence: [], next: "rebuild it" },
  entries: [
    { at: began, kind: "noticed", reason: { id: "noticed", text: "a does not serve" } },
    { at: began + minuteMs, kind: "acting", reason: { id: "rebuild", text: "a is rebuilt in place" }, run: "r1" },
  ],
};

const repair = { run: "r1", at: began + minuteMs, operator: "serve", command: "quorate rebuild a", steps: 1 };

const degraded: ClusterState = {
  ...unobserved,
  health: "degraded",
  verdict: { summary: "2 of 3 voters serve", causes: [], next: "run `quorate doctor`" },
  members: [{ name: "a", url: "", role: "silent", healthy: false, desired: true }],
  alerts: [
    alertOf("certificate-due", "", began - 60 * minuteMs),
    alertOf("database-full", "a", began - 60 * minuteMs),
    alertOf("member-down", "a", began),
    alertOf("schedule-failed", "backup", began + minuteMs),
  ],
  incidents: [incident],
  runs: [{ ...repair, outcome: "running" }],
};

it(
  "folds an incident's alerts and run into one card, and leaves out advice during the repair",
  { tags: ["promise/incidents"] },
  async () => {
    const { page } = await overviewOf(degraded);
    await expectText(
      page,
      /being repaired[^]*the data of a is gone[^]*a is rebuilt in place Show the run/,
      ".incident",
    );
    await expectText(page, /database-full a.*member-down a.*schedule-failed backup/s, ".incident");
    expect(await page.locator("main > .notice").allInnerTexts()).toEqual([expect.stringContaining("certificate-due")]);
    expect(await page.locator(".incident").innerText()).not.toMatch(/rebuild it|quorate doctor|Fix/);
    await expectUsable(page, "repairing-phone");
  },
);

it.each([
  ["en-US", "Next", "Pause healing"],
  ["ja-JP", "対処", "自己修復を一時停止"],
])("has the present cause, one next step and the pause on a phone's first screen: %s", async (locale, next, pause) => {
  const { page } = await overviewOf(learnerLeft, "operator", locale);
  await expectText(page, /c is still a learner[^]*doctor --fix[^]*a was killed/, ".incident");
  await expectUsable(page, `learner-phone-${locale}`);
  expect(await page.locator(".incident code:visible").allInnerTexts()).toEqual(["quorate doctor --fix"]);
  for (const part of [page.getByRole("button", { name: pause }), page.locator(`dt:text-is("${next}"):visible + dd`)]) {
    const box = await part.boundingBox();
    expect(box!.y + box!.height).toBeLessThanOrEqual(phone.height);
  }
  await page.setViewportSize({ width: 1200, height: 800 });
  await expectUsable(page, `learner-${locale}`);
});

it.each([
  [undefined, /resolved[^]*What is left\s+Nothing/],
  ["add the spare to the file", /needs a person[^]*What is left\s+add the spare to the file/],
])("tells what is left of an incident that has ended: %s", async (left, text) => {
  const { page } = await overviewOf({ ...unobserved, incidents: [{ ...incident, ended: Date.now(), left }] });
  await expectText(page, text, ".incident");
});

it("offers a viewer neither the fix nor the pause", async () => {
  const healing = { mode: "on", graceMs: 1, spares: [], actionsToday: 0, mostPerDay: 3, decisions: [] } as const;
  const { page } = await overviewOf({ ...degraded, runs: [], healing }, "viewer");
  await expectText(page, /Incident[^]*Self-healing/);
  expect(await page.locator("main button").count()).toBe(0);
});

it("labels the time axis at every span, and lists the alerts, runs and elections that it marks", async () => {
  const { site, page, changed } = await overviewOf(degraded);
  await page.evaluate(`{
    const { fillText, clearRect } = CanvasRenderingContext2D.prototype;
    Object.assign(CanvasRenderingContext2D.prototype, {
      clearRect(...args) { this.canvas.texts = []; clearRect.apply(this, args); },
      fillText(text, ...args) { this.canvas.texts?.push(text); fillText.call(this, text, ...args); },
    });
    undefined;
  }`);
  const times = (): Promise<number> =>
    page.evaluate(`document.querySelector("canvas")?.texts?.filter((text) => /\\d:\\d/.test(text)).length ?? 0`);
  // Just before a full five minutes, so that a step of that length would give no label.
  const end = Math.floor(Date.now() / (5 * minuteMs)) * 5 * minuteMs - 1;
  for (const minutes of [1, 2, 3, 4, 5, 7, 10]) {
    const values = [1, minutes];
    const members = { a: { latencyMs: values, dbBytes: values, lag: values } };
    site.monitor.history = () => ({ at: [end - minutes * minuteMs, end], leaderChanges: [0, 0], members });
    changed();
    await expectText(page, `${minutes} ms`, ".u-value");
    expect(await times(), `${minutes} minutes`).toBeGreaterThanOrEqual(2);
  }
  const at = [began - minuteMs, began, began + 2 * minuteMs];
  const members = { a: { latencyMs: [1, 2, 3], dbBytes: [1, 2, 3], lag: [0, 0, 0] } };
  site.monitor.history = () => ({ at, leaderChanges: [4, null, 5], members });
  changed();
  await page.getByText("Events in this period: 6").click();
  for (const text of ["the leader has changed", "quorate rebuild a", "message of member-down"])
    await expectText(page, text, ".events");
});

it("calls no person's run a repair", async () => {
  const entry = { at: began, kind: "acting", reason: { id: "run", text: "quorate compact" }, run: "r1" } as const;
  const { page } = await overviewOf({ ...degraded, incidents: [{ ...incident, entries: [entry] }] });
  await expectText(page, /being changed[^]*quorate compact/, ".incident");
});
