/** The golden files that hold terminal output. The others hold plans and facts in notations of the tests. */
import { readdirSync, readFileSync } from "node:fs";
import stringWidth from "string-width";
import { expect, it } from "vitest";

const files = ["render", "adopt"].flatMap((topic) =>
  readdirSync(new URL(`../${topic}/__golden__/`, import.meta.url)).map((name) => `${topic}/__golden__/${name}`),
);

it.each(files)("%s fits 80 columns", (file) => {
  const text = readFileSync(new URL(`../${file}`, import.meta.url), "utf8");
  // An adoption's report is followed by its problems in the test's notation, and by the cluster file.
  const [printed = ""] = text.split(/^(?:(?:warn|refuse|degraded) E_|# )/m);
  expect(printed).not.toBe("");
  expect(printed.split("\n").filter((line) => stringWidth(line) > 80)).toEqual([]);
});
