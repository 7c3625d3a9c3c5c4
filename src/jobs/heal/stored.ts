/** The parts of serve's memory about incidents and healing. Times are milliseconds since the epoch. */
import * as z from "zod/mini";

const text = z.string();
const number = z.number();

export const causeShape = z.object({
  id: text,
  what: text,
  certainty: z.enum(["certain", "likely", "possible"]),
  evidence: z.readonly(z.array(text)),
  next: text,
  test: z.optional(text),
});

const entryKind = z.enum(["noticed", "waiting", "not-acting", "would-act", "acting", "done", "failed"]);

export const incidentShape = z.object({
  id: text,
  /** members: not all serve. returned: a host that was replaced is back. space: the quota is near. */
  topic: z.enum(["members", "returned", "space"]),
  began: number,
  ended: z.optional(number),
  member: z.optional(text),
  cause: z.optional(causeShape),
  entries: z.array(
    z.object({ at: number, kind: entryKind, reason: z.object({ id: text, text }), run: z.optional(text) }),
  ),
  left: z.optional(text),
  signs: z.optional(z.array(z.object({ id: text, at: number, text }))),
  causes: z.optional(z.array(z.object({ ...causeShape.shape, members: z.readonly(z.array(text)) }))),
  losses: z.optional(z.array(z.object({ run: text, text }))),
});

/** Stored before its run starts. */
const actionShape = z.object({
  kind: z.enum(["rebuild", "replace", "shrink", "remove-learner", "retire"]),
  /** "" for the whole cluster. */
  member: text,
  /** The ID that the member had before. */
  memberId: z.optional(text),
  spare: z.optional(text),
  at: number,
  /** Runs that were started for it. */
  attempts: number,
  /** Both are absent while it runs, and after `quorate serve` was killed. */
  endedAt: z.optional(number),
  ok: z.optional(z.boolean()),
  /** A person's run has followed, so what is left of it is no longer healing's. */
  isOvertaken: z.optional(z.boolean()),
});

/** `digest` is that of the spare's entry in the cluster file. `why` is absent when it is usable. */
const spareCheckShape = z.object({ at: number, digest: text, why: z.optional(text) });

export const healingShape = z.object({
  /** Oldest first. */
  actions: z.array(actionShape),
  spares: z.record(text, spareCheckShape),
  decisions: z.array(z.object({ kind: entryKind, reason: text, count: number })),
});

export type StoredIncident = z.output<typeof incidentShape>;
export type StoredAction = z.output<typeof actionShape>;
export type SpareCheck = z.output<typeof spareCheckShape>;
export type HealingMemory = z.output<typeof healingShape>;

export const noHealingMemory = (): HealingMemory => ({ actions: [], spares: {}, decisions: [] });

/** The member that an action leaves in the cluster. */
export const subjectOf = ({ member, spare }: Pick<StoredAction, "member" | "spare">): string => spare ?? member;

export const dayMs = 86_400_000;

/** The actions that count for the pause and for the limit of a day. The others only tidy up. */
export const repairsIn = ({ actions }: HealingMemory): StoredAction[] =>
  actions.filter(({ kind }) => kind !== "retire" && kind !== "remove-learner");

export const repairsToday = (memory: HealingMemory, now: number): number =>
  repairsIn(memory).filter(({ at }) => now - at < dayMs).length;
