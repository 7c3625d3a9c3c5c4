/**
 * Planning is simulation: the stage of the first rule that proposes one is appended, its effects are applied to the
 * facts, and so on until no rule proposes anything.
 */
import type { Connection } from "../../cluster-file/connection.ts";
import { invariant } from "../../base/errors/errors.ts";
import { quorum, formatQuorum, recoveringQuorum, restoringQuorum } from "../observe/quorum.ts";
import type { Facts } from "../observe/facts.ts";
import { effectOf } from "../steps/kinds.ts";
import { goalFor } from "./goals/goals.ts";
import { refused, type Goal, type Plan, type Problem, type Stage } from "./plan.ts";
import { inPhase } from "./trust-phase.ts";
import { firstProposed, type Rule, type PlanRequest } from "./request.ts";
import { rulesWithClients, unmetWithClients } from "./clients/with-clients.ts";

/** Upper bound on stages; exceeding it means that a rule does not converge. */
const stageLimit = 200;
/** Each restart of a listed client is a further stage. */
const stagesPerClient = 8;

/** These goals replace the member list. */
const quorumsOfRepairs: Partial<Record<Goal, typeof quorum>> = {
  recovered: recoveringQuorum,
  restored: restoringQuorum,
};

/** @param inOrder the rules to apply, in order; tests pass wrong rules to check that they are detected */
export function converge(
  request: PlanRequest,
  before: Facts,
  problems: readonly Problem[],
  inOrder: readonly Rule[] = goalFor(request.spec, request.goal).rules,
): Plan {
  const phased = (now: Facts): PlanRequest => inPhase(request, now);
  const goal = goalFor(request.spec, request.goal);
  const plan = simulate(request, before, problems, rulesWithClients(request, inOrder, goal.clients), phased);
  if (refused(plan)) return plan;
  const { after, stages } = plan;
  const atEnd = phased(after);
  const ofMembers = goal.unmetGoals?.(atEnd, after, stages.length > 0, before) ?? [];
  const unmet = unmetWithClients({ request: atEnd, after, unmet: ofMembers }, inOrder, goal.clients);
  const blocked = problems.filter(({ code }) => code === "E_DATA_FOREIGN").map(({ member }) => member);
  // E_DATA_FOREIGN already explains why such a member has not joined.
  const short = unmet.filter(({ code, member }) => code !== "E_NOT_JOINED" || !blocked.includes(member));
  return { ...plan, problems: [...problems, ...short] };
}

/** The stages, unless a problem refuses the plan. @param requestAt for a request that depends on the facts */
export function simulate<C extends Connection>(
  request: PlanRequest<C>,
  before: Facts,
  problems: readonly Problem[],
  inOrder: readonly Rule<C>[],
  requestAt: (now: Facts) => PlanRequest<C> = () => request,
): Plan {
  const stages: Stage[] = [];
  const isRefused = problems.some(({ severity }) => severity === "refuse");
  const quorumIn = quorumsOfRepairs[request.goal] ?? quorum;
  const mostStages = stageLimit + stagesPerClient * Object.keys(before.clients ?? {}).length;
  let now = before;
  if (!isRefused) {
    for (;;) {
      const proposed = firstProposed(inOrder, requestAt(now), now);
      if (proposed === undefined) break;
      invariant(stages.length !== mostStages, `planning does not end; the last stage was "${proposed.title}"`);
      now = proposed.steps.reduce((facts, step) => effectOf(step, facts), now);
      stages.push({ ...proposed, quorum: formatQuorum(quorumIn(now)) });
    }
  }
  const { spec, goal, version, clusterId } = request;
  return { format: 1, cluster: spec.name, goal, version, clusterId, before, stages, after: now, problems };
}
