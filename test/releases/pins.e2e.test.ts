/** What the manual says of pins and the last release that does not know them. */
import { globSync, readFileSync, statSync } from "node:fs";
import { expect, it } from "vitest";
import { open } from "./opened.ts";
import { releases } from "./releases.ts";

it("a pin changes no file of that release's location, and lies in the directory that it prunes", async () => {
  const desk = await open(
    releases.find(({ name }) => name === "5bd26f2")!,
    "lineage",
    "two-backups",
  );
  const files = (): string[] => globSync(desk.at("vault/**")).filter((path) => statSync(path).isFile());
  const before = new Map(files().map((path) => [path, readFileSync(path)]));
  const [pinned] = desk.backupsIn();
  await desk.must("backup", "pin", pinned!, "old");
  expect(files().filter((path) => !before.has(path))).toEqual([
    expect.stringMatching(`/backups/${pinned}/pin-\\d+\\.jsonl$`),
  ]);
  for (const [path, content] of before) expect(readFileSync(path), path).toEqual(content);
});
