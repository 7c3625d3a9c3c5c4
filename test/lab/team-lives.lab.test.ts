/** One short life of `npm run test:edits -- --lives --team`. */
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import { lifeNamed } from "../edits/team/generate.ts";
import { runLife, siteOf } from "../edits/team/run-life.ts";
import { Transcript } from "../repairs/transcript.ts";
import { project } from "./folders.ts";

test("a person is revoked while a host is off, every machine knows it, and the runner and the backup host go on", async () => {
  const life = lifeNamed("gate", 0);
  const site = await siteOf(life, project);
  const transcript = new Transcript(join(project, ".cache", "team-lives", "gate"));
  const verdict = await runLife(site, life, transcript).finally(() => site.destroy());
  expect(verdict, await readFile(transcript.path, "utf8")).toMatchObject({ outcome: "passed" });
  expect(verdict.acts).toEqual(
    expect.arrayContaining(["laptop: state export --for ci (0)", "ci: up (0)", "backup: backup (0)"]),
  );
}, 600_000);
