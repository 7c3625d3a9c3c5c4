/** What the stops of a plan would set off, as the members' places tell it. */
import type { StopEffect } from "../../../adapters/host/host.js";
import { adviceWord, namesText } from "../../../base/errors/advice.js";
import { reachableHost } from "../../observe/observation.js";
import { kindOf, type Step } from "../../steps/kinds.js";
import { goals } from "../goals/goals.js";
import type { HazardContext } from "../hazards.js";
import { refuse, type Plan, type Problem } from "../plan.js";

export function stopHazards({ observation, goal }: HazardContext, { stages }: Plan): Problem[] {
  const stops = stages.flatMap(({ steps }) => steps).filter(stopsMember);
  const isFinal = (name: string): boolean =>
    goals[goal].stopsMembers === true || stops.some(({ kind, member }) => kind === "retire-member" && member === name);
  const problems = [...new Set(stops.map(({ member }) => member))].flatMap((name) =>
    (reachableHost(observation, name)?.stopEffects ?? []).map((effect) => problemOf(name, effect, isFinal(name))),
  );
  // What concerns the whole cluster is said once.
  return problems.filter((one, index) => problems.findIndex(({ message }) => message === one.message) === index);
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
        needsPerson: true,
      };
    case "removing-hook":
      return {
        ...warning,
        member: undefined,
        message: "the preStop hook of Bitnami's chart removes a member that is stopped",
        next: "quorate keeps it from that, by a directory in place of member_removal.log until the member starts again",
      };
    case "rollout": {
      const undo = `kubectl -n ${adviceWord(effect.namespace)} rollout undo statefulset/${adviceWord(effect.set)}`;
      return {
        ...warning,
        member: undefined,
        message: `a rollout of the StatefulSet ${effect.set} waits, and replaces pods as soon as they are ready`,
        next: `if that interrupts this run, the same command continues it; if the new template is the fault, run \`${undo}\` first`,
        needsPerson: true,
      };
    }
    case "removal":
      return refuse(
        "E_STOP_EFFECT",
        member,
        `the container of ${member} was started with --rm, so a stop would delete it`,
        "run it again without --rm, on the same volumes, and then the same command",
      );
  }
}
