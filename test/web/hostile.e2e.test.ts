/** The page in a real browser, with states and neighbours that a real cluster does not readily produce. */
import { once } from "node:events";
import { createServer } from "node:http";
import { afterAll, expect, it, onTestFinished } from "vitest";
import { freePorts } from "../support/free-ports.ts";
import { needProgram } from "../support/programs.ts";
import { expectText, expectUsable, newPage } from "./browser.ts";
import { launch, signIn } from "./chromium.ts";
import { startSite, unobserved } from "./site.ts";

const browser = await launch(needProgram("chromium"));
afterAll(() => browser.close());

async function signedIn() {
  const site = await startSite();
  const page = await newPage(browser, site.url);
  await signIn(page, `${site.url}/#/clusters`, site.operator);
  return { site, page, open: (tab: string) => page.goto(`${site.url}/#/clusters/prod/${tab}`) };
}

it("shows markup from hosts as text", async () => {
  const { site, page, open } = await signedIn();
  const bad = '"><img src=x onerror=alert(1)><script>alert(2)</script>';
  site.states[0] = {
    ...unobserved,
    members: [{ name: bad, url: bad, why: bad, version: bad, role: "silent", desired: false }],
    advice: [{ id: "a", severity: "warn", what: bad, why: bad, do: `\`${bad}\``, source: "javascript:alert(3)" }],
    settings: [{ name: bad, value: bad }],
  };
  const views = {
    overview: "Topology",
    advice: "Source",
    settings: "Schedules",
    [`members/${encodeURIComponent(bad)}`]: "Quota",
  };
  for (const [tab, word] of Object.entries(views)) {
    await open(tab);
    for (const text of [word, bad]) await expectText(page, text);
    expect(await page.locator("main :is(img, script, a:not([href^='#/']))").count()).toBe(0);
  }
});

it("shows the obstacles of a rehearsal as text, also in Japanese on a phone", async () => {
  const site = await startSite();
  const page = await newPage(browser, site.url, { locale: "ja-JP", viewport: { width: 360, height: 740 } });
  await signIn(page, site.url, site.viewer);
  const bad = '"><img src=x onerror=alert(1)>';
  const obstacle = { code: "E_NO_SPACE", severity: "refuse", member: bad, message: bad, next: `\`${bad}\`` } as const;
  const last = {
    repair: "restore",
    at: 0,
    subject: bad,
    wouldWork: false,
    problems: [obstacle],
    untried: [bad],
  } as const;
  site.states[0] = { ...unobserved, rehearsals: { canRun: true, last: [last] } };
  await page.goto(`${site.url}/#/clusters/prod/backups`);
  for (const text of ["✕ 失敗の見込み", `${bad}: ${bad} (E_NO_SPACE)`]) await expectText(page, text);
  expect(await page.locator("main :is(img, button)").count()).toBe(0);
  await expectUsable(page, "obstacles");
});

it("shows markup in findings, logs, keys and past alerts as text", async () => {
  const { site, page, open } = await signedIn();
  const bad = '"></pre><img src=x onerror=alert(1)>';
  const cause = { id: "a", what: bad, evidence: [bad], next: bad, test: bad, certainty: "possible" } as const;
  const instructions = { remedies: [], steps: [{ text: bad, commands: [] }], commands: [] };
  const findings = [{ ...cause, ...instructions, members: [bad], symptom: bad, impact: "member" }] as const;
  const nothingElse = { past: [], notes: [], unexplained: [], obstacles: [], notSeen: [] };
  const amount = { name: bad, keys: 1, bytes: 1, writes: 1 };
  const usage = { total: amount, isWhole: true, prefixes: [amount], largest: [], mostRewritten: [] };
  const values = [1, null, 2];
  site.monitor.examination = () => ({ isRunning: false, at: 0, logs: { [bad]: [bad] }, usage });
  site.monitor.history = () => ({
    at: [0, 1000, 2000],
    leaderChanges: values,
    members: { [bad]: { latencyMs: values, dbBytes: values, lag: values } },
  });
  site.states[0] = {
    ...unobserved,
    health: "degraded",
    verdict: { summary: bad, causes: [] },
    diagnosis: { state: "findings", summary: bad, findings, ...nothingElse },
    members: [{ name: bad, url: "", role: "silent", desired: true }],
    pastAlerts: [{ kind: "alarm", subject: "", severity: "warning", message: "over", since: 0, until: 1, cause }],
  };
  await open("overview");
  await page.getByText("Log of").click();
  for (const place of [".finding", ".log", "td code", "td p", ".u-label"]) await expectText(page, bad, place);
  expect(await page.locator("main img").count()).toBe(0);
});

it("shows what is unknown as unknown, never as good", async () => {
  const { page, open } = await signedIn();
  await open("overview");
  await expectText(page, /Quorum\s+unknown[^]*Leader\s+unknown\s+Alarms\s+unknown/);
  expect(await page.locator("main .good").count()).toBe(0);
});

it("puts the one cluster in trouble first of a thousand, and keeps the chosen language and theme", async () => {
  const { site, page } = await signedIn();
  for (let n = 1; n < 1_000; n += 1)
    site.states.push({ ...unobserved, id: `c${n}`, health: n === 777 ? "down" : "healthy" });
  await page.getByLabel("Theme").selectOption("dark");
  await page.getByLabel("Language").selectOption("ja");
  await page.reload();
  await expectText(page, /^c777\s+✕ ダウン/, ".card:first-child");
  expect(await page.evaluate("getComputedStyle(document.documentElement).backgroundColor")).toBe("rgb(15, 19, 24)");
  await page.getByRole("searchbox").fill("c998");
  await expectText(page, /^c998$/, "h2");
});

it("cannot be used, read or framed by another site in the browser of an operator", async () => {
  const [site, [port], page] = [await startSite(), await freePorts(1), await browser.newPage()];
  const action = `${site.url}/api/clusters/prod/apply`;
  const form = `<form method=post enctype=text/plain action=${action}><input name='{"digest":"abc","name":"prod","x":"' value='"}'><button>`;
  const cookies: unknown[] = [];
  const evil = createServer((request, response) => {
    cookies.push(request.headers.cookie);
    response.setHeader("content-type", "text/html").end(`<iframe src=${site.url}></iframe>${form}`);
  });
  await once(evil.listen(port, "127.0.0.1"), "listening");
  onTestFinished(() => page.close().then(() => void evil.close()));
  page.setDefaultTimeout(120_000);
  await signIn(page, site.url, site.operator);
  await page.goto(`http://127.0.0.1:${port}`);
  expect(page.frames()[1]?.url()).toMatch(/^chrome-error:/);
  expect(await page.evaluate(`fetch("${site.url}/metrics").then(() => "read", () => "blocked")`)).toBe("blocked");
  await Promise.all([page.waitForURL(action), page.getByRole("button").click()]);
  await expectText(page, "E_FORBIDDEN", "body");
  expect((await page.goto(site.url.replace("127.0.0.1", "evil.example")))?.status()).toBe(403);
  expect([site.performed, cookies.filter(Boolean)]).toEqual([[], []]);
  await expect(startSite({ listen: String(port) })).rejects.toMatchObject({ code: "E_LISTEN" });
});

it("does not grow with the 720 updates of an hour", async () => {
  const { page, open } = await signedIn();
  // The events are made in the page, since the server sends no more than two per second.
  await page.evaluate(`{
    let stream, n = 0;
    window.fetch = async () => new Response(new ReadableStream({ start: (controller) => (stream = controller) }));
    window.send = async (count) => {
      // Painting each update would take most of the time.
      document.body.hidden = true;
      for (const end = n + count; n < end; await new Promise((done) => setTimeout(done))) {
        n += 1;
        const at = Array.from({ length: 120 }, (_, index) => n + index);
        const history = { at, leaderChanges: at, members: { a: { latencyMs: at, dbBytes: at, lag: at } } };
        const cluster = { ...${JSON.stringify(unobserved)}, leader: "update-" + n };
        stream.enqueue(new TextEncoder().encode("data: " + JSON.stringify({ now: n, cluster, history }) + "\\n\\n"));
      }
      document.body.hidden = false;
    };
    window.isConnected = () => stream !== undefined;
    undefined;
  }`);
  await open("overview");
  await expect.poll(() => page.evaluate("isConnected()"), { timeout: 60_000 }).toBe(true);
  const tools = await page.context().newCDPSession(page);
  async function sizeAfter(count: number, total: number) {
    await page.evaluate(`send(${count})`);
    await expectText(page, `update-${total}`);
    await tools.send("HeapProfiler.collectGarbage");
    return { ...(await tools.send("Memory.getDOMCounters")), ...(await tools.send("Runtime.getHeapUsage")) };
  }
  const [before, after] = [await sizeAfter(200, 200), await sizeAfter(720, 920)];
  expect(after.nodes).toBeLessThanOrEqual(before.nodes);
  expect(after.jsEventListeners).toBeLessThanOrEqual(before.jsEventListeners);
  // Keeping the updates would take 2 MB.
  expect(after.usedSize - before.usedSize).toBeLessThan(400_000);
});
