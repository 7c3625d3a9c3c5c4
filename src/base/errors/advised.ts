/** Passes advice from one value to another. Its sentence never goes on without its remedies. Pure. */
import { byHand } from "./advice.ts";
import type { Advised, Instructions, Remedy } from "./remedy.ts";

export type Advice = Pick<Instructions, "next"> & Partial<Instructions>;

const isProse = (remedy: Remedy): boolean =>
  remedy.kind === "by-hand" && remedy.words.every((word) => typeof word === "string");

/** Only the advice of a value. Where that is only prose, its sentence says all. */
export function adviceOf(advised: Advice): Advice;
export function adviceOf(advised: Advised): Partial<Instructions>;
export function adviceOf({ next, remedies = [], steps, commands }: Advised): Partial<Instructions> {
  if (next === undefined) return {};
  return remedies.every(isProse) ? { next } : { next, remedies, steps, commands };
}

/** The remedies of a value, or its sentence as one step. @returns undefined where it has no advice */
export function remediesOf({ next, remedies = [] }: Advised): readonly Remedy[] | undefined {
  if (remedies.length > 0) return remedies;
  return next === undefined ? undefined : [byHand`${next}`];
}

/** The value with other advice. Nothing is left of the advice that it had. */
export function withAdvice<Value extends Advised>(value: Value, advice: Advice): Omit<Value, keyof Advised> & Advice {
  const { next: _next, remedies: _remedies, steps: _steps, commands: _commands, ...rest } = value;
  return { ...rest, ...advice };
}
