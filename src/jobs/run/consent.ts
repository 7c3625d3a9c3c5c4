/** Consent to a change. Without `confirm`, the call itself is the consent, as `--yes` is on the command line. */
import { QuorateError } from "../../base/errors/errors.ts";
import type { Plan } from "../../engine/plan/plan.ts";

export interface Question {
  readonly cluster: string;
  /** One or two sentences for a person: a question, or with `needsName` a warning. */
  readonly text: string;
  /** What would be applied; undefined when the question is about the operator's records or the lock. */
  readonly plan: Plan | undefined;
  /** It must not happen to the wrong cluster, so the command line has the cluster's name typed. */
  readonly needsName: boolean;
}

export interface ConsentOptions {
  /**
   * Called before each change, and again for each new plan. Unless it returns true, the job throws E_NOT_CONFIRMED.
   * Without it, the job goes ahead; those that take `name` then need that.
   */
  readonly confirm?: ((question: Question) => boolean | Promise<boolean>) | undefined;
}

export interface NameOptions {
  /** The cluster's name, as a safeguard against the wrong cluster file. Needed unless there is `confirm`. */
  readonly name?: string | undefined;
}

/** @throws QuorateError E_NOT_CONFIRMED */
export async function obtainConsent(
  { confirm, name }: ConsentOptions & NameOptions,
  question: Question,
): Promise<void> {
  if (confirm !== undefined) {
    // A program without types may return a typed "no".
    const answer: unknown = await confirm(question);
    if (answer !== true) throw new QuorateError("E_NOT_CONFIRMED", "`confirm` did not agree; this change was not made");
  } else if (question.needsName && name === undefined)
    throw new QuorateError("E_NOT_CONFIRMED", "the cluster's name was not given; this change was not made", {
      next: `pass the option { name: ${JSON.stringify(question.cluster)} }, or a \`confirm\` function that agrees`,
    });
}

/** @throws QuorateError E_NOT_CONFIRMED when the caller means another cluster */
export function demandSameName(cluster: string, { name }: NameOptions): void {
  if (name === undefined || name === cluster) return;
  throw new QuorateError("E_NOT_CONFIRMED", `the cluster file describes ${cluster}, not ${name}; nothing was changed`, {
    next: "use the cluster file of the cluster that you mean, or correct the name that you gave",
  });
}
