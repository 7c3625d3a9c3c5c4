/** The verdict in the JSON of `status` and `health`. */
import { z } from "zod";
import { instructions } from "./output-instructions.ts";

const text = z.string();
const count = z.number();

export const unseen = z.enum(["connected", "unconfirmed"]);

export const verdict = z.strictObject({
  state: z.enum(["healthy", "degraded", "down", "unknown"]),
  unreachable: z.literal(true).optional(),
  unfinishedRun: z.strictObject({ run: text, command: text }).optional(),
  summary: text,
  causes: z.array(
    z.strictObject({
      id: text,
      members: z.array(text),
      what: text,
      evidence: z.array(text),
      ...instructions,
      onlyQuorate: z.literal(true).optional(),
    }),
  ),
  ...z.object(instructions).partial().shape,
  quorum: z.strictObject({ voters: count, needed: count, answering: count, live: count, spare: count }).optional(),
  members: z.array(
    z.strictObject({
      name: text,
      voter: z.boolean().optional(),
      state: z.enum(["healthy", "read-only", "failing", "silent", "unknown"]),
      why: text.optional(),
      unseen: unseen.optional(),
    }),
  ),
});
