/** Reports how steps ended: each step that was begun gets one final event, even when another step failed. */
import { QuorateError } from "../../base/errors/errors.ts";
import type { Facts } from "../observe/facts.ts";
import { kindOf, type Step } from "../steps/kinds.ts";
import type { Emit, Failure } from "./events.ts";
import type { RunContext } from "./quorum-watch.ts";
import { missing } from "./wait.ts";

export interface Begun {
  /** Stage and position, for example "1.4". */
  readonly id: string;
  readonly step: Step;
  /** Milliseconds on the monotonic clock. */
  readonly since: number;
}

export function emitDone({ id, step, since }: Begun, { emit, world }: RunContext): void {
  emit({
    type: "step-done",
    step: id,
    member: step.member,
    milliseconds: world.clock.elapsed() - since,
    already: false,
  });
}

export function failureOf({ code, message, advice, details: { found } }: QuorateError): Failure {
  return { code, message, ...advice, ...(found !== undefined && found !== "" && { log: found.split("\n") }) };
}

/**
 * After a failure, observes each member's host once and reports which of the other steps took effect.
 * @param failures errors by step; one that is not a QuorateError is a bug: it gets no event, and the caller throws it
 */
export async function emitRest(
  begun: readonly Begun[],
  failures: ReadonlyMap<Begun, unknown>,
  context: RunContext,
): Promise<void> {
  const { watcher, emit } = context;
  const open = begun.filter((one) => !failures.has(one));
  await Promise.all([...new Set(open.map(({ step }) => step.member))].map((member) => watcher.look(member, "host")));
  if (open.some(({ step }) => missing(step, watcher.facts()).includes("auth")))
    await watcher.look(open[0]?.step.member ?? "", "auth");
  const facts = watcher.facts();
  for (const one of open) {
    if (isSeen(one.step, facts)) emitDone(one, context);
    else emitFailed(one, unseen(one.step), emit);
  }
  for (const [one, error] of failures) if (error instanceof QuorateError) emitFailed(one, error, emit);
}

/** For a start, the host's report is enough: whether the member serves also depends on the others. */
function isSeen(step: Step, facts: Facts): boolean {
  return !missing(step, facts).some((source) => source === "host" || kindOf(step).confirmLater !== true);
}

function emitFailed({ id, step }: Begun, error: QuorateError, emit: Emit): void {
  emit({ type: "step-failed", step: id, member: step.member, failure: failureOf(error) });
}

const unseen = (step: Step): QuorateError =>
  new QuorateError("E_NO_EFFECT", `the run ended before "${kindOf(step).title(step)}" was confirmed`, {
    where: step.member,
  });
