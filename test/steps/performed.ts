/** Performs a step for the member b in a world that records its requests. */
import { memberNamed } from "../../src/cluster-file/spec.ts";
import { kindOf, type Step } from "../../src/engine/steps/kinds.ts";
import { stepOf } from "../properties/arbitrary/step.ts";
import { recordingWorld, spec, type Answers } from "../support/recording-world.ts";

export type Case = readonly [title: string, kind: Step["kind"], answers?: Answers, change?: object];

/** @returns the requests and the error, as a section of a golden file */
export async function performed([title, kind, answers, change]: Case): Promise<string> {
  const step = { ...stepOf(kind, spec, memberNamed(spec, "b")), ...change } as Step;
  const { context, notes } = recordingWorld(answers);
  const { run, prefetch } = kindOf(step);
  const failure = await run(step, context, await prefetch?.(step, context)).then(
    () => [],
    (error: Error & { code?: string; details?: { found?: string } }) => [
      `${error.code ?? error.name}: ${error.message}${error.details?.found === undefined ? "" : ` (${error.details.found})`}`,
    ],
  );
  const times = new Map<string, number>();
  for (const note of [...notes, ...failure]) times.set(note, (times.get(note) ?? 0) + 1);
  const lines = [...times].map(([note, count]) => `  ${note}${count > 1 ? ` (${count} times)` : ""}`);
  return [`${kind}${title === "" ? "" : `: ${title}`}`, ...(lines.length === 0 ? ["  nothing"] : lines), ""].join("\n");
}
