/** The shape of the evidence in a bundle, which may come from anyone. A later quorate may add fields. */
import { z } from "zod";
import { memberStates } from "../../engine/triage/wreck.js";

const mostListed = 1_000;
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

const text = z.string();
const texts = z.array(text);
const number = z.number();
const flag = z.boolean();
/** A term, an index or a revision, which may be beyond the safe integers. */
const counter = number.refine(Number.isInteger, "not a whole number");
/** Within the range of a Date, with room for a clock's skew. */
const time = number.min(-1e15).max(1e15);
const object = z.looseObject;
const optional = (shape: z.ZodRawShape): z.ZodType => object(shape).partial();

const mostMembers = 256;
const mostEvents = 20_000;

/** Advised commands end with these, so they must be nothing but quoted words. */
const flags = text.max(10_000).regex(/^(?: (?:[\w./:@%+=,[\]-]+|(?:'[^']*'|\\')+))*$/, "not a list of flags");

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
const certificate = object({
  subject: text,
  issuer: text,
  notBefore: time,
  notAfter: time,
  names: texts,
  commonName: text.optional(),
  usages: texts.optional(),
  keyType: text.optional(),
});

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

/** It becomes an argument of an advised command. */
const word = text.regex(/^\w[\w@.-]{0,254}$/, "not a name");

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

const member = object({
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
