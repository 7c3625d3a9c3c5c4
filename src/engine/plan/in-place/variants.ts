/** How the goals in place differ between the kinds of place: in how a member joins, and in what must hold before. */
import { again, byHand, quorate } from "../../../base/errors/advice.ts";
import { generally } from "../../../base/errors/instructions.ts";
import { wasFound } from "../../../cluster-file/target.ts";
import { adviceFor } from "../../../platforms/of-cluster.ts";
import { reachableHost } from "../../observe/observation.ts";
import type { Step } from "../../steps/kinds.ts";
import type { GoalKind } from "../goals/goal.ts";
import type { HazardCheck } from "../hazards.ts";
import { inPlace } from "./goals.ts";
import { refuse, type Problem } from "../plan.ts";
import type { Rule } from "../request.ts";
import { suitingScripts } from "./start-scripts.ts";

/** `recover` corrects the member list with the goal "running". */
const repairs: ReadonlySet<string> = new Set(["rebuilt", "recovered", "restored", "restore-undone", "running"]);

/** @returns undefined for a goal that is neither a repair nor a drill */
function repairOf(usual: GoalKind, preconditions: readonly HazardCheck[]): GoalKind | undefined {
  if (usual.changesNoHost === true) return usual;
  if (!repairs.has(usual.goal) && usual.goal !== "drilled") return undefined;
  const goal = inPlace(usual);
  return {
    ...goal,
    rules: goal.rules.map(joiningByLog).map((rule) => (usual.goal === "drilled" ? rule : suitingScripts(rule))),
    preconditions,
    hazards: goal.hazards.map(withMountedVolumes),
  };
}

/** With a cluster file, a join writes the members into the manifest, as `kubeadm join` does. */
export function forStaticPods(usual: GoalKind): GoalKind {
  const goal = inPlace(usual);
  const joining =
    (rule: Rule): Rule =>
    (request, now) =>
      (wasFound(request.spec) ? joiningByLog(rule) : rule)(request, now);
  return goal === usual ? usual : { ...goal, rules: goal.rules.map(joining) };
}

export const forContainers = (usual: GoalKind): GoalKind | undefined =>
  repairOf(usual, [unseenData("restart its container"), rivalRestore]);

export const forUnits = (usual: GoalKind): GoalKind | undefined => repairOf(usual, [unseenData("restart its unit")]);

const joiningByLog =
  (rule: Rule): Rule =>
  (request, now) => {
    const stage = rule(request, now);
    return stage && { ...stage, steps: stage.steps.flatMap(withFirstLog) };
  };

function withFirstLog(step: Step): Step[] {
  // A member's first log brings its directory.
  if (step.kind === "prepare-host") return [];
  return [step.kind === "start-member" && step.bootstrap !== undefined ? { ...step, joinsByLog: true } : step];
}

/** An empty volume is no disk that somebody forgot to mount, and its content can be set aside within it. */
const withMountedVolumes =
  (check: HazardCheck): HazardCheck =>
  (context) => {
    const { replaceData = [], upkeep } = context.request;
    if (!upkeep?.rebuild) return check(context);
    return check({ ...context, request: { ...context.request, replaceData: [...replaceData, upkeep.rebuild] } });
  };

/** Such a script would delete the data that a recovery or a restore has just put there. */
const rivalRestore: HazardCheck = ({ spec, goal, request }) => {
  const variable = spec.workload?.restoresAtStart;
  const startsWithoutQuorum = goal === "restored" || (goal === "recovered" && request.diagnosis?.case !== "healthy");
  if (variable === undefined || spec.members.length === 1 || !startsWithoutQuorum) return [];
  const message = `with ${variable}, a member that starts without a quorum replaces its data by the chart's own snapshot`;
  const advice = generally(byHand`turn ${variable} off (disasterRecovery.enabled in the chart)`, again);
  return [refuse("E_CONTAINER", undefined, message, advice)];
};

/** A script may start etcd on another directory than its settings show. */
const unseenData =
  (restart: string): HazardCheck =>
  ({ spec, observation }) =>
    spec.members.flatMap(({ name, paths }): Problem[] => {
      const host = reachableHost(observation, name);
      const isEmpty = host?.data.kind === "absent" || host?.data.kind === "empty";
      if (!isEmpty || observation.etcd[name]?.state !== "serving") return [];
      const message = `${name} serves, and its ${paths.data} has no data`;
      const next = byHand`if the member's data files were deleted, run ${quorate("backup")} and ${restart}; otherwise set ETCD_DATA_DIR to the directory that the member really uses`;
      return [refuse("E_DATA_ELSEWHERE", name, message, adviceFor(spec, next))];
    });
