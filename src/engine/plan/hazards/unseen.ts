/** These hazards are about what quorate cannot see of members that may well work. */
import { again, byHand, namesText, quorate } from "../../../base/errors/advice.ts";
import { generally } from "../../../base/errors/instructions.ts";
import type { Connection } from "../../../cluster-file/connection.ts";
import { adviceFor } from "../../../platforms/of-cluster.ts";
import { tlsRefusalOf } from "../../observe/failed-request.ts";
import { isNoRoute, servingIn } from "../../observe/observation.ts";
import { isVoter } from "../../observe/quorum.ts";
import type { Step } from "../../steps/kinds.ts";
import type { HazardCheck, HazardContext } from "../hazards.ts";
import { refuse, type Plan, type Problem } from "../plan.ts";

/** Metrics that cannot be read refuse a plan that takes a serving voter away. Any other plan only gets a warning. */
export function unreadMetricsHazards({ facts, observation }: HazardContext, plan: Plan): Problem[] {
  const steps = plan.stages.flatMap((stage) => stage.steps);
  const unread = servingIn(observation.etcd).flatMap(({ name, links }) => (links === undefined ? [name] : []));
  if (steps.length === 0 || unread.length === 0) return [];
  const lack = `the metrics of ${namesText(unread)} cannot be read`;
  const next = "let this machine reach the port with the metrics, or set listen-metrics-urls";
  const isUnproven = Object.values(facts.members).some((member) => isVoter(member) && member.linksUnread === true);
  const stopped = isUnproven ? steps.find((step) => stopsServingVoter(step, plan))?.member : undefined;
  if (stopped === undefined) {
    const message = `${lack}, so the members are checked by their own answers, and not each connection between them`;
    return [{ code: "E_METRICS_UNREAD", member: undefined, message, severity: "warn", next }];
  }
  const message = `${stopped} serves, and it is unknown whether the others stay connected without it: ${lack}`;
  const advice = plan.goal === "rebuilt" ? generally(byHand`${next}; or stop ${stopped} yourself`, again) : next;
  return [{ ...refuse("E_METRICS_UNREAD", stopped, message, advice), passing: true }];
}

function stopsServingVoter(step: Step, { goal, before }: Plan): boolean {
  const member = before.members[step.member];
  if (member?.serving !== "yes" || !isVoter(member)) return false;
  if (step.kind === "stop-spare-member") return true;
  if (step.kind === "restart-member") return !step.downtime;
  return goal === "drilled" || (goal === "rebuilt" && step.kind === "remove-member");
}

/** This check comes before any refusal for a lack of quorum, since members whose TLS has failed may form one. */
export const unaskedHazards: HazardCheck<Connection> = (context) => {
  const { spec, observation } = context;
  const unasked = Object.entries(observation.etcd).filter(([, endpoint]) => tlsRefusalOf(endpoint) !== undefined);
  if (unasked.length === 0) return unroutedHazards(context);
  const message = `it is unknown whether there is a quorum: TLS with ${namesText(unasked.map(([name]) => name))} fails`;
  const advice = adviceFor(spec, byHand`run ${quorate("doctor")}, which checks the certificates`);
  const found = unasked.map(([, endpoint]) => tlsRefusalOf(endpoint)).join("\n");
  return [{ ...refuse("E_MAY_SERVE", undefined, message, advice), found }];
};

/** Members that run, while none answers and there is no route to them. They may serve, and no step could be checked. */
export const unroutedHazards: HazardCheck<Connection> = ({ spec, observation, facts }) => {
  const unrouted = Object.entries(observation.etcd).flatMap(([name, endpoint]) =>
    endpoint.state === "silent" && isNoRoute(endpoint) && facts.members[name]?.process === "up"
      ? [{ name, why: endpoint.why }]
      : [],
  );
  if (unrouted.length === 0 || servingIn(observation.etcd).length > 0) return [];
  const names = namesText(unrouted.map(({ name }) => name));
  const message = `it is unknown whether there is a quorum: this machine has no route to etcd on ${names}`;
  const advice = adviceFor(spec, byHand`correct the route, for which ${quorate("doctor")} has the steps`, again);
  return [{ ...refuse("E_UNREACHABLE", undefined, message, advice), found: unrouted[0]?.why }];
};
