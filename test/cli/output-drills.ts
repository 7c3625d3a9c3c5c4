/** The JSON of drills. */
import * as z from "zod";

const [text, number] = [z.string(), z.number()];
const texts = z.array(text);
const chosen = { fault: text, oneWay: z.literal(true).optional() };

const member = z.strictObject({
  name: text,
  version: text,
  electionMs: number.optional(),
  heartbeatMs: number.optional(),
  preVote: z.boolean().optional(),
});

const mark = { kind: z.enum(["fault", "election", "repair"]), name: text, from: number, to: number.optional() };
const timeline = z.strictObject({
  startedAt: number,
  stepMs: number,
  writes: z.array(number),
  slowestWriteMs: z.array(number.nullable()),
  slowestReadMs: z.array(number.nullable()),
  marks: z.array(z.strictObject(mark)),
});

const moves = z.array(z.strictObject({ path: text, to: text }));

export const drill = {
  run: text,
  cluster: text,
  at: text,
  ...chosen,
  member: text,
  version: text,
  verdict: z.enum(["held", "violated", "inconclusive"]),
  findings: z.array(z.strictObject({ kind: text, count: number, examples: texts })),
  longestStallMs: number.optional(),
  controlStallMs: number.optional(),
  fullStrengthMs: number.optional(),
  writes: number,
  reads: number,
  watchEvents: number,
  retried: number,
  failed: number,
  lost: number,
  promises: z
    .array(z.strictObject({ id: text, promised: text, seen: text, isKept: z.boolean().optional() }))
    .optional(),
  notes: texts.optional(),
  advice: texts.optional(),
  members: z.array(member).optional(),
  timeline: timeline.optional(),
  spare: z.strictObject({ name: text, endpoint: text }).optional(),
  openLoss: z.strictObject({ member: text, memberId: text, moves, spare: text.optional() }).optional(),
};

export const leftOutDrill = { ...chosen, why: text, next: text };
