/** What the stops of a plan would set off, as the members' places tell it. */
import type { StopEffect } from "../../../adapters/host/host.js";
import { namesText } from "../../../base/errors/advice.js";
import { reachableHost } from "../../observe/observation.js";
import { kindOf, type Step } from "../../steps/kinds.js";
import { goals } from "../goals/goals.js";
import type { HazardContext } from "../hazards.js";
import { refuse, type Plan, type Problem } from "../plan.js";

export function stopHazards({ observation, goal }: HazardContext, { stages }: Plan): Problem[] {
  const stops = stages.flatMap(({ steps }) => steps).filter(stopsMember);
  const isFinal = (name: string): boolean =>
    goals[goal].stopsMembers === true || stops.some(({ kind, member }) => kind === "retire-member" && member === name);
  return [...new Set(stops.map(({ member }) => member))].flatMap((name) =>
    (reachableHost(observation, name)?.stopEffects ?? []).map((effect) => problemOf(name, effect, isFinal(name))),
  );
}

function stopsMember(step: Step): boolean {
  if (step.kind === "start-member") return step.joinsByLog === true;
  if (step.kind === "retire-member") return true;
  // A kill is no stop by the supervisor.
  if (step.kind === "kill-member") return false;
  return kindOf(step).process === "stops" || kindOf(step).process === "restarts";
}

function problemOf(member: string, effect: StopEffect, isFinal: boolean): Problem {
  const warning = { code: "E_STOP_EFFECT", member, severity: "warn" } as const;
  switch (effect.kind) {
    case "dependents": {
      const them = effect.units.length === 1 ? "it" : "them";
      return {
        ...warning,
        message: `systemd stops ${namesText(effect.units)} together with ${member}`,
        next: isFinal
          ? `quorate will not start ${them} again; use systemctl for that`
          : `quorate starts ${them} again with ${member}`,
      };
    }
    case "hook":
      return {
        ...warning,
        message: `a stop of ${member} runs the preStop hook of its pod`,
        next: "check that the hook does not change the data or the member list",
      };
    case "removal":
      return refuse(
        "E_STOP_EFFECT",
        member,
        `the container of ${member} was started with --rm, so a stop would delete it`,
        "run it again without --rm, on the same volumes, and then the same command",
      );
  }
}
