/** The timeline of the backups in a real browser. */
import { afterAll, expect, it } from "vitest";
import type { BackupMark, LocationTimeline } from "../../src/jobs/watch/timeline-types.ts";
import { needProgram } from "../support/programs.ts";
import { expectText, expectUsable, newPage } from "./browser.ts";
import { launch, signIn } from "./chromium.ts";
import { startSite, unobserved } from "./site.ts";

const browser = await launch(needProgram("chromium"));
afterAll(() => browser.close());

const ago = (days: number) => Date.now() - days * 86_400_000;
const mark = (days: number, more: Partial<BackupMark> = {}): BackupMark => ({
  name: `of-${days}`,
  at: ago(days),
  state: "tested",
  ...more,
});
const markup = "<img src=x onerror=alert(1)>";
const week = [mark(0.5, { state: "untested" }), ...[1.5, 2.5, 3.5, 4.5, 5.5, 6.5].map((days) => mark(days))];
const pinned = mark(45, { pin: { label: markup } });
const older = [
  mark(10, { isAfterBreak: true, isAccepted: true }),
  mark(15, { isAfterBreak: true }),
  mark(20, { state: "stale" }),
  mark(30, { state: "damaged" }),
  pinned,
  mark(90),
];
const timelines: LocationTimeline[] = [
  {
    location: "/srv/backups",
    backups: 8,
    marks: [...week, pinned],
    spans: [{ backup: "of-6.5", from: ago(6.5), to: ago(0) }],
  },
  { location: "s3://offsite/etcd", backups: 13, marks: [...week, ...older], spans: undefined },
  { location: "ssh://store/etcd", backups: undefined, marks: [], spans: undefined },
];

it.each([
  ["desktop", 1280],
  ["phone", 360],
])("has all locations on one axis on a %s, and labels as text", async (name, width) => {
  const site = await startSite();
  const page = await newPage(browser, site.url, { viewport: { width, height: 800 } });
  await signIn(page, site.url, site.viewer);
  const last = {
    repair: "restore",
    at: ago(1),
    wouldWork: false,
    isInconclusive: true,
    problems: [],
    untried: ["a script"],
  } as const;
  site.states[0] = {
    ...unobserved,
    rehearsals: { canRun: true, last: [last] },
    backups: { overdue: false, list: [], vaults: [], timelines },
  };
  await page.goto(`${site.url}/#/clusters/prod/backups`);
  for (const text of [markup, "This location cannot be read.", "Its archive could not be read.", "not fully tried"])
    await expectText(page, text);
  expect(await page.locator("main img").count()).toBe(0);
  const middleOf = async (selector: string, index: number) => {
    const box = (await page.locator(selector).nth(index).boundingBox())!;
    return box.x + box.width / 2;
  };
  for (const lane of [0, 1])
    expect(await middleOf(".reach-track .reach-pin", lane)).toBeCloseTo(await middleOf(".reach-track", 0), -1);
  await expectUsable(page, `timeline-${name}`);
  await page.getByRole("button", { name: /^7/ }).click();
  await expect.poll(() => page.locator(".reach-track .reach-tested").count()).toBe(12);
});

it.each([
  ["en-US", 1280, "daily, last restore-tested", "Time zone: Asia/Tokyo"],
  ["ja-JP", 360, "日次, テストリストア済みの最新", "タイムゾーン: Asia/Tokyo"],
])("says in %s why a backup is kept, how to restore it, and the zone", async (locale, width, reasons, zone) => {
  const site = await startSite();
  const page = await newPage(browser, site.url, { locale, timezoneId: "Asia/Tokyo", viewport: { width, height: 800 } });
  await signIn(page, site.url, site.viewer);
  const row = {
    name: "0012-20261225T0314Z-7fa3",
    at: ago(1),
    bytes: 9_000,
    revision: "7",
    vaults: ["/srv/backups"],
    proof: "proven",
    keptFor: ["daily", "last proven"],
  } as const;
  site.states[0] = {
    ...unobserved,
    flagsOf: { backup: " -f prod.yaml", restore: " -f prod.yaml" },
    backups: { overdue: false, list: [row], vaults: [], timelines },
  };
  await page.goto(`${site.url}/#/clusters/prod/backups`);
  await page.locator("td summary").click();
  for (const text of [reasons, zone, "quorate restore 0012-20261225T0314Z-7fa3 -f prod.yaml"])
    await expectText(page, text);
  for (const kind of ["break", "accepted"]) expect(await page.locator(`.reach-track .reach-${kind}`).count()).toBe(1);
  await expectUsable(page, `backup-row-${locale}`);
});
