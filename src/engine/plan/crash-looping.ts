/** Members that keep failing and that no step repairs: while there is one, a plan must not report "nothing to do". */
import { count } from "../../base/errors/count.ts";
import { again, byHand } from "../../base/errors/advice.ts";
import { generally } from "../../base/errors/instructions.ts";
import { adviceOf } from "../../base/errors/advised.ts";
import { failureIn } from "../diagnosis/etcd-failure.ts";
import { worstLines } from "../diagnosis/evidence/log/etcd-log.ts";
import { reachableHost, type Observation } from "../observe/observation.ts";
import { kindOf } from "../steps/kinds.ts";
import { affectsMember } from "../steps/step.ts";
import type { Spec } from "../../cluster-file/spec.ts";
import type { Plan, Problem } from "./plan.ts";

/** Number of restarts by the supervisor after which another restart is not expected to help. */
export const restartsTolerated = 3;

/** Members that keep being restarted and that no step affects, because a restarting process counts as running. */
export function crashLoopingMembers(spec: Spec, observation: Observation, plan: Plan): Problem[] {
  if (plan.problems.some(({ severity }) => severity === "refuse")) return [];
  return spec.members.flatMap(({ name }): Problem[] => {
    const { restarts = 0, logTail = [] } = reachableHost(observation, name)?.service ?? {};
    if (plan.before.members[name]?.serving !== "no" || restarts < restartsTolerated || isTouched(plan, name)) return [];
    const failure = failureIn(logTail, spec, name);
    const cause = failure?.cause ?? "its configuration matches the cluster file";
    const message = `etcd on ${name} keeps failing: it was restarted ${count(restarts, "time")}, and ${cause}`;
    return [
      {
        code: "E_MEMBER_FAILED",
        member: name,
        message,
        severity: "degraded",
        passing: true, // The cause may have been resolved.
        ...(logTail.length > 0 && { found: worstLines(logTail).join("\n") }),
        ...adviceOf(failure ?? generally(byHand`read its log, resolve the cause`, again)),
      },
    ];
  });
}

const isTouched = ({ stages }: Plan, name: string): boolean =>
  stages.flatMap(({ steps }) => steps).some((step) => step.member === name && affectsMember(kindOf(step).risk));
