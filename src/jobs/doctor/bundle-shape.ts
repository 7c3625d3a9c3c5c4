/** The shape of the evidence in a bundle, which may come from anyone. A later quorate may add fields. */
import { z } from "zod";
import { memberStates } from "../../engine/triage/wreck.ts";
import { member } from "./bundle-member.ts";
import {
  certificate,
  counter,
  flag,
  mostListed,
  number,
  object,
  optional,
  text,
  texts,
  time,
  word,
} from "./bundle-values.ts";

const urls = z.array(z.string());
const amount = z.number().nonnegative().optional();

const memberList = z.looseObject({
  source: z.enum(["answer", "data", "cluster-file", "backup", "record", "log", "mentions", "settings"]),
  members: z.array(z.looseObject({ id: z.string().optional(), name: z.string(), peerUrls: urls })).max(mostListed),
  index: amount,
  term: amount,
  revision: amount,
});

const triaged = z.looseObject({
  name: z.string(),
  state: z.enum(memberStates),
  seat: z.enum(["voter", "learner", "none"]),
});

const surveyed = z.looseObject({
  members: z.array(triaged).max(mostListed),
  hasQuorum: z.boolean(),
  bestCopy: z.looseObject({ name: z.string(), mostRevision: amount }).optional(),
});

/** The parts of a bundle on which the choice of a repair rests. */
const repairShapes: Readonly<Record<"memberList" | "surveyed" | "refusal", z.ZodType>> = {
  memberList: memberList.optional(),
  surveyed: surveyed.optional(),
  refusal: z.looseObject({ repair: z.string(), code: z.string(), message: z.string(), next: z.string() }).optional(),
};

const mostMembers = 256;

/** Advised commands end with these, so they must be nothing but quoted words. */
const flags = text.max(10_000).regex(/^(?: (?:[\w./:@%+=,[\]-]+|(?:'[^']*'|\\')+))*$/, "not a list of flags");

const login = optional({
  certificate,
  own: object({
    person: text.optional(),
    notAfter: text,
    isDue: flag,
    revokedAt: text.optional(),
    hasCaKey: flag,
    canRenew: flag,
    listDueBy: text.optional(),
  }),
  user: text,
  isToken: flag,
  isOfFile: flag,
  here: text.optional(),
  peerAuthorities: z.array(certificate),
});

const verdict = object({
  state: z.enum(["healthy", "degraded", "down", "unknown"]),
  unreachable: z.optional(z.literal(true)),
  summary: text,
  causes: z.array(object({ id: text, members: texts, what: text, evidence: texts, next: text })).max(mostMembers),
  next: text.optional(),
  members: z.array(object({ name: text, state: text, why: text.optional() })).max(mostMembers),
});

const amounts = { keys: number, bytes: number, writes: number };
const rows = z.array(object({ name: text, ...amounts })).max(1_000);
const source = object({
  kind: text,
  of: text.optional(),
  state: z.enum(["read", "failed", "skipped"]),
  why: text.optional(),
  client: object({
    program: text.optional(),
    errors: z.array(object({ kind: text, count: number, text, endpoint: text.optional() })).max(100),
  }).optional(),
});

const byHand = object({
  kind: z.literal("by-hand"),
  words: z.array(z.union([text, object({ argv: texts })])).max(100),
});
const listedClient = object({
  client: text,
  code: text,
  message: text,
  edits: texts,
  next: text,
  remedies: z.array(byHand).max(100).optional(),
});

export const evidenceShape: z.ZodType = object({
  at: time,
  cluster: text.optional(),
  access: object({
    kind: z.enum(["cluster-file", "connection", "files"]),
    flags,
    canRepair: flag.optional(),
    sudo: z.enum(["had", "needs"]).optional(),
    vaultFlags: flags.optional(),
    etcdctlFlags: flags.optional(),
    kubectlFlags: flags.optional(),
    platform: text.optional(),
    owner: text.optional(),
    issuer: object({ hasOwnCa: flag, canIssue: flag }).optional(),
  }),
  login: login.optional(),
  unfinished: optional({ restore: texts, recovery: texts, undo: texts }).optional(),
  awaitedVoters: texts.optional(),
  listedClients: z.array(listedClient).max(10_000).optional(),
  sources: z.array(source).max(10_000),
  verdict: verdict.optional(),
  listed: z
    .array(object({ id: text, name: text, isLearner: flag, peerUrls: texts, clientUrls: texts }))
    .max(mostMembers)
    .optional(),
  members: z.array(member).max(mostMembers),
  statefulSet: object({
    name: word,
    namespace: word,
    replicas: number,
    firstOrdinal: number,
    refusal: text.optional(),
  }).optional(),
  restoresAtStart: word.optional(),
  wasCalm: flag.optional(),
  ...repairShapes,
  namesakeBackup: object({
    name: text,
    vault: text,
    at: z.number(),
    members: z.array(object({ name: text, peerUrls: texts })),
  }).optional(),
  lastBackup: object({
    at: time,
    revision: counter,
    clusterId: text.optional(),
    bytes: counter.optional(),
    isElsewhere: z.literal(true).optional(),
    notContinued: text.optional(),
  }).optional(),
  usage: object({
    total: object(amounts),
    isWhole: flag,
    prefixes: rows,
    largest: rows,
    mostRewritten: rows,
  }).optional(),
});
