import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { project } from "../lab/folders.js";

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
  await expect(`# Disasters

Each row is a test on real hosts with systemd and sshd, and the table is generated from these tests.
\`npm run test:lab -- disasters\` runs all of them, and \`-- disasters-GROUP\` one group.

A client writes known content throughout, and another one watches it. After a restore, every member must have each
acknowledged write up to the promised revision, with its value and its revision, and no later one. No client may get a
revision that goes back. After every disaster \`quorate plan\` must be empty, and files beside etcd's must be unchanged.

The hosts share one kernel. So a power loss ends every process at once, but loses nothing that was already written.

| disaster | outcome | group |
|---|---|---|
${rows.join("\n")}
`).toMatchFileSnapshot(join(project, "docs", "concepts", "disasters.md"));
});
