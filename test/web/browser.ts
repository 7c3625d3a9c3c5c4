/** What every view of the page must pass. */
import { join } from "node:path";
import axe from "axe-core";
import type { Browser, BrowserContextOptions, Page } from "playwright-core";
import { expect, onTestFinished } from "vitest";

/** A page in a new profile. Its test fails when it throws, breaks its CSP, or asks another origin than `url`. */
export async function newPage(browser: Browser, url: string, options: BrowserContextOptions = {}): Promise<Page> {
  const page = await browser.newPage({ viewport: { width: 1200, height: 800 }, locale: "en-US", ...options });
  page.setDefaultTimeout(120_000);
  const problems: string[] = [];
  page.on("pageerror", (error) => problems.push(String(error)));
  page.on("console", (line) => /Content Security|Trusted/.test(line.text()) && problems.push(line.text()));
  page.on("request", (sent) => [url, "file:"].some((own) => sent.url().startsWith(own)) || problems.push(sent.url()));
  onTestFinished(async () => {
    await page.close();
    expect(problems).toEqual([]);
  });
  return page;
}

export const expectText = (page: Page, text: string | RegExp, inside = "main"): Promise<void> =>
  expect
    .poll(async () => (await page.locator(inside).allInnerTexts()).join("\n"), { timeout: 120_000, interval: 200 })
    .toMatch(text);

/** Checks names, roles and contrast, and that nothing is wider than the window. Keeps a picture in .cache/screenshots. */
export async function expectUsable(page: Page, name: string): Promise<void> {
  await page.screenshot({ path: join(import.meta.dirname, "../../.cache/screenshots", `${name}.png`), fullPage: true });
  if (await page.evaluate("typeof axe === 'undefined'")) await page.evaluate(axe.source);
  const found = "({ violations }) => violations.map(({ id, nodes }) => id + ': ' + nodes[0].html)";
  expect(await page.evaluate(`axe.run({ preload: false, resultTypes: ["violations"] }).then(${found})`), name).toEqual(
    [],
  );
  expect(await page.evaluate("document.documentElement.scrollWidth - innerWidth"), name).toBeLessThanOrEqual(0);
}
