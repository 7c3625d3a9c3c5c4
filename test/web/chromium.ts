import { chromium, type Browser, type Page } from "playwright-core";

export const launch = (executablePath: string): Promise<Browser> =>
  chromium.launch({
    executablePath,
    // No name is looked up, so nothing leaves this machine. evil.example stands for a name that an attacker rebinds.
    args: ["--disable-gpu", "--host-resolver-rules=MAP evil.example 127.0.0.1, MAP * ~NOTFOUND, EXCLUDE 127.0.0.1"],
  });

export async function signIn(page: Page, url: string, token: string): Promise<void> {
  await page.goto(url);
  await page.locator("#token").fill(token);
  await page.keyboard.press("Enter");
  await page.locator("header button").waitFor();
}
