/** Worlds for maintenance goals, with the problems of certificates, databases and data that these goals solve. */
import { faults } from "../../src/cluster-file/drill.ts";
import { withMember, type Facts, type MemberFacts } from "../../src/engine/observe/facts.ts";
import { hazards, type HazardContext } from "../../src/engine/plan/hazards.ts";
import { converge } from "../../src/engine/plan/converge.ts";
import type { PlanRequest, Rule } from "../../src/engine/plan/request.ts";
import { noUpkeep, withUpkeep, type Upkeep } from "../../src/engine/plan/upkeep.ts";
import { memberStates, type State } from "./alphabet.ts";
import { changes } from "./changes.ts";
import { hasQuorum } from "./live.ts";
import { contextOf } from "./outcome.ts";
import type { UpkeepGoal } from "./promises.ts";
import type { Planner } from "./proof.ts";
import { liveOf, oneWorld, type World } from "./worlds.ts";

interface UpkeepCase {
  readonly what: string;
  readonly upkeep?: Partial<Upkeep>;
  readonly alarms?: readonly string[];
  readonly request?: Partial<PlanRequest>;
  /** Facts that differ for the named members. */
  readonly of?: readonly [names: readonly string[], part: Partial<MemberFacts>];
}

const compactTo = "63";
const full = { fragmented: "yes", belowQuota: "no" } as const;

const upkeepCases: Readonly<Record<UpkeepGoal, (facts: Facts, wanted: readonly string[]) => readonly UpkeepCase[]>> = {
  renewed({ members }, wanted) {
    const due = [wanted.filter((name) => members[name]?.trust === "ok"), { trust: "renewal-due" }] as const;
    return [
      { what: "all are due", of: due },
      { what: "all are due, one is requested", of: due, request: { only: wanted.slice(-1) } },
    ];
  },
  compacted: (_facts, wanted) => [
    { what: "nothing is compacted", upkeep: { compactTo } },
    { what: "data differs", upkeep: { compactTo }, alarms: wanted.slice(-1).map((name) => `CORRUPT ${name}`) },
  ],
  defragmented(facts, wanted) {
    const serving = servingIn(facts);
    return [
      { what: "all are fragmented", of: [serving, { fragmented: "yes" }] },
      { what: "one is fragmented", of: [serving.filter((name) => name === wanted[0]), { fragmented: "yes" }] },
      { what: "all are requested, downtime accepted", upkeep: { force: true }, request: { downtime: true } },
    ];
  },
  writable(facts) {
    const serving = servingIn(facts);
    const first = serving.slice(0, 1);
    const alarms = first.map((name) => `NOSPACE ${name}`);
    return [
      { what: "all are full", upkeep: { compactTo }, of: [serving, full] },
      { what: "one is full", upkeep: { compactTo }, of: [first, full], alarms },
    ];
  },
  rebuilt: (facts, wanted) =>
    [...new Set([wanted[0] ?? "", wanted.at(-1) ?? ""])].flatMap((rebuild) => {
      const alarms = [`CORRUPT ${rebuild}`];
      return [
        { what: `${rebuild} has other data`, upkeep: { rebuild, condemned: [rebuild] }, alarms },
        { what: `${rebuild} may have other data`, upkeep: { rebuild } },
        { what: `a wrong alarm names ${rebuild}`, upkeep: { rebuild, cleared: comparedIn(facts) }, alarms },
      ];
    }),
  drilled: () => faults.map((fault) => ({ what: fault, request: { fault } })),
  "member-stopped": (_facts, wanted) => [
    { what: "the first is requested", request: { only: wanted.slice(0, 1) } },
    { what: "the last is requested", request: { only: wanted.slice(-1) } },
  ],
  restarted: (_facts, wanted) => [
    { what: "all are requested" },
    { what: "one is requested", request: { only: wanted.slice(-1) } },
    { what: "one is requested, downtime accepted", request: { only: wanted.slice(0, 1), downtime: true } },
  ],
};

const servingIn = ({ members }: Facts): string[] =>
  Object.keys(members).filter((name) => members[name]?.serving === "yes");

/** Only a majority that has the member list can determine which members have the right data. */
const comparedIn = (facts: Facts): string[] =>
  hasQuorum(Object.values(facts.members).map(liveOf))
    ? servingIn(facts).filter((name) => facts.members[name]?.listed === "started")
    : [];

/** The same world, once with each case of the goal. */
export function* casesOf({ request, facts, label, ...world }: World, goal: UpkeepGoal): Generator<World> {
  const wanted = request.spec.members.map(({ name }) => name);
  for (const { what, alarms = [], of: [names, part] = [[], {}], ...upkeepCase } of upkeepCases[goal](facts, wanted)) {
    const upkeep = { ...noUpkeep, ...upkeepCase.upkeep };
    const changed = names.reduce((now, name) => withMember(now, name, part), { ...facts, alarms });
    yield {
      ...world,
      label: () => `${goal}, ${what}: ${label()}`,
      request: { ...request, goal, upkeep, hops: [request.version], ...upkeepCase.request },
      facts: withUpkeep(changed, upkeep),
    };
  }
}

/** Clusters in which at most one member is not healthy. Plans for most other clusters are refused at once. */
export function* nearlyWell(sizes: readonly number[]): Generator<World> {
  const [none] = changes;
  if (none === undefined) return;
  for (const size of sizes)
    for (const state of Object.keys(memberStates) as State[]) {
      const states = [...Array.from({ length: size - 1 }, (): State => "level"), state];
      const { serving, caughtUp, learner } = Object.values(oneWorld(none, states, size).facts.members).at(-1) ?? {};
      const canLead = serving === "yes" && caughtUp === "yes" && learner !== true;
      for (const leader of [...(size > 1 ? [0] : []), ...(canLead ? [size - 1] : [])])
        yield oneWorld(none, states, size, leader);
    }
}

/** The planner with hazard checks, on which these goals rely. */
export const carefulPlanner =
  (inOrder?: readonly Rule[]): Planner =>
  (request, facts, problems) =>
    converge(request, facts, [...problems, ...hazards(withUnits(contextOf(request, facts)))], inOrder);

/** Adds each member's unit to the observation, because a restart without changes needs it. */
function withUnits(context: HazardContext): HazardContext {
  const { spec, facts, goal, observation } = context;
  if (goal !== "restarted" && goal !== "drilled") return context;
  const units = spec.members.map(({ name, paths }) => {
    const texts = { [paths.unit]: `QUORATE_CONFIG=${facts.members[name]?.config}\nEnvironmentFile=${paths.state}/` };
    return [name, { reach: "reachable", texts, data: { kind: "absent" } }];
  });
  return { ...context, observation: { ...observation, hosts: { ...Object.fromEntries(units), ...observation.hosts } } };
}
