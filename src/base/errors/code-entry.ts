/** The form of an entry in the catalogue of error codes. */
import { generally } from "./instructions.ts";
import type { Remedy } from "./remedy.ts";

export interface Entry {
  readonly title: string;
  readonly next: string;
  /** Where `next` names a command, repeats the run, or depends on the platform or the kind of access. */
  readonly remedies?: readonly Remedy[];
}

export const define = <Code extends string>(entries: Record<Code, Entry>): Record<Code, Entry> => entries;

export const step = (...remedies: readonly Remedy[]): Omit<Entry, "title"> => ({
  next: generally(...remedies).next,
  remedies,
});
