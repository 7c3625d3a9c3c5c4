/** The shape of a diagnosis in the output of `quorate recover --json`. */
import { z } from "zod";
import { coordination } from "../cli/output-coordination.ts";

const text = z.string();
const known = text.optional();
const texts = z.array(text);

const request = z.strictObject({ index: text, what: text, keys: texts, writes: z.boolean() });

export const setAside = z.array(
  z.strictObject({
    name: text,
    loss: z.enum(["nothing", "keys", "unknown"]),
    revisions: texts.optional(),
    stored: z.array(z.strictObject({ revision: text, deleted: z.boolean(), key: text })),
    logged: z.array(request),
    doubt: z.enum(["unread", "differs"]).optional(),
    dependent: texts.optional(),
  }),
);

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
    "data-denied",
    "unclear",
  ]),
  userDifferences: z
    .array(
      z.object({
        kind: z.enum(["user", "role"]),
        name: text,
        change: z.enum(["added", "removed", "password", "rights"]),
      }),
    )
    .optional(),
  enabledAuth: z.object({ witness: text, unset: texts }).optional(),
  hasUnlistedLeases: z.literal(true).optional(),
  survivors: z.array(
    z.strictObject({
      ...{ member: text, memberId: known, source: z.enum(["api", "disk"]).optional(), hash: z.number().optional() },
      ...{ term: known, lastTerm: known, lastIndex: known, commit: known, consistentIndex: known, revision: known },
      damage: z.strictObject({ kind: text, detail: text }).optional(),
      isUnchecked: z.literal(true).optional(),
    }),
  ),
  setAside: setAside.optional(),
  coordination: coordination.or(z.literal("unread")).optional(),
  choice: z
    .strictObject({
      ...{
        survivor: text,
        why: text,
        saved: text,
        bumpTo: text,
        term: text,
        keep: text,
        revision: text,
        unapplied: text,
        unread: texts,
      },
      named: known,
      mending: z
        .strictObject({
          gaps: z.array(z.strictObject({ after: text, before: known })),
          fromWal: z.number(),
          unconfirmed: texts,
        })
        .optional(),
      dropped: z.array(request),
      ahead: z.array(z.strictObject({ name: text, entries: text, revision: known })),
    })
    .optional(),
};

export type PrintedDiagnosis = z.infer<z.ZodObject<typeof diagnosis>>;

export const diagnosisIn = (output: string): PrintedDiagnosis =>
  z.object(diagnosis).parse(JSON.parse(output.split("\n")[0] ?? ""));
