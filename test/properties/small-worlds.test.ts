/**
 * Every small world: three members in every state, with and without the operator's records of the cluster.
 * @module-tag slow
 */
import { beforeAll, describe, expect, it } from "vitest";
import { quorum } from "../../src/engine/observe/quorum.ts";
import { isEmpty, refused, type Plan } from "../../src/engine/plan/plan.ts";
import { effectOf } from "../../src/engine/steps/kinds.ts";
import { planOf, survey } from "../../src/jobs/run/survey/survey.ts";
import { attempt, factsNow } from "../fake/attempt.ts";
import { sampleSpec } from "../fake/sample-spec.ts";
import { spread } from "../support/matrix.ts";
import { allOf, arrange, formOnce, stateNames, type Formed, type State } from "./arrange.ts";

let formed: Formed;
beforeAll(async () => {
  formed = await formOnce(sampleSpec());
});

/** Whether the operator's records, running members or member markers show that the cluster exists. */
function hasEvidence(states: readonly State[], known: boolean): boolean {
  const running = states.filter((state) => state.includes("running")).length;
  const marked: readonly State[] = ["stopped", "running", "running drifted", "failed", "data lost"];
  return known || running >= 2 || states.some((state) => marked.includes(state));
}

const count = (counts: Record<string, number>, key: string): void => {
  counts[key] = (counts[key] ?? 0) + 1;
};

const sorted = (counts: Record<string, number>): string =>
  Object.entries(counts)
    .toSorted(([, a], [, b]) => b - a)
    .map(([key, n]) => `${n} ${key}`)
    .join("; ");

function checkQuorum(plan: Plan, label: string): void {
  let now = plan.before;
  if (quorum(now).spare < 0) return;
  for (const step of plan.stages.flatMap(({ steps }) => steps)) {
    now = effectOf(step, now);
    expect(quorum(now).spare, label).toBeGreaterThanOrEqual(0);
  }
}

describe("plans for every small world", () => {
  it(
    "keep a quorum, start no member without its data, and reach the desired state or give a reason",
    { timeout: 300_000 },
    async () => {
      const kinds: Record<string, number> = {};
      let startsWithoutEvidence = 0;
      const worlds = allOf(3);
      const taken = spread("properties/small-worlds", worlds, Math.ceil(worlds.length / 6));
      for (const states of taken) {
        for (const known of [true, false]) {
          const label = `${states.join(", ")}${known ? ", known" : ""}`;
          const world = await arrange(formed, states, known);
          const surveyed = await survey(world.spec, world.session());
          const plan = planOf(surveyed);
          checkQuorum(plan, label);
          let now = plan.before;
          for (const step of plan.stages.flatMap(({ steps }) => steps)) {
            const listed = now.members[step.member]?.listed;
            now = effectOf(step, now);
            if (step.kind !== "start-member" || plan.before.members[step.member]?.data === "ours") continue;
            // Its earlier data does not matter once the member list has a new entry for it.
            if (listed === "unstarted" && plan.before.members[step.member]?.listed !== "unstarted") continue;
            const hadData = world.machine(step.member).had.size > 0;
            if (hadData && hasEvidence(states, known))
              expect.fail(`${label}: ${step.member} would start empty although it has had data`);
            if (hadData) startsWithoutEvidence += 1;
          }
          const isDesired = Object.values(plan.after.members).every(
            (member) => member.process === "up" && member.marker === "yes" && member.data === "ours",
          );
          expect(
            isDesired || plan.problems.some(({ severity }) => severity !== "warn"),
            `${label}: neither the desired state nor a reason`,
          ).toBe(true);
          count(
            kinds,
            refused(plan)
              ? "refused"
              : `${isEmpty(plan) ? "empty" : "with work"}${plan.problems.length > 0 ? ", degraded" : ""}`,
          );
        }
      }
      console.log(
        `${2 * taken.length} worlds of ${stateNames.length} states; plans: ${sorted(kinds)}; starts without evidence of earlier data: ${startsWithoutEvidence}`,
      );
    },
  );
});

describe("runs in small worlds", () => {
  /** Order matters only for which member comes first, so each combination is tried in one order, which alternates. */
  const combinations = allOf(3).filter(([a = "fresh", b = "fresh", c = "fresh"], index) => {
    const rank = (state: State): number => stateNames.indexOf(state);
    const turned =
      [
        [a, b, c],
        [b, c, a],
        [c, a, b],
      ][index % 3]?.map(rank) ?? [];
    return turned.every((value, position) => position === 0 || value >= (turned[position - 1] ?? 0));
  });

  it(
    "carry out the plan or give a reason, and then planning again finds nothing to do",
    { timeout: 300_000 },
    async () => {
      const outcomes: Record<string, number> = {};
      const taken = spread("properties/small-runs", [...combinations.entries()], Math.ceil(combinations.length / 6));
      for (const [index, states] of taken) {
        const known = index % 2 === 0;
        const label = `${states.join(", ")}${known ? ", known" : ""}`;
        const world = await arrange(formed, states, known);
        const first = await attempt(world);
        const outcome =
          first.report === undefined
            ? (first.error?.code ?? (first.plan !== undefined && refused(first.plan) ? "refused" : "nothing to do"))
            : `${first.report.outcome} ${first.report.failure?.code ?? ""}`;
        count(outcomes, outcome.trim());
        expect(["E_CHANGED", "E_REFUSED", "E_NO_EFFECT"], label).not.toContain(
          first.error?.code ?? first.report?.failure?.code,
        );
        if (hasEvidence(states, known)) expect(world.etcd.amnesia, label).toEqual([]);
        expect(
          world.machines.filter(({ lock }) => lock !== undefined),
          label,
        ).toEqual([]);
        if (first.report?.outcome !== "done" && first.report?.outcome !== "degraded") continue;
        const facts = await factsNow(world);
        const own = [
          "user",
          "directories",
          "releases",
          "trust",
          "unit",
          "enabled",
          "process",
          "config",
          "data",
          "marker",
        ] as const;
        for (const [name, member] of Object.entries(first.plan?.after.members ?? {})) {
          if (member.reachable === "yes")
            for (const key of own)
              expect(facts.members[name]?.[key], `${label}: ${key} of ${name}`).toEqual(member[key]);
        }
        // Steps that were left out for lack of evidence may be done or refused now, because members serve.
        const second = await attempt(world);
        const third = await attempt(world);
        expect([third.error, third.plan?.stages], label).toEqual([undefined, []]);
        if (first.report.outcome === "done")
          expect([second.plan?.stages, second.plan?.problems], label).toEqual([[], []]);
        else
          expect(
            first.plan?.problems.some(({ severity }) => severity === "degraded"),
            label,
          ).toBe(true);
      }
      console.log(`${taken.length} worlds; outcomes: ${sorted(outcomes)}`);
    },
  );
});
