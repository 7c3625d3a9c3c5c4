/** Shapes of the output of `--json` for keys and the archive. */
import { z } from "zod";
import { coordination } from "./output-coordination.ts";

const [text, number] = [z.string(), z.number()];
const line = <S extends z.ZodRawShape>(shape: S) => z.strictObject({ format: z.literal(1), ...shape });
const key = { key: text.optional(), keyBase64: text.optional() };
const value = { value: text.optional(), valueBase64: text.optional() };
const state = { bytes: number, createRevision: text, modRevision: text, version: text, lease: text.nullable() };
const side = z.strictObject(state).nullable();
const change = z.enum(["added", "removed", "value", "lease"]);

const objectKey = { resource: text, namespace: text.nullable(), name: text };
const optional = <S extends z.ZodRawShape>(shape: S) => z.object(shape).partial().shape;
const fields = z.array(z.strictObject({ path: text, before: z.unknown().optional(), after: z.unknown().optional() }));
const problem = text.nullable();
const encryption = z.strictObject({ provider: text, keyName: text }).nullable();

export const keyDifference = line({
  type: z.literal("key-difference"),
  ...key,
  change,
  before: side,
  after: side,
  ...optional({ ...objectKey, fields, problem }),
});

const ofWriter = <S extends z.ZodRawShape>(type: string, shape: S) =>
  line({ type: z.literal(type), at: text, ...shape });

const amounts = {
  keys: number,
  bytes: number,
  writes: number,
  revisions: number.nullable(),
  storedBytes: number.nullable(),
};
const keyAmounts = z.array(z.strictObject({ ...key, ...amounts }));

const texts = z.array(text);
const deletion = z.strictObject({
  id: text,
  span: z.enum(["revisions", "entries", "between"]),
  first: text,
  last: text,
  since: text.nullable(),
  keys: number,
  firstKey: text,
  isUndone: z.boolean(),
  sources: z.array(z.strictObject({ kind: z.enum(["history", "archive", "backup", "wal"]), name: text, keys: number })),
  mayBeOld: texts,
  unconfirmed: texts,
  missing: texts,
  rewritten: texts,
  mayLackKeys: z.boolean(),
});

export const fileEvents = [
  line({ type: z.literal("history-saved"), path: text }),
  line({ type: z.literal("history-is-newer"), key: text }),
  line({
    type: z.literal("possible-values"),
    path: text,
    keys: z.array(
      z.strictObject({
        key: text,
        values: z.array(z.strictObject({ isChosen: z.boolean(), source: text, bytes: number, shown: text })),
      }),
    ),
  }),
  line({ type: z.literal("deletions-found"), deletions: z.array(deletion), chosen: texts, unread: texts }),
  line({
    type: z.literal("namespace-object"),
    key: text,
    ...objectKey,
    action: z.enum(["restore", "exists", "leave-out"]),
    notes: z.array(text),
    changedFields: z.array(text),
  }),
  line({
    type: z.literal("snapshot-verified"),
    source: text,
    revision: text,
    keys: number,
    hashKv: number,
    version: text,
    rtoMs: number,
  }),
  line({
    type: z.literal("restored-folders"),
    source: text,
    token: text,
    clusterId: text,
    revision: text,
    bumpedTo: text,
    clusterVersion: text.nullable(),
    v2Keys: number,
    coordination: coordination.optional(),
    members: z.array(z.strictObject({ name: text, id: text, peerUrls: z.array(text), folder: text })),
  }),
] as const;

const writes = { puts: number, deletes: number, bytes: number };
const prefix = { prefix: text.optional(), prefixBase64: text.optional(), resource: text.optional() };
const activity = line({
  source: text,
  seconds: number,
  total: z.strictObject(writes),
  prefixes: z.array(z.strictObject({ ...prefix, ...writes })),
  keys: z.array(z.strictObject({ ...key, ...writes })),
  writers: z.array(z.strictObject({ managers: texts, resource: text, puts: number })),
  requests: z.array(z.strictObject({ method: text, count: number })),
  counted: texts,
  uncounted: texts,
});

export const keyAnswers = {
  "du --watch": activity,
  du: line({
    source: text,
    revision: text,
    total: z.strictObject(amounts),
    prefixes: z.array(
      z.strictObject({ prefix: text.optional(), prefixBase64: text.optional(), resource: text.optional(), ...amounts }),
    ),
    others: z.strictObject({ prefixes: number, ...amounts }),
    largest: keyAmounts,
    mostRewritten: keyAmounts,
  }),
  "keys ls": line({ ...key, ...state, ...optional({ ...objectKey, encryption, problem }) }),
  "keys get": line({ ...key, ...state, ...value }),
  "keys diff": keyDifference,
  "keys history": line({
    type: z.literal("key-history"),
    change: z.enum(["created", "changed", "deleted", "gone", "compacted", "end"]),
    revision: text,
    seenAt: text.nullable(),
    bytes: number.nullable(),
    fields,
    problem,
  }),
  "export keys": z.union([
    line({ type: z.literal("keys"), source: text, revision: text, prefixBase64: text }),
    z.strictObject({ type: z.literal("lease"), id: text, ttl: number }),
    z.strictObject({ type: z.literal("key"), ...key, ...value, lease: text.optional() }),
    z.strictObject({ type: z.literal("end"), keys: number }),
  ]),
  archive: z.union([
    ofWriter("archive-following", { backup: text, revision: text, epoch: number }),
    ofWriter("archive-snapshot", { why: text }),
    ofWriter("archive-catching-up", { revisions: number }),
    ofWriter("archive-segment", { first: text, last: text, vaults: z.array(text) }),
    ofWriter("archive-lag", { revision: text, lagRevisions: number, lagMs: number }),
    ofWriter("archive-problem", { code: text, message: text, where: text.optional() }),
  ]),
  "archive status": line({
    chains: z.array(
      z.strictObject({
        backup: text,
        first: text,
        last: text,
        lastAt: text.optional(),
        segments: number,
        bytes: number,
      }),
    ),
    problems: z.array(z.strictObject({ vault: text, code: text, message: text })),
    lagRevisions: number.nullable(),
  }),
  "archive merge": line({
    chains: z.array(
      z.strictObject({
        vault: text,
        backup: text,
        read: number,
        written: number,
        removed: number,
        keptFor: text.optional(),
      }),
    ),
    problems: z.array(z.strictObject({ vault: text, code: text, message: text })),
  }),
  "archive verify": line({ backup: text, revision: text, replayed: number, keys: number }),
};
