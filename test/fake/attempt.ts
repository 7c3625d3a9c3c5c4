/** One run of quorate in a fake world: survey, plan, and apply the plan unless it is empty or refused. */
import { applyPlan, type ApplyPlanOptions } from "../../src/jobs/run/apply-plan.ts";
import type { Report } from "../../src/engine/apply/apply.ts";
import type { RunEvent } from "../../src/engine/apply/events.ts";
import { deviationsFrom } from "../../src/engine/conformance/judge.ts";
import { unexpectedMembersIn } from "../../src/engine/conformance/unexpected-members.ts";
import { QuorateError } from "../../src/base/errors/errors.ts";
import type { Facts } from "../../src/engine/observe/facts.ts";
import { factsOf } from "../../src/engine/observe/facts-of.ts";
import { observe } from "../../src/engine/observe/observe.ts";
import { isEmpty, refused, type Goal, type Plan } from "../../src/engine/plan/plan.ts";
import type { Spec } from "../../src/cluster-file/spec.ts";
import { expectationOf, planOf, survey, type PlanOptions, type Survey } from "../../src/jobs/run/survey/survey.ts";
import type { FakeOperator, FakeSession, FakeWorld } from "./fake-world.ts";
import { Killed } from "./killed.ts";
import { atEachBoundary } from "../support/step-boundaries.ts";
import { allowancesOf } from "../../src/engine/plan/allowances.ts";

export interface AttemptOptions {
  readonly goal?: Goal;
  readonly operator?: FakeOperator;
  /** The current cluster file, if it was changed. */
  readonly spec?: Spec;
  /** Its text, for the journal. */
  readonly file?: string;
  readonly moveAside?: readonly string[];
  readonly replaceData?: readonly string[];
  /** Members to remove (`--remove`). */
  readonly remove?: readonly string[];
  readonly downtime?: boolean;
  readonly choices?: Pick<PlanOptions, "clients" | "balancerUpdated" | "dropOldCa">;
  /** Members that are to be restarted. */
  readonly only?: readonly string[];
  /** For a drill. */
  readonly fault?: PlanOptions["fault"];
  /** Adds to the survey what only this goal needs. */
  readonly closer?: (surveyed: Survey, session: FakeSession) => Promise<Survey>;
  readonly steal?: boolean;
  readonly signal?: AbortSignal;
  /** Called between planning and applying, as if the operator took time to read the plan. */
  readonly meanwhile?: () => void | Promise<void>;
  /** Called at the n-th step boundary, counted from 1. */
  readonly atBoundary?: (n: number, session: FakeSession) => void;
  readonly onEvent?: (event: RunEvent, session: FakeSession) => void;
}

export interface Attempt {
  /** undefined when the survey or planning failed. */
  readonly plan: Plan | undefined;
  /** undefined when the plan was empty or refused, or when quorate was killed. */
  readonly report: Report | undefined;
  readonly error: QuorateError | undefined;
  readonly killed: boolean;
  readonly events: readonly RunEvent[];
  /** Step boundaries passed. */
  readonly boundaries: number;
}

const commands: Readonly<Record<Goal, string>> = {
  restored: "quorate restore",
  "restore-undone": "quorate restore --undo",
  running: "quorate up",
  stopped: "quorate stop",
  "member-stopped": "quorate stop b",
  absent: "quorate destroy",
  renewed: "quorate certs renew",
  "keys-written": "quorate import keys",
  removed: "quorate recover --gone b",
  recovered: "quorate recover",
  compacted: "quorate compact",
  defragmented: "quorate defrag",
  writable: "quorate recover-space",
  rebuilt: "quorate rebuild b",
  drilled: "quorate drill",
  restarted: "quorate restart b",
  "users-added": "quorate export flannel",
};

/** @throws errors that only a bug in quorate can cause */
export async function attempt(world: FakeWorld, options: AttemptOptions = {}): Promise<Attempt> {
  const {
    goal = "running",
    moveAside = [],
    replaceData = [],
    remove = [],
    downtime = false,
    only,
    fault,
    spec = world.spec,
  } = options;
  const session = world.session(options.operator, spec);
  const events: RunEvent[] = [];
  let boundaries = 0;
  let plan: Plan | undefined;
  const ended = (rest: Partial<Attempt>): Attempt => ({
    plan,
    report: undefined,
    error: undefined,
    killed: false,
    events,
    boundaries,
    ...rest,
  });
  try {
    const found = await survey(spec, session, goal);
    const surveyed = (await options.closer?.(found, session)) ?? found;
    plan = planOf(surveyed, { ...options.choices, goal, moveAside, replaceData, remove, downtime, only, fault });
    if (refused(plan) || isEmpty(plan)) {
      if (plan.problems.every(({ severity }) => severity === "warn"))
        await expectNoDeviations(session, surveyed, plan, { goal, remove, only });
      return ended({});
    }
    await options.meanwhile?.();
    const passed = (): void => {
      boundaries += 1;
      options.atBoundary?.(boundaries, session);
    };
    const plannedSteps: ApplyPlanOptions = {
      ...options.choices,
      spec,
      world: session,
      survey: surveyed,
      plan,
      moveAside,
      replaceData,
      remove,
      downtime,
      only,
      fault,
      command: commands[goal],
      file: options.file,
      listen: (event) => {
        events.push(event);
        options.onEvent?.(event, session);
      },
      ...whenGiven(options),
    };
    const report = await atEachBoundary(passed, () => applyPlan(plannedSteps));
    if (report.outcome === "done") await expectNoDeviations(session, surveyed, plan, { goal, remove, only });
    return ended({ report });
  } catch (error) {
    if (error instanceof Killed) return ended({ killed: true });
    if (error instanceof QuorateError) return ended({ error });
    throw error;
  } finally {
    await session.close();
  }
}

/** Checks with a new observation that the goal was reached, as quorate reported. @throws Error with the deviations */
async function expectNoDeviations(
  session: FakeSession,
  surveyed: Survey,
  plan: Plan,
  options: PlanOptions,
): Promise<void> {
  const { required, leftAlone } = allowancesOf(plan);
  const expected = { ...expectationOf(surveyed, options), required, leftAlone };
  const observation = await observe(expected.spec, session, surveyed.versions);
  const unexpectedMembers = unexpectedMembersIn(expected.spec, observation);
  const deviations = deviationsFrom(expected, { observation, unexpectedMembers }).filter(({ transient }) => !transient);
  if (deviations.length > 0)
    throw new Error(
      `quorate reported that the goal was reached, but there are deviations: ${JSON.stringify(deviations)}`,
    );
}

const whenGiven = ({ signal, steal }: AttemptOptions): Pick<ApplyPlanOptions, "signal" | "steal"> => ({
  ...(signal !== undefined && { signal }),
  ...(steal !== undefined && { steal }),
});

/** The current facts, observed by this operator. */
export async function factsNow(
  world: FakeWorld,
  { operator, spec = world.spec }: Pick<AttemptOptions, "operator" | "spec"> = {},
): Promise<Facts> {
  const session = world.session(operator, spec);
  const { spec: whole, observation, versions, formed, saved } = await survey(spec, session);
  return factsOf(whole, observation, versions, formed, saved);
}
