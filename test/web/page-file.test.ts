import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { startSite } from "./site.ts";

it.each([
  ["gzip, deflate, br, zstd", "br"],
  ["gzip, deflate", "gzip"],
  ["identity", null],
])("sends the page's script in the smallest encoding of: %s", async (accepted, encoding) => {
  const { url } = await startSite();
  const response = await fetch(`${url}/page.js`, { headers: { "Accept-Encoding": accepted } });
  expect(response.headers.get("Content-Encoding")).toBe(encoding);
  expect(await response.text()).toBe(readFileSync(new URL("../../dist/page/page.js", import.meta.url), "utf8"));
});
