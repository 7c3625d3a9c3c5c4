/**
 * Errors for users. Every failure that a user can see has a code in catalogue.ts and a section in
 * docs/reference/errors.md; a test checks that both have the same codes.
 */
import { byHand } from "./advice.ts";
import { adviceOf, type Advice } from "./advised.ts";
import { catalogue } from "./catalogue.ts";
import { generally } from "./instructions.ts";
import type { Advised, Instructions, Remedy } from "./remedy.ts";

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
  /** The value of that field, as it is written. */
  value?: string | undefined;
  expected?: string | undefined;
  found?: string | undefined;
  /** What to do next, in place of the catalogue's advice. Without `remedies` it names no command, and repeats no run. */
  next?: string | undefined;
  /** For advice that names a command, repeats the run, or depends on the platform or the kind of access. */
  remedies?: readonly Remedy[] | undefined;
  steps?: Instructions["steps"] | undefined;
  commands?: Instructions["commands"] | undefined;
  cause?: unknown;
}

/** A message, for code that prints less than all of it: "SUBJECT: TEXT (ASIDE); LIST". */
export interface MessageParts {
  /** The host or the variable that the message is about. */
  readonly subject?: string | undefined;
  readonly text: string;
  /** A hint for the author of a cluster file. */
  readonly aside?: string | undefined;
  /** The lines of `found`, for callers that pass only the message on. */
  readonly list?: readonly string[] | undefined;
}

export function messageText({ subject, text, aside, list = [] }: MessageParts): string {
  const sentence = `${subject === undefined ? "" : `${subject}: `}${text}${aside === undefined ? "" : ` (${aside})`}`;
  return [sentence, ...list].join("; ");
}

/** A failure that a user can act on. `message` is one sentence; `code` is stable. */
export class QuorateError extends Error {
  readonly code: ErrorCode;
  readonly details: ErrorDetails;
  /** Those that have no final words yet: code further out knows more about the run. */
  #open: readonly Remedy[] | undefined;
  #hasOwnAdvice: boolean;
  readonly #parts: MessageParts;

  constructor(code: ErrorCode, message: string | MessageParts, details: ErrorDetails = {}) {
    const parts = typeof message === "string" ? { text: message } : message;
    super(messageText(parts), details.cause === undefined ? undefined : { cause: details.cause });
    this.#parts = parts;
    this.name = "QuorateError";
    this.code = code;
    this.details = { ...details };
    this.#hasOwnAdvice = details.next !== undefined;
    if (details.next !== undefined) return;
    if (details.remedies === undefined) this.#open = catalogue[code].remedies;
    else this.advise(details.remedies);
  }

  get parts(): MessageParts {
    return this.#parts;
  }

  /** The message as a clause about `name`, which stands before it already. */
  about(name: string): string {
    return this.#parts.subject === name ? messageText({ ...this.#parts, subject: undefined }) : this.message;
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

  /** For a problem or a failure that reports this error. */
  get advice(): Advice {
    return adviceOf(this.instructions);
  }

  /** false: the advice is the catalogue's. */
  get hasOwnAdvice(): boolean {
    return this.#hasOwnAdvice;
  }

  /** Replaces the advice. */
  advise(remedies: readonly Remedy[]): this {
    this.#hasOwnAdvice = true;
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
  changed(message: string | MessageParts, advice: Advised): QuorateError {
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
