/**
 * The planner with a cache. The next stage depends only on the request and the facts. Most plans soon reach facts that
 * an earlier plan has reached, and are the same from there on.
 */
import { converge } from "../../src/engine/plan/converge.ts";
import { goals } from "../../src/engine/plan/goals/goals.ts";
import type { Facts, MemberFacts } from "../../src/engine/observe/facts.ts";
import { quorum, formatQuorum } from "../../src/engine/observe/quorum.ts";
import type { Problem, Stage } from "../../src/engine/plan/plan.ts";
import type { Rule, PlanRequest } from "../../src/engine/plan/request.ts";
import { effectOf } from "../../src/engine/steps/kinds.ts";
import type { Planner } from "./proof.ts";

/** Number of entries at which the cache is cleared, to limit its memory. */
const limit = 150_000;

/** Facts that a plan has reached, and how it continues. */
interface Place {
  readonly facts: Facts;
  next?: { readonly stage: Stage; readonly place: Place } | "nothing";
  /** Problems of a plan that ends here. */
  problems?: readonly Problem[];
}

export function cachingPlanner(inOrder: readonly Rule[] = goals.running.rules): Planner {
  const nameOf = namer();
  const requests = new Map<PlanRequest, Map<string, Place>>();
  const placeOf = (request: PlanRequest, facts: Facts): Place => {
    const places = requests.get(request) ?? new Map<string, Place>();
    requests.set(request, places);
    if (places.size >= limit) places.clear();
    const name = nameOf(facts);
    const place = places.get(name) ?? { facts };
    places.set(name, place);
    return place;
  };
  return (request, before) => {
    const stages: Stage[] = [];
    let place = placeOf(request, before);
    for (;;) {
      place.next ??= next(inOrder, request, place.facts, placeOf);
      if (place.next === "nothing") break;
      if (stages.length >= 200) throw new Error("planning does not end");
      stages.push(place.next.stage);
      place = place.next.place;
    }
    place.problems ??= converge(request, place.facts, [], []).problems;
    const problems = stages.length > 0 ? place.problems.map(begun) : place.problems;
    const { spec, goal, version, clusterId } = request;
    return { format: 1, cluster: spec.name, goal, version, clusterId, before, stages, after: place.facts, problems };
  };
}

/** An unmet goal refuses a plan without stages. After a stage, the run ends as a partial success instead. */
const begun = (problem: Problem): Problem =>
  problem.severity === "refuse" ? { ...problem, severity: "degraded" } : problem;

/** Plans the next stage. */
function next(
  inOrder: readonly Rule[],
  request: PlanRequest,
  facts: Facts,
  placeOf: (request: PlanRequest, facts: Facts) => Place,
): NonNullable<Place["next"]> {
  for (const rule of inOrder) {
    const wanted = rule(request, facts);
    if (wanted === undefined || wanted.steps.length === 0) continue;
    const after = wanted.steps.reduce((now, step) => effectOf(step, now), facts);
    return { stage: { ...wanted, quorum: formatQuorum(quorum(after)) }, place: placeOf(request, after) };
  }
  return "nothing";
}

/** Short and unique names for facts. */
function namer(): (now: Facts) => string {
  const named = new WeakMap<MemberFacts, number>();
  const names = new Map<string, number>();
  const nameOf = (member: MemberFacts): number => {
    const known = named.get(member);
    if (known !== undefined) return known;
    const text = JSON.stringify(member);
    const name = names.get(text) ?? names.size;
    names.set(text, name);
    named.set(member, name);
    return name;
  };
  return ({ members, ...whole }) => {
    const each = Object.entries(members).map(([name, member]) => `${name}${nameOf(member)}`);
    return `${each.join(" ")} ${JSON.stringify(whole)}`;
  };
}
