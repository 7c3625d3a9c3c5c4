/**
 * One short life of `npm run test:edits -- --lives`, with the faults that have done most harm.
 * @module-tag promise/lost-host
 */
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import { lifeNamed } from "../edits/lives/generate.ts";
import { runLife } from "../edits/lives/run-life.ts";
import { Site } from "../edits/lives/site.ts";
import { Transcript } from "../repairs/transcript.ts";
import { project } from "./folders.ts";

test("a cluster starts beside a disk with little room, replaces a read-only host, and ends a killed restore", async () => {
  const life = lifeNamed("gate", 0);
  const site = await Site.of(life, project);
  const transcript = new Transcript(join(project, ".cache", "lives", "gate"));
  const verdict = await runLife(site, life, transcript).finally(() => site.destroy());
  expect(verdict, await readFile(transcript.path, "utf8")).toMatchObject({ outcome: "passed" });
  expect(verdict.acts).toContain("restore (killed)");
}, 600_000);
