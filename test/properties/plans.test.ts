/**
 * Properties 3, 4 and 5 of ARCHITECTURE.md: plans for random facts, including impossible ones.
 * @module-tag slow
 */
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { plannedClusterId } from "../../src/engine/observe/facts-of.ts";
import { equal, silent, withMember, type Facts } from "../../src/engine/observe/facts.ts";
import { quorum } from "../../src/engine/observe/quorum.ts";
import { converge } from "../../src/engine/plan/converge.ts";
import type { Goal, Plan } from "../../src/engine/plan/plan.ts";
import type { PlanRequest } from "../../src/engine/plan/request.ts";
import { effectOf, isDone, type Step } from "../../src/engine/steps/kinds.ts";
import { keyCanary } from "../fake/fake-authority.ts";
import { anyFacts } from "./arbitrary/facts.ts";
import { anySpec } from "./arbitrary/spec.ts";
import { law } from "./law.ts";

interface Case {
  readonly request: PlanRequest;
  readonly facts: Facts;
  readonly plan: Plan;
}

const anyCase = (goals: readonly Goal[]): fc.Arbitrary<Case> =>
  anySpec.chain((spec) =>
    fc
      .tuple(anyFacts(spec), fc.constantFrom(...goals), fc.subarray(spec.members.map(({ name }) => name)))
      .map(([facts, goal, moveAside]) => {
        const clusterId = facts.formed === "no" ? plannedClusterId(spec) : facts.formed;
        const version = spec.etcd.version ?? "";
        const path = { version, hops: [version], from: undefined, remove: [], downtime: false };
        const request: PlanRequest = { spec, goal, ...path, clusterId, moveAside, suffix: "1" };
        return { request, facts, plan: converge(request, facts, []) };
      }),
  );

/** Steps that use the cluster's API or the operator's records, so the member's host may be unreachable. */
const onCluster = new Set<Step["kind"]>([
  ...(["add-member", "promote-member", "remove-member", "update-member", "move-leader"] as const),
  ...([
    "allow-downgrade",
    "cancel-downgrade",
    "save-snapshot",
    "compact",
    "disarm-alarm",
    "defragment-member",
  ] as const),
  ...(["adopt-ca", "forget-ca", "prove-trust"] as const),
]);

const goals: readonly Goal[] = ["running", "stopped", "absent"];

/** All steps in order, each with the facts before it. */
function prefixes(
  { stages }: Plan,
  before: Facts,
): { readonly step: Plan["stages"][number]["steps"][number]; readonly now: Facts }[] {
  let now = before;
  return stages.flatMap(({ steps }) =>
    steps.map((step) => {
      const entry = { step, now };
      now = effectOf(step, now);
      return entry;
    }),
  );
}

/** A restart is a stop and a start; in between, the member is down. */
const inTheMiddle = (step: Step, now: Facts): Facts =>
  step.kind === "restart-member" || step.kind === "stop-member"
    ? withMember(now, step.member, { process: "stopped", ...silent })
    : now;

describe("property 3: a plan for a running cluster", () => {
  it("keeps the quorum after every step and in the middle of every restart", async () => {
    await law(anyCase(["running"]), ({ facts, plan }) => {
      if (quorum(facts).spare < 0) return;
      for (const { step, now } of prefixes(plan, facts)) {
        expect(quorum(inTheMiddle(step, now)).spare, `in ${step.kind}`).toBeGreaterThanOrEqual(0);
        expect(quorum(effectOf(step, now)).spare, `after ${step.kind}`).toBeGreaterThanOrEqual(0);
      }
    });
  });

  it("stops a process permanently only if its member is not in the member list", async () => {
    await law(anyCase(["running"]), ({ facts, plan }) => {
      for (const { step, now } of prefixes(plan, facts)) {
        const [before, after] = [now.members[step.member], effectOf(step, now).members[step.member]?.process];
        if (before?.process === "up" && after !== "up")
          expect([step.kind, before.listed]).toEqual(["retire-member", "absent"]);
      }
    });
  });
});

describe("property 4: after a plan, there is nothing left to plan", () => {
  it("for every goal", async () => {
    await law(anyCase(goals), ({ request, plan }) => {
      expect(converge(request, plan.after, []).stages).toEqual([]);
    });
  });
});

describe("a plan", () => {
  it("has only stages that change something, and their combined effect as `after`", async () => {
    await law(anyCase(goals), ({ facts, plan }) => {
      let now = facts;
      for (const { steps, title } of plan.stages) {
        const next = steps.reduce((before, step) => effectOf(step, before), now);
        expect(equal(next, now), title).toBe(false);
        now = next;
      }
      expect(now).toEqual(plan.after);
    });
  });

  it("has no step that is already done", async () => {
    await law(anyCase(goals), ({ facts, plan }) => {
      for (const { step, now } of prefixes(plan, facts)) {
        expect(isDone(step, now), `${step.kind} on ${step.member}`).toBe(false);
      }
    });
  });

  it("has no steps on unreachable hosts", async () => {
    await law(anyCase(goals), ({ facts, plan }) => {
      for (const { steps } of plan.stages)
        for (const { kind, member } of steps)
          if (!onCluster.has(kind)) expect(facts.members[member]?.reachable, kind).toBe("yes");
    });
  });
});

describe("property 5: a plan", () => {
  it("can be converted to JSON and back, and contains no secret", async () => {
    await law(anyCase(goals), ({ plan }) => {
      const text = JSON.stringify(plan);
      expect(equal(JSON.parse(text), plan)).toBe(true);
      expect(text).not.toMatch(new RegExp(`${keyCanary}|PRIVATE KEY`));
    });
  });

  it("is the same for the same facts", async () => {
    await law(anyCase(goals), ({ request, facts, plan }) => {
      expect(converge(request, structuredClone(facts), [])).toEqual(plan);
    });
  });
});

describe("a plan that does not remove the cluster", () => {
  it("does not start an empty member that is known to have had data", async () => {
    await law(anyCase(["running"]), ({ facts, plan }) => {
      for (const { step, now } of prefixes(plan, facts)) {
        const member = now.members[step.member];
        if (step.kind !== "start-member" || member?.data === "ours") continue;
        expect([member?.data, member?.listed === "started"]).toEqual(["absent", false]);
        // It had data under an earlier member ID, and the member list has a new entry for it that has not started yet.
        if (member?.marker === "yes" || facts.formed !== "no") expect(member?.listed).toBe("unstarted");
      }
    });
  });

  it("does not move or remove a member's own data", async () => {
    await law(anyCase(["running", "stopped"]), ({ request, facts, plan }) => {
      for (const { step, now } of prefixes(plan, facts)) {
        expect(step.kind).not.toBe("remove-files");
        if (step.kind === "move-aside")
          expect([now.members[step.member]?.data, request.moveAside.includes(step.member)]).toEqual(["foreign", true]);
      }
    });
  });
});
