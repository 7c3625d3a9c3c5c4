/** The shape of one member's evidence in a bundle. */
import { z } from "zod";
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

const mostEvents = 20_000;

const alarms = z.array(object({ memberId: text, kind: text }));
const httpAnswer = object({ status: number, error: text.optional() }).optional();

const api = z.discriminatedUnion("state", [
  object({
    state: z.enum(["silent", "denied", "unseen"]),
    url: text.optional(),
    why: text,
    kind: text.optional(),
    code: text.optional(),
    listener: text.optional(),
    hasLeader: flag.optional(),
    isAfterHandshake: flag.optional(),
  }),
  object({
    state: z.literal("serving"),
    url: text,
    leaderId: text.optional(),
    isLearner: flag,
    raftTerm: number,
    raftIndex: counter,
    appliedIndex: counter.optional(),
    revision: counter,
    databaseBytes: number,
    inUseBytes: number.optional(),
    quotaBytes: number.optional(),
    alarms: alarms.optional(),
    read: z.union([object({ tookMs: number }), object({ error: text })]).optional(),
    timings: object({ localMs: z.array(number), linearizableMs: z.array(number) }).optional(),
    hash: object({ revision: number, compactRevision: number, hash: number }).optional(),
    rewrites: object({ count: number, hasSafeRevision: flag }).optional(),
    connectedTo: texts.optional(),
    v2: httpAnswer,
    gateway: httpAnswer,
  }),
]);

const reading = object({ at: time, values: z.record(text, number) });
const event = object({
  kind: text,
  count: number,
  first: time.optional(),
  last: time.optional(),
  run: number,
  longestMs: number.optional(),
  fields: z.record(text, text),
  text,
});

const origin = optional({
  wrappers: z.array(word).max(20),
  unit: word,
  container: word,
  pod: word,
  namespace: word,
  user: text,
  isFromRuntime: z.literal(true),
  engine: z.enum(["docker", "podman"]),
  service: text,
  project: object({ name: text, directory: text, files: texts, envFiles: texts }),
  task: object({
    service: word,
    slot: number.optional(),
    replicas: number.optional(),
    container: word,
    volumes: texts,
  }),
});

const log = object({
  from: time.optional(),
  to: time.optional(),
  isLive: flag,
  lacksZone: flag,
  lines: number,
  skipped: number,
  origin: origin.optional(),
  events: z.array(event).max(mostEvents),
  tail: texts,
});

const timedLines = z.array(object({ at: time.optional(), text }));
const disk = object({ mount: text, freeBytes: number, isReadOnly: flag });
const change = object({ path: text, at: time });

const host = z.discriminatedUnion("state", [
  object({ state: z.literal("unreachable"), why: text }),
  object({
    state: z.literal("reached"),
    clockSkewMs: time.optional(),
    bootedAt: time.optional(),
    process: object({ state: text, pid: number.optional(), startedAt: time.optional() }),
    supervisor: object({
      kind: text,
      unit: text.optional(),
      isHeldBack: flag.optional(),
      user: text.optional(),
      state: text,
      log: timedLines,
    }).optional(),
    kernelLog: timedLines.optional(),
    limits: object({ controlGroup: text }).optional(),
    disk: disk.optional(),
    walDisk: disk.optional(),
    denials: timedLines.optional(),
    listeners: z.array(object({ port: number })).optional(),
    freePorts: z.array(number).optional(),
    changes: optional({ data: change, settings: change }).optional(),
    dials: z.array(object({ to: text, address: text, port: number, result: text })).optional(),
  }),
]);

const files = object({
  damage: object({ part: text, detail: text }).optional(),
  database: object({ alarms, revision: counter, appliedIndex: counter }).optional(),
  lastIndex: counter,
  commitIndex: counter,
  wal: object({ firstIndex: counter, lastTerm: counter }).optional(),
  namedIndex: counter.optional(),
  voters: z.array(object({ id: text, name: text, peerUrls: texts })),
});

const place = z.enum(["placed", "stopped", "absent"]);

const node = object({
  manifest: place,
  syntaxError: object({ line: number, message: text }).optional(),
  hasKubelet: flag,
  controlPlane: z.array(object({ program: text, manifest: place })).max(100),
  copies: texts.max(100),
  dataInContainer: text.optional(),
  apiServerFault: text.optional(),
});

const installation = z.discriminatedUnion("state", [
  object({ state: z.literal("unseen"), why: text, next: text }),
  object({
    state: z.enum(["stopped", "starting", "running", "failed"]),
    isStopped: flag,
    listensForPeers: flag,
    isMarked: flag,
    isHeld: flag.optional(),
    lacksLog: flag,
    addresses: texts,
    proxies: texts,
    certificates: z.array(certificate),
    tlsFaults: z
      .array(object({ path: text, fault: text }))
      .max(100)
      .optional(),
    node: node.optional(),
  }),
]);

const compared = optional({
  twinOf: text,
  skipsEntries: flag,
  differingRevision: text,
  isFromBeforeRecovery: flag,
  replacedData: text,
  dataOwner: text,
  hasOwnCluster: flag,
  isUnlisted: flag,
});

const inFile = { path: text, line: number };

const lineEdit = z.discriminatedUnion("kind", [
  object({ ...inFile, kind: z.enum(["delete-line", "trim"]) }),
  object({ ...inFile, kind: z.literal("replace"), old: text, text }),
  object({ ...inFile, kind: z.literal("replace-character"), codePoint: number, text }),
  object({ ...inFile, kind: z.enum(["append", "add-line-before"]), text }),
  object({ ...inFile, kind: z.literal("indent"), spaces: number }),
  object({ ...inFile, kind: z.literal("correct"), subject: text }),
]);

const triedEdits = object({
  mistakes: z.array(object({ kind: text, what: text, at: object(inFile).optional() })).max(mostListed),
  edits: z.array(lineEdit).max(mostListed),
  findsData: flag,
  leaves: text.optional(),
  supervisor: z.enum(["systemd", "kubelet"]),
});

export const member: z.ZodType = object({
  name: text,
  id: text.optional(),
  clusterId: text.optional(),
  version: text.optional(),
  settings: z.record(text, text).optional(),
  repeatedFlags: texts.optional(),
  triedEdits: triedEdits.optional(),
  nextVersion: text.optional(),
  configFile: optional({ path: text }).optional(),
  unsafeData: object({ directories: texts, isLostAt: z.enum(["stop", "removal"]) }).optional(),
  service: object({
    user: text,
    group: text,
    folders: texts,
    showCommand: text,
    unit: text.optional(),
    peerUrl: text.optional(),
  }).optional(),
  installation: installation.optional(),
  compared: compared.optional(),
  stop: object({ by: text, at: text }).optional(),
  isUnexpected: flag.optional(),
  issuers: z.array(certificate).optional(),
  peerPortAnswers: flag.optional(),
  peerTlsError: text.optional(),
  api: api.optional(),
  lost: text.optional(),
  metrics: object({ first: reading, second: reading.optional() }).optional(),
  served: optional({ client: certificate, peer: certificate, authorities: z.array(certificate) }).optional(),
  log: log.optional(),
  data: object({ path: text, content: text, files: files.optional() }).optional(),
  host: host.optional(),
  origin: origin.optional(),
});
