/** Finds out what is only in the data that a plan sets aside, while the other members serve. Changes nothing. */
import { QuorateError } from "../../base/errors/errors.ts";
import { judgeCopies } from "../../engine/copies/judge-copies.ts";
import type { SetAside } from "../../engine/copies/set-aside.ts";
import { refused, type Plan } from "../../engine/plan/plan.ts";
import { surveySurvivors } from "../../engine/recovery/survey-survivors.ts";
import type { World } from "../../world/world.ts";
import type { Planned } from "../run/compare-before-adding.ts";
import { situationOf } from "./situation-of.ts";

/** @returns nothing when the plan replaces no data @throws QuorateError E_HOST_* */
export async function lossOfPlan({ surveyed, plan }: Planned, world: World): Promise<SetAside[]> {
  const names = refused(plan) ? [] : setAsideBy(plan);
  if (names.length === 0) return [];
  try {
    const { survivors } = await surveySurvivors(situationOf(surveyed, {}), world, names);
    const verdict = judgeCopies(survivors);
    return survivors.filter(({ name }) => names.includes(name)).flatMap((one) => verdict.replacing(one) ?? []);
  } catch (error) {
    // This machine has no room for a copy of the database.
    if (!(error instanceof QuorateError) || error.code !== "E_SNAPSHOT") throw error;
    return names.map((name) => ({ name, loss: "unknown", stored: [], logged: [], doubt: "unread" }));
  }
}

const setAsideBy = ({ stages, before }: Plan): string[] =>
  stages
    .flatMap(({ steps }) => steps)
    .filter(
      ({ kind, member }) =>
        kind === "move-aside" || (kind === "retire-member" && before.members[member]?.data !== "absent"),
    )
    .map(({ member }) => member);
