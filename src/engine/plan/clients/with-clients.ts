/** Adds the rules for listed clients to the goals that concern them. */
import { endRestore } from "../rules/restore-open.js";
import type { ErrorCode } from "../../../base/errors/errors.js";
import { isPaused } from "../../observe/clients/client-facts.js";
import { isClientStep } from "../../steps/kinds.js";
import type { GoalKind } from "../goals/goal.js";
import { firstProposed, type PlanRequest, type Rule } from "../request.js";
import { membersAt, unlessChecked } from "../restoration.js";
import { pauseApiServers, resumeApiServers, updateClients, updateConfigMap, type ClientRule } from "./client-stages.js";
import { waitOfStage, waitsOfCaChange } from "./client-waits.js";
import { unfitClients } from "./listed-problems.js";
import type { ClientScene } from "./scene.js";
import { nextWithoutStranding } from "./stranding.js";

const sceneToChange = ({ clientScene }: PlanRequest): ClientScene | undefined =>
  clientScene?.choices.clients === "leave" ? undefined : clientScene;

const asRule =
  (rule: ClientRule): Rule =>
  (request, now) => {
    const scene = sceneToChange(request);
    return scene && rule(scene, now);
  };

/** A client that fails must not hold up a repair of etcd. */
const optionally =
  (rule: ClientRule): Rule =>
  (request, now) => {
    const stage = asRule(rule)(request, now);
    return (
      stage && { ...stage, steps: stage.steps.filter(isClientStep).map((step) => ({ ...step, isOptional: true })) }
    );
  };

/** These name what is left undone. A stage that waits for a client is the real cause. */
const followingCodes: readonly ErrorCode[] = ["E_NOT_LEFT", "E_NOT_MOVED", "E_NO_SPARE", "E_CA_WAITS", "E_AUTH_EXTRA"];

function running(goal: GoalKind): GoalKind {
  const guarded: Rule = (request, now) => {
    const scene = sceneToChange(request);
    return scene
      ? nextWithoutStranding(goal.rules, request, scene, now).stage
      : firstProposed(goal.rules, request, now);
  };
  const ofClients = [updateClients("everything", isPaused), resumeApiServers, updateClients("everything")];
  return {
    ...goal,
    rules: [guarded, ...[...ofClients, updateConfigMap("everything")].map(asRule)],
    hazards: [...goal.hazards, ({ request, facts }) => (sceneToChange(request) ? unfitClients(facts, "refuse") : [])],
    unmetGoals(request, after, begun, before) {
      const usual = goal.unmetGoals?.(request, after, begun, before) ?? [];
      const scene = sceneToChange(request);
      if (scene === undefined) return usual;
      const { held } = nextWithoutStranding(goal.rules, request, scene, after);
      if (held.length === 0) return [...usual, ...waitsOfCaChange(request, scene, after)];
      const others = usual.filter(({ code }) => !followingCodes.includes(code));
      return [...others, ...held.map((stranding) => waitOfStage(stranding, scene, after))];
    },
  };
}

/** As on stacked nodes, all API servers stop, all members are restored, and then all API servers start. */
function restored(goal: GoalKind): GoalKind {
  const pause: Rule = (request, now) => {
    const isUnderWay = ["begun" as const, "replaced" as const].some((at) => membersAt(request, now, at).length > 0);
    const isDue = isUnderWay && membersAt(request, now, undefined).length === 0;
    return isDue ? optionally(pauseApiServers)(request, now) : undefined;
  };
  const ofClients = [updateClients("restored", isPaused), resumeApiServers, updateClients("restored")];
  // The restore is recorded as done last, so that its next run finishes what an interruption has left.
  const comeBack = [...ofClients, updateConfigMap("restored")].map(optionally);
  const ofMembers = goal.rules.filter((rule) => rule !== endRestore);
  return { ...goal, rules: [unlessChecked(pause), ...ofMembers, ...comeBack, endRestore] };
}

const variants: Readonly<Partial<Record<string, (goal: GoalKind) => GoalKind>>> = {
  running,
  restored,
  renewed: (goal) => ({ ...goal, rules: [...goal.rules, asRule(updateClients("certificate"))] }),
  "restore-undone": (goal) => ({ ...goal, rules: [pauseForUndo, ...goal.rules, optionally(resumeApiServers)] }),
};

/** An API server that has started on the restored data must not keep it in its cache. */
const pauseForUndo: Rule = (request, now) =>
  membersAt(request, now, "checked").length > 0 ? optionally(pauseApiServers)(request, now) : undefined;

/** Other goals do not even observe the clients' hosts. */
export const concernsClients = (goal: string): boolean => goal in variants;

export const withListedClients = (goal: GoalKind): GoalKind => variants[goal.goal]?.(goal) ?? goal;
