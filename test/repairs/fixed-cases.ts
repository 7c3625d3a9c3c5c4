/** Declares cases of the generator as tests of the lab. */
import { readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { project } from "../lab/folders.ts";
import type { PlaceName } from "./case.ts";
import { copyBuild } from "./copy-build.ts";
import { plainTraits, withTraits } from "./generate.ts";
import { createRepairLab } from "./labs.ts";
import { runCase } from "./run-case.ts";
import type { RepairLab } from "./site.ts";
import { Transcript } from "./transcript.ts";

/** Declares the lab of a test file. @returns a function that gives it to a test */
export function labOfFile(place: PlaceName): () => RepairLab {
  let build: string;
  let lab: RepairLab;
  beforeAll(async () => {
    build = await copyBuild(project);
    lab = await createRepairLab(place, build);
  });
  afterAll(async () => {
    await lab?.destroy();
    rmSync(build, { recursive: true, force: true });
  });
  return () => lab;
}

/** @param cases the traits of each case as `--traits` takes them, by what has happened in it */
export function fixedCases(place: PlaceName, cases: Readonly<Record<string, string>>): void {
  const lab = labOfFile(place);
  test.each(Object.entries(cases))("doctor's first command repairs %s", async (_title, traits) => {
    const one = withTraits({ id: "plain", ...plainTraits, skipsRehearsal: !traits.includes("script=") }, traits);
    const transcript = new Transcript(join(project, ".cache", "repairs", "fixed", one.id));
    const site = await lab().open(one);
    const { outcome, rehearsal = "would work" } = await runCase(site, one, transcript).finally(() => site.remove());
    const foretold = one.script === "asks-list" ? "not fully tried" : "would work";
    expect([rehearsal, outcome], readFileSync(transcript.path, "utf8")).toEqual([foretold, "passed"]);
  });
}
