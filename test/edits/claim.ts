/** Reads from the output of `quorate up --json` how quorate says that the run has ended. */
import type { Ended } from "../support/ended.ts";
import type { End } from "./edit.ts";

interface Problem {
  readonly code: string;
  readonly member?: string | null;
  readonly message: string;
}

interface Line {
  readonly type?: string;
  readonly problems?: readonly Problem[];
  readonly plan?: { readonly problems: readonly Problem[] };
  readonly failure?: Problem;
}

export interface Claim {
  readonly end: End | "failed";
  /** The codes and messages of its problems. */
  readonly said: readonly string[];
  readonly hasSteps: boolean;
}

/** The manual has these two pauses, in which clients must change. To wait for a member is none. */
const isPause = ({ code, member }: Problem): boolean =>
  ["E_PLAINTEXT", "E_CA_WAITS"].includes(code) && typeof member !== "string";

export function claimOf({ code, stdout, stderr }: Ended): Claim {
  const lines = `${stdout}\n${stderr}`
    .split("\n")
    .filter((line) => line.startsWith("{"))
    .map((line) => JSON.parse(line) as Line);
  const planned = lines.find(({ plan }) => plan !== undefined)?.plan?.problems ?? [];
  const problems = lines
    .flatMap((line) => [line.problems, line.plan?.problems, line.failure].flatMap((one) => one ?? []))
    .filter((problem) => problem.code !== "E_VERSION_RISKY");
  const said = [...new Set(problems.map((problem) => `${problem.code}: ${problem.message}`))];
  const hasSteps = lines.some(({ type }) => type === "step-started");
  const isRefusal = !lines.some(({ type }) => type === "run-started" || type === "nothing-to-do");
  const isExplained = problems.length > 0 && problems.every((problem) => problem.code !== "E_BUG");
  if ((code === 0 || code === 3) && planned.some(isPause)) return { end: "paused", said, hasSteps };
  if (code === 1 && isRefusal && isExplained) return { end: "refused", said, hasSteps };
  return { end: code === 0 ? "done" : "failed", said, hasSteps };
}
