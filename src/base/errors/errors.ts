/**
 * Errors for users. Every failure that a user can see has a code in catalogue.ts and a section in
 * docs/reference/errors.md; a test checks that both have the same codes.
 */
import { byHand } from "./advice.js";
import { catalogue } from "./catalogue.js";
import { generally } from "./instructions.js";
import type { Instructions, Remedy } from "./remedy.js";

export type ErrorCode = keyof typeof catalogue;

/**
 * Details of an error, as far as they are known. Values must never contain a secret: they are printed and journalled.
 */
export interface ErrorDetails {
  /** The step, host, member, file or flag at fault. */
  where?: string | undefined;
  /** 1-based position in the user's file. */
  line?: number | undefined;
  column?: number | undefined;
  /** The invalid field in that file, for example `members[1].address`. */
  path?: string | undefined;
  expected?: string | undefined;
  found?: string | undefined;
  /** What to do next; replaces the catalogue's own advice. Without it, it is made of `remedies`. */
  next?: string | undefined;
  /** For a step with a command that needs flags, or one that depends on the platform or the kind of access. */
  remedies?: readonly Remedy[] | undefined;
  steps?: Instructions["steps"] | undefined;
  commands?: Instructions["commands"] | undefined;
  cause?: unknown;
}

/** A failure that a user can act on. `message` is one sentence; `code` is stable. */
export class QuorateError extends Error {
  readonly code: ErrorCode;
  readonly details: ErrorDetails;
  /** Those that have no final words yet: code further out knows more about the run. */
  #open: readonly Remedy[] | undefined;

  constructor(code: ErrorCode, message: string, details: ErrorDetails = {}) {
    super(message, details.cause === undefined ? undefined : { cause: details.cause });
    this.name = "QuorateError";
    this.code = code;
    this.details = { ...details };
    if (details.next !== undefined) return;
    if (details.remedies === undefined) this.#open = catalogue[code].remedies;
    else this.advise(details.remedies);
  }

  /** What to do next, from the failure itself or from the catalogue. */
  get next(): string {
    return this.details.next ?? catalogue[this.code].next;
  }

  /** `next` with its remedies, steps and commands. Advice that is only a sentence is one step. */
  get instructions(): Instructions {
    const { next, remedies, steps, commands = [] } = this.details;
    if (next !== undefined && remedies !== undefined && steps !== undefined) return { next, remedies, steps, commands };
    return generally(...(this.#open ?? [byHand`${this.next}`]));
  }

  /** Replaces the advice. */
  advise(remedies: readonly Remedy[]): this {
    this.#open = remedies;
    return this.putInWords((open) => generally(...open));
  }

  /** Gives the remedies the words of a run. Advice that was given as a sentence stays. */
  putInWords(instructionsFor: (remedies: readonly Remedy[]) => Instructions): this {
    const instructions = this.#open && instructionsFor(this.#open);
    if (instructions !== undefined && instructions.next !== "") Object.assign(this.details, instructions);
    return this;
  }

  /** The same failure with another message or other advice. */
  changed(message: string, advice: Pick<ErrorDetails, "next" | "remedies" | "steps" | "commands">): QuorateError {
    const { next: _next, remedies: _remedies, steps: _steps, commands: _commands, ...rest } = this.details;
    return new QuorateError(this.code, message, { ...rest, ...advice });
  }
}

/** Several problems found together, for example all mistakes of one file. */
export class QuorateErrors extends Error {
  readonly problems: readonly QuorateError[];

  constructor(problems: readonly QuorateError[]) {
    super(problems.map((problem) => `${problem.code}: ${problem.message}`).join("\n"));
    this.name = "QuorateErrors";
    this.problems = problems;
  }
}

/** Throws when `condition` is false, which only a bug in quorate can cause. */
export function invariant(condition: unknown, claim: string): asserts condition {
  if (!condition) throw new Error(`bug in quorate, please report: ${claim}`);
}

/** For `catch`, where an expected failure only leaves something unknown. */
export function ifQuorateError(error: unknown): undefined {
  if (error instanceof QuorateError) return undefined;
  throw error;
}
