/** The report of `drill --html` in a real browser, opened as a file. */
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { afterAll, expect, it } from "vitest";
import { writeDrillReport } from "../../src/cli/report-file.ts";
import type { DrillReport } from "../../src/index.ts";
import { timelineOf } from "../../src/jobs/drill/conclude.ts";
import { needProgram } from "../support/programs.ts";
import { soundHistory } from "../workload/sample-history.ts";
import { expectText, expectUsable, newPage } from "./browser.ts";
import { launch } from "./chromium.ts";
import { newFolder } from "./site.ts";

const browser = await launch(needProgram("chromium"));
afterAll(() => browser.close());

const bad = `'"></pre></title></script><img src=x onerror=alert(1)><a href=//x>`;
const counts = { writes: 60, reads: 60, watchEvents: 80, retried: 1, failed: 0, lost: 0 };
const ofRelease: DrillReport = {
  run: "1",
  cluster: bad,
  at: "2030-01-01T00:00:00.000Z",
  fault: "kill-leader",
  member: bad,
  version: bad,
  verdict: "held",
  findings: [],
  ...counts,
};
const violated: DrillReport = {
  ...ofRelease,
  run: bad,
  fault: "lose-host",
  verdict: "violated",
  findings: [{ kind: "spare-votes", count: 1, examples: [bad] }],
  longestStallMs: 1_500,
  promises: [{ id: "spare-votes", promised: "healing makes a spare a voter", seen: bad, isKept: false }],
  notes: [bad],
  advice: [bad],
  members: [{ name: bad, version: bad, electionMs: 1_000, preVote: false }],
  spare: { name: bad, endpoint: bad },
  timeline: timelineOf(soundHistory(), [
    { kind: "fault", name: bad, from: 100, to: 700 },
    { kind: "election", name: bad, from: 300 },
    { kind: "repair", name: bad, from: 400, to: 700 },
  ]),
};

it.each([
  ["desktop", { viewport: { width: 1200, height: 800 } }],
  ["phone", { viewport: { width: 360, height: 700 }, colorScheme: "dark" as const }],
])("is usable on a %s, draws its charts, and keeps names from outside as text", async (name, options) => {
  const path = join(newFolder(), "report.html");
  const leftOut = [{ fault: "isolate-leader", why: bad, next: bad }] as const;
  await writeDrillReport(path, { cluster: bad, drills: [ofRelease, violated], leftOut, isWhole: false });
  const page = await newPage(browser, "file:", options);
  await page.goto(pathToFileURL(path).href);
  await expectText(page, "lose-host was violated; 1 drill passed; 1 skipped; 6 not run");
  await expectText(page, `spare-votes (1): ${bad}`);
  await expect.poll(() => page.locator("canvas").count()).toBe(2);
  expect(await page.locator("img, a:not([href^='#'])").count()).toBe(0);
  await expectUsable(page, `drill-report-${name}`);
});

it("has the peak of the latency in its legend", async () => {
  const path = join(newFolder(), "report.html");
  const latencies = { slowestWriteMs: [10, 230, 49], slowestReadMs: [120, 5, null] };
  const timeline = { startedAt: 0, stepMs: 100, writes: [1, 1, 1], marks: [], ...latencies };
  await writeDrillReport(path, { cluster: "x", drills: [{ ...ofRelease, timeline }], leftOut: [], isWhole: true });
  const page = await newPage(browser, "file:", {});
  await page.goto(pathToFileURL(path).href);
  await expect.poll(() => page.locator(".u-legend").first().textContent()).toMatch(/write230.ms.*read120.ms/);
});
