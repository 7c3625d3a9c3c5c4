/** The JSON of `doctor`. */
import { z } from "zod";
import { instructions } from "./output-instructions.ts";

const text = z.string();
const texts = z.array(text);
const time = z.number().describe("Milliseconds since the epoch.");

const findings = z.array(
  z.strictObject({
    id: text.describe("One of those in docs/reference/causes.md."),
    symptom: text,
    what: text,
    members: texts.describe("Those at fault, not those that suffer."),
    impact: z.enum(["down", "member", "slow", "risk", "note"]),
    certainty: z.enum(["certain", "likely", "possible"]),
    evidence: texts,
    test: text.optional().describe("How to tell this cause from the others that fit."),
    ...instructions,
    loses: text.optional().describe("What the remedies give up, or that this is not known."),
    prevent: text.optional(),
    breaksRestart: z.boolean().optional(),
    restoreIsUseless: z.literal(true).optional(),
    isPast: z.boolean().optional(),
    since: time.optional(),
    until: time.optional(),
    explains: z.array(z.strictObject({ id: text, members: texts.optional() })).optional(),
    onlyQuorate: z.literal(true).optional(),
  }),
);

const source = z.strictObject({
  kind: z.enum(["api", "metrics", "certificates", "hashes", "usage", "log", "data", "host", "backups"]),
  of: text.optional(),
  state: z.enum(["read", "failed", "skipped"]),
  why: text.optional(),
});

const diagnosis = z.strictObject({
  state: z.enum(["healthy", "no-findings", "findings", "not-known", "not-examined"]),
  summary: text,
  platform: text.optional().describe("What runs etcd; one of the IDs in docs/connect.md."),
  cautions: z
    .array(
      z.strictObject({
        id: z.enum(["script-deletes-data", "script-restores-snapshot", "data-in-container", "data-in-memory"]),
        members: texts.describe("Those whose data is at stake."),
        doNot: text,
        why: text,
      }),
    )
    .optional()
    .describe("What must not be done now, since it can destroy the only copy of the data."),
  findings: findings.describe("The faults that last, the likeliest root cause first."),
  past: findings.describe("The faults that are over, the latest first."),
  notes: findings.describe("No faults, but they explain what someone may have seen."),
  unexplained: texts.describe("Signs of trouble that no finding explains."),
  obstacles: findings.describe("Why quorate could not ask members, which may serve all other clients."),
  next: text.optional().describe("How to learn more."),
  remedies: instructions.remedies.optional(),
  steps: instructions.steps.optional(),
  commands: instructions.commands.optional(),
  notSeen: z.array(source).describe("The sources that were not read, or not whole."),
});

const timeline = z.strictObject({
  entries: z.array(
    z.strictObject({
      first: time,
      last: time,
      members: texts,
      kind: text,
      label: text,
      detail: text.optional(),
      count: z.number(),
      longestMs: z.number().optional(),
    }),
  ),
  omitted: z.number(),
  withoutZone: texts,
  withoutTimes: texts,
});

const finding = text.describe("The ID of the finding that it is for.");

const repair = z
  .union([
    z.strictObject({
      kind: z.enum([
        "start",
        "own-data",
        "rebuild",
        "promote",
        "renew",
        "recover",
        "restore",
        "remove",
        "recover-space",
        "shrink",
      ]),
      finding,
      mayLoseData: z.boolean(),
      unless: texts.describe("What only a person can rule out."),
      members: texts.optional(),
      member: text.optional(),
      job: z.enum(["rebuild", "recover"]).optional(),
      keepsHistory: z.boolean().optional(),
      keep: z.number().optional(),
      defragments: z.boolean().optional(),
      needsDowntime: z.boolean().optional(),
    }),
    z.strictObject({
      kind: z.literal("none"),
      reason: z.enum(["no-fault", "unknown-cause", "not-certain", "person", "owner", "no-hosts"]),
      finding: finding.optional(),
      obstacle: z
        .strictObject({ repair: text, code: text, message: text, next: text })
        .describe("Why the plan of the repair is refused.")
        .optional(),
    }),
  ])
  .describe("What `doctor --fix` does next, or why it does nothing.");

export const healing = z
  .strictObject({ reason: z.enum(["paused", "no-serve"]), what: text, next: text })
  .describe("Why a cluster with `heal: on` would not heal now.")
  .optional();

export const examination = {
  cluster: text.optional(),
  at: time,
  diagnosis,
  repair,
  sample: z.strictObject({ ms: z.number(), endedEarly: z.boolean() }).optional(),
  timeline: timeline.optional(),
  healing,
};

const ms = z.number();
const percentiles = { samples: z.number(), p50Ms: ms, p90Ms: ms, p99Ms: ms, maxMs: ms };

/** Of `doctor --measure`. */
export const measurement = z.strictObject({
  writeBytes: z.number(),
  next: text.optional(),
  disks: z.array(
    z.strictObject({
      name: text,
      folder: text,
      fileSystem: text,
      isAllocated: z.boolean(),
      verdict: z.enum(["good", "slow", "unclear", "volatile"]),
      ...percentiles,
    }),
  ),
  roundTrips: z.array(z.strictObject({ from: text, to: text, method: z.enum(["tcp", "ping"]), ...percentiles })),
  failures: z.array(z.strictObject({ of: text, why: text })),
  proposals: z.array(z.strictObject({ setting: text, value: text, why: text })).optional(),
  diff: texts,
});
