/**
 * The problems that hazard checks find in many situations, on one page for each topic.
 * @module-tag slow
 */
import { expect, it } from "vitest";
import { problemLine, problemsIn, type Situation } from "./observed.ts";
import { dataHazards } from "./hazard-cases/data.ts";
import { hostHazards } from "./hazard-cases/hosts.ts";
import { memberHazards } from "./hazard-cases/members.ts";
import { placeHazards } from "./hazard-cases/places.ts";
import { trustHazards } from "./hazard-cases/trust.ts";
import { upkeepHazards } from "./hazard-cases/upkeep.ts";

it.each<[string, Readonly<Record<string, Situation>>]>([
  ["data", dataHazards],
  ["hosts", hostHazards],
  ["members", memberHazards],
  ["places", placeHazards],
  ["trust", trustHazards],
  ["upkeep", upkeepHazards],
])("finds hazards: %s", async (name, situations) => {
  const lines = Object.entries(situations).flatMap(([title, situation]) => {
    const problems = problemsIn(situation);
    return [`== ${title}`, ...(problems.length === 0 ? ["  nothing"] : problems.map(problemLine)), ""];
  });
  await expect(`${lines.join("\n")}\n`).toMatchFileSnapshot(`__golden__/hazards-${name}.txt`);
});
