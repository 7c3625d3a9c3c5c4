/** Puts causes into the message and the next step of a failure. */
import type { Instructions } from "../../base/errors/remedy.ts";
import { instructionsFor } from "../../platforms/instructions.ts";
import type { Cause } from "../observe/verdict.ts";

export interface Explanation extends Partial<Instructions> {
  /** One or more sentences, without the last full stop. */
  readonly text: string;
  readonly next: string;
}

/** @param member whose log to read when no cause is known; only a cluster file leads to it */
export function explainCauses(causes: readonly Cause[], member: string): Explanation {
  const [first] = causes;
  if (first === undefined) {
    const site = { access: "cluster-file", quorateWords: [], members: [] } as const;
    return { text: "The cause is not known", ...instructionsFor([{ kind: "read-log", member }], site) };
  }
  return { text: `Cause: ${causesText(causes)}`, ...instructionsOf(first) };
}

export const causesText = (causes: readonly Cause[]): string =>
  causes.map(({ what, evidence: [sign] }) => (sign === undefined ? what : `${what} (${sign})`)).join("; ");

export function instructionsOf({ next, remedies = [], steps = [], commands = [] }: Cause): Instructions {
  return { next, remedies, steps, commands };
}
