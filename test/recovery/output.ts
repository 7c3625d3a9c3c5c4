/** The shape of a diagnosis in the output of `quorate recover --json`. */
import { z } from "zod";

const text = z.string();
const known = text.optional();
const texts = z.array(text);

export const diagnosis = {
  ...{ type: z.literal("diagnosis"), cluster: text, summary: text, members: texts },
  case: z.enum([
    "healthy",
    "quorum-lost",
    "unfinished",
    "stopped",
    "old-members",
    "damaged-member",
    "member-list",
    "unclear",
  ]),
  survivors: z.array(
    z.strictObject({
      ...{ member: text, memberId: known, source: z.enum(["api", "disk"]).optional(), hash: z.number().optional() },
      ...{ term: known, lastTerm: known, lastIndex: known, commit: known, consistentIndex: known, revision: known },
      damage: z.strictObject({ kind: text, detail: text }).optional(),
    }),
  ),
  choice: z
    .strictObject({
      ...{
        survivor: text,
        why: text,
        saved: text,
        bumpTo: text,
        keep: text,
        revision: text,
        unapplied: text,
        unread: texts,
      },
      dropped: z.array(z.strictObject({ index: text, what: text, keys: texts, writes: z.boolean() })),
      ahead: z.array(z.strictObject({ name: text, entries: text, revision: known })),
    })
    .optional(),
};

export type PrintedDiagnosis = z.infer<z.ZodObject<typeof diagnosis>>;

export const diagnosisIn = (output: string): PrintedDiagnosis =>
  z.object(diagnosis).parse(JSON.parse(output.split("\n")[0] ?? ""));
