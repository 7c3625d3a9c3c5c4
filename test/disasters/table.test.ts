import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { project } from "../lab/folders.ts";

const folder = join(project, "test", "lab");
const files = readdirSync(folder)
  .filter((name) => /^disasters-.*\.lab\.test\.ts$/.test(name))
  .sort();
const sourceOf = (file: string): string => readFileSync(join(folder, file), "utf8");
const rows = files.flatMap((file) =>
  [...sourceOf(file).matchAll(/\bdisaster\(\s*"([^"]+)",\s*"([^"]+)"/g)].map(
    ([, name, outcome]) => `| ${name} | ${outcome} | ${file.slice("disasters-".length, file.indexOf("."))} |`,
  ),
);

it("every disaster has a name and an outcome that the table can show", () => {
  expect(rows).toHaveLength(files.flatMap((file) => sourceOf(file).match(/\bdisaster\(/g) ?? []).length);
});

it("the table in the docs is that of the tests", async () => {
  const file = join(project, "docs", "development", "proof.md");
  const head = "| disaster | outcome | group |\n|---|---|---|\n";
  const [before] = readFileSync(file, "utf8").split(head);
  await expect(`${before}${head}${rows.join("\n")}\n`).toMatchFileSnapshot(file);
});
