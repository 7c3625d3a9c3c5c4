/** Steps of kinds that exist only in one test, so that it can choose each field of the step contract. */
import { withMember } from "../../src/engine/observe/facts.ts";
import { kinds, type Step } from "../../src/engine/steps/kinds.ts";
import type { StepKind } from "../../src/engine/steps/step.ts";

export type MadeUpKind = Partial<StepKind<Step, unknown>>;

const prefix = "made-up-";

/** By default, it acts on the host, without a risk or an effect. */
export function madeUp(fields: MadeUpKind = {}, member = "b"): Step {
  const kind = `${prefix}${Object.keys(kinds).length}`;
  const usual: MadeUpKind = {
    ...{ risk: "none", actsOn: "host", timeoutMs: 5_000 },
    title: () => "a step",
    effect: (_step, now) => now,
    run: async () => undefined,
  };
  Object.assign(kinds, { [kind]: { kind, ...usual, ...fields } });
  return { kind, member } as Step;
}

/** Call after each test: the files of the unit tier share the table of kinds. */
export function removeMadeUp(): void {
  for (const name of Object.keys(kinds)) if (name.startsWith(prefix)) Reflect.deleteProperty(kinds, name);
}

export const changing = (facts: Parameters<typeof withMember>[2]): MadeUpKind => ({
  effect: ({ member }, now) => withMember(now, member, facts),
});

export const refusing: MadeUpKind = { guard: () => ({ code: "E_REFUSED", message: "not now" }) };
