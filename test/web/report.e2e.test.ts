/** The report of `doctor --html` in a real browser, opened as a file. */
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import type { BrowserContextOptions, Page } from "playwright-core";
import { afterAll, expect, it } from "vitest";
import { writeReport } from "../../src/cli/report-file.ts";
import { diagnose } from "../../src/engine/diagnosis/diagnose.ts";
import type { Finding } from "../../src/engine/diagnosis/finding.ts";
import type { MetricsReading } from "../../src/engine/diagnosis/evidence/api-evidence.ts";
import type { ClusterEvidence } from "../../src/engine/diagnosis/evidence/cluster-evidence.ts";
import { everyPattern } from "../../src/engine/diagnosis/evidence/log/every-pattern.ts";
import { needProgram } from "../support/programs.ts";
import { expectText, expectUsable, newPage } from "./browser.ts";
import { launch } from "./chromium.ts";
import { newFolder } from "./site.ts";

const browser = await launch(needProgram("chromium"));
afterAll(() => browser.close());

const bad = `'"></pre></title></script><img src=x onerror=alert(1)><a href=//x>`;
const fsync = "etcd_disk_wal_fsync_duration_seconds_bucket";
const kind = everyPattern.find(({ label }) => label !== undefined)?.kind ?? "";

const reading = (at: number, fast: number, slow: number): MetricsReading => ({
  at,
  values: {
    [`${fsync}{le="0.002"}`]: fast,
    [`${fsync}{le="0.512"}`]: fast + slow,
    [`${fsync}{le="+Inf"}`]: fast + slow,
  },
});

const amount = { name: bad, keys: 1, bytes: 2048, writes: 3 };
const status = { url: bad, isLearner: false, raftTerm: 2, raftIndex: 9, revision: 5, databaseBytes: 1 << 20 };
const evidence: ClusterEvidence = {
  at: 60_000,
  cluster: bad,
  access: { kind: "connection", flags: "" },
  sources: [{ kind: "log", of: bad, state: "failed", why: bad }],
  usage: { total: amount, isWhole: true, prefixes: [amount], largest: [amount], mostRewritten: [] },
  members: [
    {
      name: bad,
      version: bad,
      api: { state: "serving", ...status, quotaBytes: 1 << 24 },
      metrics: { first: reading(0, 900, 0), second: reading(4_000, 903, 7) },
      log: {
        isLive: true,
        lacksZone: false,
        lines: 48,
        skipped: 0,
        events: [{ kind, count: 48, first: 0, last: 47_000, run: 1, fields: { key: bad }, text: bad }],
        tail: [`${bad}\u202eend`],
      },
    },
  ],
};
const finding: Finding = {
  id: "made-up",
  members: [bad],
  symptom: bad,
  what: bad,
  evidence: [bad],
  next: `\`${bad}\``,
  remedies: [],
  steps: [{ text: `\`${bad}\``, commands: [[bad]] }],
  commands: [[bad]],
  impact: "down",
  certainty: "possible",
  test: bad,
};

async function opened(options?: BrowserContextOptions): Promise<Page> {
  const file = join(newFolder(), "report.html");
  await writeReport(file, evidence, { ...diagnose(evidence), state: "findings", summary: bad, findings: [finding] });
  const url = pathToFileURL(file).href;
  const page = await newPage(browser, url, options);
  await page.goto(url);
  await page.locator("canvas").first().waitFor();
  return page;
}

it("shows markup in logs, keys and names as text, also on a phone", async () => {
  const page = await opened({ colorScheme: "dark", viewport: { width: 360, height: 740 } });
  await page.locator("summary").first().click();
  for (const place of ["h1", "h2", "dd code", "td code", ".u-label"]) await expectText(page, bad, place);
  await expectText(page, `${bad}\ufffdend`, "pre");
  expect(await page.title()).toContain(bad);
  expect(await page.locator("img, a").count()).toBe(0);
  expect(await page.locator("script").count()).toBe(1);
  await expectUsable(page, "report-markup");
});

it("charts the calls between the two readings, and every line of an event once", async () => {
  const page = await opened();
  const holders = await page.locator("[data-chart]:has(canvas)").all();
  const charts = await Promise.all(
    holders.map(async (one) => JSON.parse((await one.getAttribute("data-chart")) ?? "")),
  );
  expect(charts).toMatchObject([
    { x: { names: ["2 ms", "512 ms", "longer"] }, series: [{ values: [3, 7, 0] }] },
    { series: [{ values: [1 << 20] }, { values: [null] }, { name: "Quota", values: [1 << 24] }] },
    { series: [{ values: Array(24).fill(2) }] },
  ]);
});
