/** The library's `apply`. It takes a plan and the survey from which the plan was made. */
import type { HostObservation } from "../../adapters/host/host.ts";
import type { MemberSpec } from "../../cluster-file/spec.ts";
import { apply, type ApplyOptions, type Report } from "../../engine/apply/apply.ts";
import { reachableHost, type Observation } from "../../engine/observe/observation.ts";
import { allowancesOf } from "../../engine/plan/allowances.ts";
import { isRepair } from "../../engine/plan/plan.ts";
import { expectationOf, planOf, type PlanOptions, type Survey } from "./survey/survey.ts";

export interface ApplyPlanOptions
  extends
    Omit<PlanOptions, "goal">,
    Omit<ApplyOptions, "versions" | "expected" | "replan" | "newData" | "laterAuth" | "seenClients"> {
  readonly survey: Survey;
}

/**
 * Apply a plan under the cluster's lock. The hosts are observed again first; nothing is done if the plan changes.
 * @throws QuorateError E_LOCKED, E_CHANGED, E_REFUSED, E_JOURNAL before any change; later failures are in the report
 */
export async function applyPlan(options: ApplyPlanOptions): Promise<Report> {
  const { survey, plan, suffix = stampOf(survey) } = options;
  // Leave out hosts without remains: they are neither locked nor observed again, and unknown is not absent.
  const isThere = ({ name }: MemberSpec): boolean => plan.before.members[name] !== undefined;
  const { former, places } = survey.spec;
  const spec = { ...survey.spec, former: former.filter(isThere), places: places?.filter(isThere) };
  return apply({
    ...options,
    spec,
    versions: survey.versions,
    newData: survey.newData,
    laterAuth: survey.laterAuth,
    seenClients: survey.observation.clients,
    expected: {
      ...expectationOf(survey, { goal: plan.goal, only: options.only, remove: options.remove }),
      ...allowancesOf(plan),
    },
    async replan(now) {
      const observation = isRepair(plan.goal) ? withCrashLoopsAsIn(survey.observation, now) : now;
      return planOf({ ...survey, spec, observation }, { ...options, goal: plan.goal, suffix });
    },
  });
}

const stampOf = ({ observation }: Survey): string => new Date(observation.at).toISOString().replace(/[:.]/g, "-");

/**
 * A member that crash-loops runs in one observation and has failed in the next. That is no change of the cluster.
 * @returns the observation, with each such member at the point of its loop at which it was `earlier`
 */
function withCrashLoopsAsIn(earlier: Observation, now: Observation): Observation {
  const hosts = Object.entries(now.hosts).map(([name, host]): [string, HostObservation] => {
    const before = reachableHost(earlier, name)?.service;
    if (before === undefined || host.reach !== "reachable") return [name, host];
    const states = [before.state, host.service.state];
    const isSilent = [earlier, now].every(({ etcd }) => etcd[name]?.state !== "serving");
    const loops = isSilent && states.includes("failed") && !states.includes("stopped");
    return [name, loops ? { ...host, service: before } : host];
  });
  return { ...now, hosts: Object.fromEntries(hosts) };
}
