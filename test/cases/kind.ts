/** What a kind of generated cases supplies. A new one is a file in `kinds`, and a line in `every-kind.ts`. */
import type { Transcript } from "./transcript.ts";

/** A case is plain JSON, since its result stores it. */
export interface Named {
  readonly id: string;
}

export interface Verdict {
  /** An `error` is the generator's. Neither that nor a `skipped` case says anything about quorate. */
  readonly outcome: "passed" | "failed" | "skipped" | "error";
  readonly complaint?: string | undefined;
  /** What was done, in its order. */
  readonly acts: readonly string[];
  /** The summary counts each of these, such as "refused" or "rule 3". */
  readonly labels?: readonly string[];
}

/** A fault of quorate. Any other error is the generator's. */
export class Complaint extends Error {}

/** The values of a kind's own flags. A switch that is given has the empty text. */
export type Flags = Readonly<Partial<Record<string, string>>>;

/** The quorate that is judged. */
export interface Subject {
  /** A copy of its package, which is removed at the end with all that was put into it. */
  readonly build: string;
  /** The checkout has none. */
  readonly release?: string | undefined;
}

/** Hosts that a person can look at after a failure. */
export interface Site {
  describeAccess(): string;
  destroy(): Promise<void>;
}

export interface Attempt {
  readonly transcript: Transcript;
  /** Has the site destroyed after the case, or at once when the run is interrupted. */
  use<Own extends Site>(site: Own): Own;
}

/** What the cases of one run share. Several of them may run at once. */
export interface Runner<Case> {
  run(one: Case, attempt: Attempt): Promise<Verdict>;
  close?(): unknown;
}

export interface Kind<Case extends Named> {
  readonly name: string;
  /** Its own flags, each with the placeholder of its value. A switch has the empty text. */
  readonly flags?: Readonly<Record<string, string>>;
  /** The default of `--from`; 1 without it. */
  readonly firstSeed?: number;
  /** The default of `--jobs`. A kind without it can run only one case at a time. */
  readonly jobs?: number;
  /** It runs the checkout's quorate and not the subject, so it refuses `--release`. */
  readonly isOfCheckout?: true;
  /** The same seed must always give the same case, since blind scores name seeds. A kind of fixed cases has none. */
  draw?(seed: number, flags: Flags): Case;
  /** @throws Error when no case has the ID */
  named(id: string, flags: Flags): Case;
  /** The cases that its own flags choose. Without `draw`, they count unless others are named. */
  listed?(flags: Flags): readonly Case[];
  /** Applies its own flags to a chosen case. */
  varied?(one: Case, flags: Flags): Case;
  describe(one: Case): string;
  /** Groups run one after the other. */
  groupOf?(one: Case): string;
  /** Installs what the cases need. @returns why this machine cannot run them, if it cannot */
  lacks(cases: readonly Case[]): string | undefined;
  open(subject: Subject): Runner<Case> | Promise<Runner<Case>>;
  /** Follows the summary. @param latest the last result of each chosen case @returns false fails the run */
  finish?(latest: readonly Result<Case>[], flags: Flags): boolean | Promise<boolean>;
}

/** A line of the file of results. */
export interface Result<Case extends Named = Named> extends Verdict {
  readonly case: Case;
  readonly release?: string | undefined;
  readonly seconds: number;
  /** It has the transcript. */
  readonly directory: string;
}

/** @throws Error that names the flag */
export function wholeNumber(flag: string, given: string): number {
  if (!/^[1-9]\d{0,8}$/.test(given)) throw new Error(`--${flag} needs a whole number above 0, not "${given}"`);
  return Number(given);
}

/** @throws Error that names the flag */
export function oneOf<Value extends string>(flag: string, given: string | undefined, values: readonly Value[]): Value {
  const found = values.find((value) => value === given);
  if (found === undefined) throw new Error(`--${flag} takes one of ${values.join(", ")}`);
  return found;
}
