/** Properties 1 and 6 of ARCHITECTURE.md: single steps with random facts. */
import { describe, expect, it } from "vitest";
import type { Facts } from "../../src/engine/observe/facts.ts";
import { effectOf, isDone, kindOf } from "../../src/engine/steps/kinds.ts";
import { anyFacts } from "./arbitrary/facts.ts";
import { anySpec } from "./arbitrary/spec.ts";
import { anyStep } from "./arbitrary/step.ts";
import { law } from "./law.ts";

const nothing: Facts = { formed: "no", alarms: [], downgrade: "", saved: [], members: {} };

const anyCase = anySpec.chain((spec) =>
  anyFacts(spec).chain((facts) => anyStep(spec).map((step) => ({ spec, facts, step }))),
);

describe("property 1: an effect is idempotent", () => {
  it("for every kind of step and any facts", async () => {
    await law(anyCase, ({ facts, step }) => {
      const once = effectOf(step, facts);
      expect(effectOf(step, once)).toEqual(once);
      expect(isDone(step, once)).toBe(true);
    });
  });
});

describe("property 6: a step changes only the members that it names", () => {
  it("for every kind of step and any facts", async () => {
    await law(anyCase, ({ facts, step }) => {
      const after = effectOf(step, facts);
      expect(Object.keys(after.members)).toEqual(Object.keys(facts.members));
      const touched = new Set([step.member, ...(kindOf(step).others?.(step) ?? [])]);
      for (const [name, member] of Object.entries(after.members))
        if (!touched.has(name)) expect(member, `${step.kind}: ${name}`).toEqual(facts.members[name]);
      expect(after.formed === facts.formed || step.kind === "mark-member").toBe(true);
    });
  });
});

describe("a step", () => {
  it("has a title that begins with a verb", async () => {
    await law(anyCase, ({ step }) => {
      expect(kindOf(step).title(step)).toMatch(
        /^(add|allow|cancel|change|check|clear|compact|compare|create|defragment|delete|disable|disarm|drop|enable|forget|freeze|install|kill|leave|let|look|make|mark|move|promote|put|raise|record|remove|renew|restart|save|set|sign|start|stop|take|tell|transfer|trust|try|update|verify|write) /,
      );
    });
  });

  it("does not change facts that do not contain its member", async () => {
    await law(anyCase, ({ step }) => {
      expect(effectOf(step, nothing).members).toEqual({});
    });
  });
});
