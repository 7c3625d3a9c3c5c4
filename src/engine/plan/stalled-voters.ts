/** Voters that give their status and apply no proposal: which goals look for them, and what a plan says of them. */
import type { Cluster } from "../../adapters/etcd/cluster.ts";
import { again, byHand, quorate } from "../../base/errors/advice.ts";
import type { Connection } from "../../cluster-file/connection.ts";
import { adviceFor } from "../../platforms/of-cluster.ts";
import { servingIn, type Observation } from "../observe/observation.ts";
import { withStalled } from "../observe/proposals.ts";
import { observedQuorum } from "../observe/quorum.ts";
import { goals, type Goal } from "./goals/goals.ts";
import { isEmpty, refused, type Plan, type Problem } from "./plan.ts";

/** The observation with `stalled`, if the plans of this goal rest on that. */
export async function withProvenVoters<O extends Observation>(
  goal: Goal,
  { spec, world }: { readonly spec: Connection; readonly world: { readonly cluster: Cluster } },
  observation: O,
): Promise<O> {
  const { provesVoters } = goals[goal];
  const isFull = servingIn(observation.etcd).some(
    ({ alarms }) => alarms !== "unknown" && alarms.some(({ kind }) => kind === "NOSPACE"),
  );
  const isAsked = provesVoters === "always" || (provesVoters === "unless-full" && !isFull);
  return isAsked ? withStalled(spec, world.cluster, observation) : observation;
}

/** They explain a refusal, and never cause one. A voter that lags or knows no leader is reported as that. */
export function stalledVoters(spec: Connection, plan: Plan): Problem[] {
  const isRefused = refused(plan);
  // Without a quorum, a sound voter applies nothing either, and the plan's starts may be all that it lacks.
  if (!isRefused && !isEmpty(plan) && observedQuorum(plan.before).spare < 0) return [];
  const severity = plan.goal === "running" && !isRefused ? "degraded" : "warn";
  const advice = adviceFor(spec, byHand`find the cause with ${quorate("doctor")}, and correct it`, again);
  return Object.entries(plan.after.members)
    .filter(([, { stalled, caughtUp }]) => stalled === true && caughtUp === "yes")
    .map(([member]) => {
      const message = `${member} gives its status, but applies no proposal, so it does not count for the quorum`;
      return { code: "E_NOT_SERVING", member, message, severity, ...advice };
    });
}
