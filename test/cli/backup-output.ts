/** Shapes of the `--json` output about backups. */
import { z } from "zod";

const [text, number, flag] = [z.string(), z.number(), z.boolean()];
const problems = z.array(z.strictObject({ vault: text, code: text, message: text }));
const proven = z.array(
  z.strictObject({
    vault: text,
    at: text,
    rtoMs: number,
    fetchMs: number,
    servedBy: text.optional(),
    unhashed: flag.optional(),
  }),
);
const kind = z.enum(["backup", "unfinished"]);
const decisions = z.array(z.strictObject({ vault: text, kind, name: text, bytes: number, keptFor: z.array(text) }));
const pin = z.strictObject({ label: text.optional() }).optional();
const place = z.strictObject({ name: text, vault: text });
const copied = z.array(place.extend({ bytes: number, segments: number, hasData: flag, hasProof: flag, hasPin: flag }));
const row = z.strictObject({
  ...{ name: text, cluster: text, clusterId: text, takenAt: text, ageMs: number, member: text, version: text },
  ...{ revision: text, bytes: number, databaseBytes: number, keys: number, encrypted: flag, signed: flag },
  ...{ provenAt: text.optional(), rtoMs: number.optional(), rpoMs: number.optional() },
  pin,
  extra: flag.optional(),
  stale: text.optional(),
  breaksFrom: text.optional(),
  hasV2Keys: flag.optional(),
  hasControlPlane: flag.optional(),
  neededToken: text.optional(),
  compared: z.strictObject({ members: number, voters: number.optional() }).optional(),
  copies: z.array(z.strictObject({ vault: text, proven: flag, damage: text.optional(), offlineIn: text.optional() })),
});
const passedOver = z.array(z.strictObject({ member: text, reason: text, message: text }));
const trouble = { overdue: z.array(text), problems };

const rehearsalProblems = z.array(
  z.strictObject({ code: text, member: text.optional(), message: text, found: text.optional(), next: text }),
);

export const rehearsal = {
  repair: z.enum(["restore", "recover", "rebuild"]),
  cluster: text,
  at: text,
  subject: text.optional(),
  wouldWork: flag,
  isInconclusive: flag.optional(),
  outageSeconds: number.optional(),
  untried: z.array(text),
  obstacles: rehearsalProblems,
  warnings: rehearsalProblems,
  tried: z.array(z.strictObject({ what: text, members: z.array(text) })),
};

export const backupAnswers = {
  take: {
    copied: copied.optional(),
    backup: row.optional(),
    tookMs: number.optional(),
    proven,
    removed: decisions,
    ping: z.strictObject({ sent: flag, why: text.optional() }).optional(),
    problems,
    passedOver,
    unseen: z.array(text).optional(),
    unknownKeys: z.array(z.strictObject({ vault: text, backup: text, key: text })).optional(),
    deviation: text.optional(),
  },
  verify: { name: text, proven, problems },
  controlPlane: { backup: text, node: text, files: z.array(text), leftOut: z.array(text) },
  pin: { name: text, pin, before: pin, vaults: z.array(text), problems },
  copy: { copied, present: z.array(place), missing: z.array(place), problems },
  prune: { dryRun: flag, decisions, problems },
  list: {
    vaults: z.array(text),
    backups: z.array(row),
    due: z.enum(["backup", "proof"]).optional(),
    nextAt: text.optional(),
    lacking: z.array(text).optional(),
    ...trouble,
    rehearsals: z.array(z.strictObject(rehearsal)).optional(),
    rehearsalsError: text.optional(),
  },
  job: {
    scope: z.enum(["system", "user"]),
    units: z.array(z.strictObject({ path: text, text })).optional(),
    state: z.optional(
      z.strictObject({
        ...{ unit: text, files: z.array(text), enabled: flag, active: flag, needsLogin: flag },
        lastRun: z.strictObject({ at: text, result: text, exitCode: number }).optional(),
      }),
    ),
  },
  status: { latest: row.optional(), ...trouble },
};
