/** `applied.json`: the cluster file that was applied last, and the changes that have led to it. Pure. */
import * as z from "zod/mini";

const line = z.string().check(z.maxLength(512));

const origin = {
  /** Counts the applied files, since the machines' clocks may differ. */
  serial: z.number(),
  at: z.iso.datetime(),
  operator: line,
  machine: line,
};

/** null: the file did not have the field. */
const value = z.nullable(z.string());

const changeShape = z.object({ ...origin, fields: z.array(z.object({ name: z.string(), from: value, to: value })) });

const appliedShape = z.object({
  ...origin,
  /** Without its secrets, as a journal has it. */
  text: z.string(),
  fields: z.record(z.string(), z.string()),
  /** Oldest first. */
  changes: z.array(changeShape),
});

export type AppliedFile = z.infer<typeof appliedShape>;
export type FileChange = z.infer<typeof changeShape>;
export type Origin = Omit<FileChange, "fields">;

/** What this machine's cluster file has had. */
export interface SeenChanges {
  /** By the name of a field: the time of its latest change, if the file has had that value. */
  readonly changes: Readonly<Record<string, string>>;
  /** Where the file differed from the applied one when it was last read. Another machine may apply that later. */
  readonly edits?: Readonly<Record<string, string | null>>;
}

/** @returns undefined when the value is no such record */
export const appliedFileIn = (stored: unknown): AppliedFile | undefined => appliedShape.safeParse(stored).data;

/** Keeps the shared records small. A file from before all of these is still refused for what they have changed. */
const mostChanges = 500;

/** Oldest first, and each once. */
export function joinChanges(...lists: readonly (readonly FileChange[])[]): FileChange[] {
  const changes = new Map(lists.flat().map((change) => [`${change.at} ${change.machine}`, change]));
  return [...changes.values()].sort((a, b) => a.serial - b.serial || (a.at < b.at ? -1 : 1)).slice(-mostChanges);
}
