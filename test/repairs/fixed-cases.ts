/** Declares cases of the generator as tests of the lab. */
import { rmSync } from "node:fs";
import { afterAll, beforeAll, expect, test } from "vitest";
import { passing } from "../cases/fixed-cases.ts";
import { repairs } from "../cases/kinds/repairs.ts";
import { project } from "../lab/folders.ts";
import { placeOf, type PlaceName } from "./case.ts";
import { copyBuild } from "../cases/build.ts";
import { plainTraits, withTraits } from "./generate.ts";
import { createRepairLab } from "./labs.ts";
import type { RepairLab } from "./site.ts";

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
  const pass = passing(repairs);
  test.each(Object.entries(cases))("doctor's first command repairs %s", async (_title, traits) => {
    const one = withTraits({ id: "plain", ...plainTraits, skipsRehearsal: !traits.includes("script=") }, traits);
    const foretold = one.script === "asks-list" ? "not fully tried" : "would work";
    const rehearsal = one.skipsRehearsal === true ? [] : [`rehearsal: ${foretold}, then repaired`];
    expect(placeOf(one)).toBe(place);
    const { labels, directory } = await pass(one);
    expect(labels, directory).toEqual(["repaired", ...rehearsal]);
  });
}
