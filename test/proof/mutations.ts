/**
 * Wrong planners, each with one mistake that people have made with real clusters. The proof has to detect every one.
 */
import { converge } from "../../src/engine/plan/converge.ts";
import { goals } from "../../src/engine/plan/goals/goals.ts";
import type { Rule, ProposedStage } from "../../src/engine/plan/request.ts";
import { effectOf, type Step } from "../../src/engine/steps/kinds.ts";
import { join } from "../../src/engine/plan/rules/add-members.ts";
import { removeLostMembers, removeFormerMembers } from "../../src/engine/plan/rules/remove-members.ts";
import { roll } from "../../src/engine/plan/rules/roll.ts";
import { saveFirst } from "../../src/engine/plan/rules/save-first.ts";
import type { Planner } from "./proof.ts";

export interface Mutation {
  readonly name: string;
  readonly planner: Planner;
  /** Part of the violation that the proof must report. */
  readonly found: string;
}

const running = goals.running.rules;
const swap =
  (rule: Rule, other: Rule): Planner =>
  (request, before, problems) =>
    converge(
      request,
      before,
      problems,
      running.map((one) => (one === rule ? other : one)),
    );

const stepsOf = (stage: ProposedStage | undefined): readonly Step[] => stage?.steps ?? [];

/** Restarts a member without waiting for the one before. */
const rollAtOnce: Rule = (request, now) => {
  const stage = roll(request, now);
  const [step] = stepsOf(stage);
  if (stage === undefined || step?.kind !== "restart-member") return stage;
  const [next] = stepsOf(roll(request, effectOf(step, now)));
  return next?.kind === "restart-member" ? { ...stage, steps: [step, next] } : stage;
};

/** Treats the leader like any other member. */
const rollLeaderToo: Rule = (request, now) => {
  const led = Object.fromEntries(
    Object.entries(now.members).map(([name, member]) => [name, { ...member, leader: false }]),
  );
  return roll(request, { ...now, members: led });
};

/** Removes members that are missing, however few are left. */
const removeRegardless: Rule = (request, now) => {
  const gone = Object.entries(now.members).find(
    ([, member]) => member.membership === "former" && member.listed === "started",
  );
  if (gone === undefined) return undefined;
  return { title: "remove it", steps: [{ kind: "remove-member", member: gone[0], peerUrl: gone[1].listedPeerUrl }] };
};

/** Starts a member although its disk is empty. */
const startEmpty: Rule = (request, now) => {
  const empty = request.spec.members.find(
    ({ name }) => now.members[name]?.data === "absent" && now.members[name]?.listed === "started",
  );
  if (empty === undefined) return undefined;
  const step = {
    kind: "start-member",
    member: empty.name,
    unit: "etcd",
    config: "x",
    version: request.version,
    bootstrap: undefined,
  } as const;
  return { title: "start it nevertheless", steps: [step] };
};

/** Promotes a new member before it has data. */
const joinAtOnce: Rule = (request, now) => {
  const stage = join(request, now);
  const added = stepsOf(stage).find(({ kind }) => kind === "add-member");
  if (stage === undefined || added?.kind !== "add-member") return stage;
  return { ...stage, steps: [added, { kind: "promote-member", member: added.member, peerUrl: added.peerUrl }] };
};

/** Upgrades directly to the last version. */
const skipHops: Planner = (request, facts, problems) =>
  converge({ ...request, hops: request.hops.slice(-1) }, facts, problems);

export const mutations: readonly Mutation[] = [
  { name: "restarts two members at once", planner: swap(roll, rollAtOnce), found: "several members at once" },
  {
    name: "restarts the leader without transferring leadership",
    planner: swap(roll, rollLeaderToo),
    found: "without a transfer of leadership",
  },
  {
    name: "adds a member before a lost one is removed",
    planner: (request, facts, problems) =>
      converge(
        request,
        facts,
        problems,
        running.flatMap((rule) =>
          rule === removeLostMembers ? [] : rule === join ? [join, removeLostMembers] : [rule],
        ),
      ),
    found: "adds a member before a lost one is removed",
  },
  {
    name: "removes more members than can be spared",
    planner: swap(removeFormerMembers, removeRegardless),
    found: "no quorum without the removed member",
  },
  {
    name: "starts a member with an empty disk under its old member ID",
    planner: swap(removeLostMembers, startEmpty),
    found: "starts empty",
  },
  { name: "promotes a member before it has started", planner: swap(join, joinAtOnce), found: "has not caught up" },
  { name: "skips a minor version", planner: skipHops, found: "versions differ by more than one minor version" },
  {
    name: "does not report what it leaves undone",
    planner: (request, facts, problems) => ({ ...swap(roll, () => undefined)(request, facts, problems), problems: [] }),
    found: "gives no reason",
  },
  { name: "never finishes", planner: swap(saveFirst, neverFinish()), found: "planning again finds more steps" },
];

/** Plans another snapshot in every second call. */
function neverFinish(): Rule {
  let asked = 0;
  return (request, now) => {
    const [first] = request.spec.members;
    asked += 1;
    if (first === undefined || asked % 2 === 0 || now.members[first.name]?.serving !== "yes") return undefined;
    return {
      title: "once more",
      steps: [{ kind: "save-snapshot", member: first.name, label: `again-${asked}` }],
    };
  };
}
