/** Shapes of the output of `--json`, by verb. schema/output.schema.json is generated from them. */
import { z } from "zod";
import { drill, leftOutDrill } from "./output-drills.ts";
import { unseen, verdict } from "./output-verdict.ts";
import { examination, healing, measurement } from "./output-doctor.ts";
import { ifRemedies, problem } from "./output-instructions.ts";
import { upgradeCheck } from "./output-upgrade.ts";
import { fileEvents, keyAnswers, keyDifference } from "./output-keys.ts";
import { hostCertificates, renewalEvents } from "./output-certificates.ts";
import { migrationEvents } from "./output-migrate.ts";
import { diagnosis, setAside } from "../recovery/output.ts";
import { backupAnswers, rehearsal } from "./backup-output.ts";
import { coordination, keysCoordination } from "./output-coordination.ts";

const text = z.string();
const maybe = text.nullable();
const texts = z.array(text);
const answer = <S extends z.ZodRawShape>(shape: S): z.ZodObject<S & { format: z.ZodLiteral<1> }> =>
  z.strictObject({ format: z.literal(1), ...shape });

const failure = answer({
  problems: z.array(
    z.strictObject({
      ...{ code: text, title: text, message: text, next: text, where: text.optional(), path: text.optional() },
      ...{ line: z.number().optional(), column: z.number().optional() },
      ...{ expected: text.optional(), found: text.optional() },
      ...ifRemedies,
    }),
  ),
});
const holders = z.array(
  z.strictObject({
    member: text,
    holder: z.strictObject({
      ...{ operator: text, machine: text, pid: z.number(), command: text, since: text, run: text },
    }),
  }),
);

const risk = z.enum(["none", "restart", "pause", "membership", "data", "access", "leadership"]);
const step = z.strictObject({
  kind: text,
  member: text,
  title: text,
  risk,
  files: texts,
});
const plan = {
  ...{ cluster: text, goal: text, version: text, clusterId: text, problems: z.array(problem) },
  stages: z.array(z.strictObject({ title: text, quorum: text, steps: z.array(step) })),
  settings: z
    .strictObject({
      changed: z.array(z.strictObject({ name: text, from: text.nullable(), to: text.nullable(), members: texts })),
      unknown: texts,
    })
    .optional(),
};

const clientHost = z.strictObject({
  name: text,
  state: z.enum(["ready", "running", "not-ready", "stopped", "not-installed", "unknown"]),
  why: text.optional(),
  endpoints: texts.optional(),
  notAfter: text.optional(),
});

const exportedClient = {
  files: texts,
  hostDir: text,
  certificate: text.optional(),
  authLines: texts,
  warnings: texts,
  isUserPending: z.literal(true).optional(),
};

const status = {
  ...{ cluster: text, clusterId: maybe, leader: maybe },
  members: z.array(
    z.strictObject({
      ...{ member: text, url: text, role: z.enum(["leader", "follower", "learner", "silent", "unknown", "proxy"]) },
      ...{ why: text.optional(), memberId: text.optional(), version: text.optional(), host: text.optional() },
      ...{ dbSize: maybe, dbSizeInUse: maybe, dbSizeQuota: maybe, fragmented: z.boolean() },
      ...{ revision: maybe, raftTerm: maybe, raftIndex: maybe, lag: maybe },
      ...{ rttMilliseconds: z.number().optional(), alarms: texts },
      certificate: z.strictObject({ state: text, notAfter: text.optional(), reasons: texts }).optional(),
      revocations: text.optional(),
      unseen: unseen.optional(),
      unit: z.strictObject({ state: text, enabled: z.boolean(), restarts: z.number() }).optional(),
      zone: text.optional(),
      apiServer: z.strictObject({ ready: z.enum(["yes", "no", "unknown"]), why: text.optional() }).optional(),
      disks: z
        .array(
          z.strictObject({
            holds: z.enum(["data", "wal"]),
            mount: text,
            freeBytes: z.number(),
            wantedBytes: z.number(),
            state: z.enum(["enough", "low", "full", "read-only"]),
          }),
        )
        .describe("The disk of the data, and that of the WAL if it is another. Absent when the host was not read.")
        .optional(),
    }),
  ),
  verdict,
  backup: z.strictObject(backupAnswers.status).optional(),
  healing,
  overrides: z.array(problem).optional(),
  clients: z
    .strictObject({ problems: z.array(problem), unknown: texts, hosts: z.array(clientHost).optional() })
    .optional(),
  unexpected: z.array(z.strictObject({ member: text, memberId: text, started: z.boolean() })),
};

/** Each verb that changes nothing prints one such value. */
export const answers = {
  ...keyAnswers,
  plan: answer({ ...plan, versionSource: text, digest: text }),
  health: answer({
    ...{ cluster: text, healthy: z.boolean(), leader: maybe, remarks: texts },
    verdict: verdict.optional(),
    unseen: z
      .array(z.strictObject({ id: text, name: text, why: text.optional() }))
      .nullable()
      .optional(),
    members: z.array(
      z.strictObject({
        ...{ member: text, url: text, healthy: z.boolean(), tookMilliseconds: z.number(), error: text.optional() },
        ...{ endpoint: text, health: z.boolean(), took: text },
        alarms: z.array(z.strictObject({ memberId: text, kind: text })),
        ...{ learner: z.boolean().nullable(), memberId: maybe, leaderId: maybe, raftTerm: maybe },
      }),
    ),
  }),
  status: answer(status),
  "status CLUSTERS": answer({
    clusters: z.array(
      z.union([status, { problems: failure.shape.problems }].map((one) => z.strictObject({ file: text, ...one }))),
    ),
  }),
  doctor: z.union([answer(examination), answer({ measurement })]),
  upgrade: answer(upgradeCheck),
  advise: answer({
    cluster: text,
    advice: z.array(
      z.strictObject({
        ...{ id: text, severity: z.enum(["critical", "warn", "note"]), member: text.optional() },
        ...{ what: text, why: text, do: text, source: text },
        ...ifRemedies,
      }),
    ),
  }),
  "hash-check": answer({
    ...{ cluster: text, verdict: text, odd: texts, majority: z.boolean(), revision: maybe },
    members: z.array(
      z.strictObject({
        ...{ member: text, url: text, memberId: maybe, version: maybe, hash: z.number().nullable() },
        compactRevision: maybe,
        revision: maybe,
        why: text.optional(),
      }),
    ),
  }),
  certs: answer({
    ...{ cluster: text, remarks: texts },
    certificates: z.array(
      z.strictObject({
        ...{ use: text, subject: text, issuer: text, serial: text, key: text, fingerprint: text, isCA: z.boolean() },
        ...{ sans: texts, usages: texts, places: texts, chain: texts.optional() },
        ...{ notBefore: text, notAfter: text, daysLeft: z.number() },
        revoked: z.strictObject({ at: text, reason: text, pending: z.literal(true).optional() }).optional(),
      }),
    ),
  }),
  "certs --ssh": hostCertificates,
  "certs issue": answer({
    ...{ name: text, commonName: text },
    files: z.strictObject({ ca: text, cert: text, key: text, revoked: text.optional() }),
    rights: z.strictObject({ isAuthOn: z.boolean(), roles: texts, grants: texts }),
  }),
  "certs csr": answer({
    requests: z.array(
      z.strictObject({
        member: text.optional(),
        commonName: text,
        names: texts,
        usages: texts,
        csr: text,
        key: text,
        cert: text,
        isNewKey: z.boolean(),
      }),
    ),
    ca: text,
    lines: texts,
  }),
  "export prometheus": answer({ files: texts }),
  "export grafana": answer({ files: texts }),
  "export kubeadm": answer(exportedClient),
  "export kube-apiserver": answer(exportedClient),
  "export flannel": answer(exportedClient),
  "export patroni": answer(exportedClient),
  "certs export": answer({ files: texts }),
  log: answer({
    runs: z.array(
      z.strictObject({
        ...{ run: text, at: text, operator: text, command: text, outcome: text, steps: z.number() },
        milliseconds: z.number().optional(),
      }),
    ),
    access: z.array(
      z.strictObject({
        action: z.enum(["issued", "revoked", "refused", "exported", "changed-ca"]),
        ...{ at: text, name: text, operator: text, machine: text, serial: text.optional(), detail: text.optional() },
      }),
    ),
  }),
  drills: answer({ cluster: text, drills: z.array(z.strictObject(drill)) }),
  backup: answer(backupAnswers.take),
  "backup verify": answer(backupAnswers.verify),
  "backup control-plane": answer(backupAnswers.controlPlane),
  "backup pin": answer(backupAnswers.pin),
  "backup unpin": answer(backupAnswers.pin),
  "backup copy": answer(backupAnswers.copy),
  "backup prune": answer(backupAnswers.prune),
  "backup schedule": answer(backupAnswers.job),
  "archive schedule": answer(backupAnswers.job),
  serve: z.union([
    answer({
      type: z.literal("log"),
      at: text,
      level: z.enum(["info", "warn", "error"]),
      cluster: text.optional(),
      message: text,
    }),
    answer({ type: z.literal("serving"), url: text, tokens: text, audit: text, fingerprint: text.optional() }),
    answer({ file: text, lines: z.number(), head: text }),
    answer({
      clusters: z.array(z.strictObject({ cluster: text, records: text })),
      paused: z.boolean(),
      until: text.optional(),
    }),
    answer(backupAnswers.job),
  ]),
  backups: answer(backupAnswers.list),
  logs: answer({ member: text, lines: texts }),
  unlock: answer({ locked: z.boolean(), holders: holders.optional(), ended: holders.optional() }),
  export: answer({ text }),
  explain: answer({
    ...{ code: text.optional(), title: text.optional(), next: text.optional(), text: text.optional() },
    codes: z.array(z.strictObject({ code: text, title: text })).optional(),
  }),
  init: answer({ file: text, cluster: text, members: z.array(z.strictObject({ name: text, address: text })) }),
  "state export": answer({
    ...{ file: text, entries: z.number(), hasCaKey: z.boolean(), notIncluded: texts },
    person: z.strictObject({ name: text, serial: text, notAfter: text }).optional(),
  }),
  "state import": answer({
    ...{ cluster: text, exportedAt: text, exportedBy: text, stateDir: text, movedTo: text.optional() },
    ...{ hasCaKey: z.boolean(), wroteClusterFile: z.boolean(), clusterFileDiffers: z.boolean() },
    person: text.optional(),
    missing: texts,
  }),
  "state file": answer({ text, at: text, operator: text, machine: text, isVouchedFor: z.boolean() }),
  "state rebuild": answer({
    ...{ clusterId: text, read: texts, unread: z.array(z.strictObject({ member: text, why: text })) },
    ...{ clientOf: text.optional(), runs: texts },
  }),
} as const;

const failed = z.strictObject({
  ...{ code: text, message: text, next: text, log: texts.optional() },
  ...ifRemedies,
});
const deviation = z.strictObject({
  ...{ member: text.optional(), expected: text, found: text, next: text.optional() },
  ...ifRemedies,
  ...{ unknown: z.literal(true).optional(), transient: z.literal(true).optional() },
  unreadable: z.literal(true).optional(),
  dropIns: texts.optional(),
});
const difference = z.strictObject({
  ...{ flag: text, now: text.optional(), later: text.optional(), members: texts },
});
const ofRun = <T extends string, S extends z.ZodRawShape>(type: T, shape: S) =>
  answer({ type: z.literal(type), at: text, run: text, ...shape });
const ofStep = { step: text, member: text };

/** Verbs that change something print one of these events per line. */
export const events = [
  ofRun("run-started", {
    ...{ command: text, operator: text, machine: text, file: text.optional(), loses: text.optional() },
    plan: answer(plan),
  }),
  ofRun("job-started", { command: text, operator: text, machine: text, pid: z.number() }),
  ofRun("job-note", { message: text }),
  ofRun("stage-started", { stage: z.number(), title: text }),
  ofRun("step-started", { ...ofStep, title: text }),
  ofRun("step-progress", { ...ofStep, done: z.number(), total: z.number().optional(), what: text }),
  ofRun("step-warning", { ...ofStep, message: text }),
  ofRun("step-done", { ...ofStep, milliseconds: z.number(), already: z.boolean() }),
  ofRun("step-failed", { ...ofStep, failure: failed }),
  ofRun("member-put-back", { ...ofStep, healthy: z.boolean() }),
  ofRun("quorum-lost", { members: texts, waitsMilliseconds: z.number() }),
  ofRun("quorum-restored", {}),
  ofRun("waiting", { message: z.string(), isInterim: z.boolean().optional() }),
  ofRun("stage-done", { stage: z.number(), quorum: text.optional() }),
  ofRun("run-finished", {
    ...{ outcome: z.enum(["done", "degraded", "failed", "interrupted"]), milliseconds: z.number() },
    ...{ failure: failed.optional(), deviations: z.array(deviation).optional() },
  }),
  answer({ type: z.enum(["refused", "nothing-to-do"]), cluster: text, problems: z.array(problem) }),
  answer(diagnosis),
  answer({ type: z.literal("loss-found"), setAside }),
  answer({ type: z.literal("members-removed"), members: z.array(text), snapshot: text }),
  answer({ type: z.literal("recovery-plan"), ...plan }),
  answer({ type: z.literal("examined"), ...examination }),
  answer({ type: z.literal("copy-saved"), member: text, path: text }),
  answer({ type: z.literal("copy-failed"), member: text, why: text }),
  answer({ type: z.literal("repair-plan"), ...plan }),
  answers.health.extend({ type: z.literal("health") }),
  answers["hash-check"].extend({ type: z.literal("hashes") }),
  answer({ type: z.literal("drill"), ...drill }),
  answer({ type: z.literal("drill-left-out"), ...leftOutDrill }),
  answer({ type: z.literal("exported"), ...exportedClient }),
  answer({ type: z.literal("side-effects"), cluster: text, problems: z.array(problem) }),
  answer({ type: z.literal("clients-affected"), cluster: text, problems: z.array(problem) }),
  answer({ type: z.literal("export-forgotten"), clients: texts }),
  keyDifference,
  ...fileEvents,
  ...migrationEvents,
  ...renewalEvents,
  answer({
    ...{ type: z.literal("restore"), source: text, token: text, clusterId: text, revision: text, bumpedTo: text },
    ...{ keys: z.number(), version: text, continues: z.boolean() },
    ...{ measuredMs: z.number().optional(), expectedMs: z.number().optional() },
    coordination: coordination.optional(),
    changedPeerUrls: z.array(z.object({ member: text, inBackup: z.array(text), restored: text })).optional(),
    auth: z.enum(["file-users", "present-users", "off-by-file", "off-accepted", "off-unknown"]).optional(),
    users: z
      .object({
        source: z.enum(["present", "records", "other", "backup"]),
        witness: text.optional(),
        differences: z.array(
          z.object({
            kind: z.enum(["user", "role"]),
            name: text,
            change: z.enum(["added", "removed", "password", "rights"]),
          }),
        ),
        unset: z.array(text),
      })
      .optional(),
    missing: text.optional(),
  }),
  answer(keysCoordination),
  answer({ type: z.literal("restore-plan"), ...plan }),
  answer({ type: z.literal("rehearsal"), ...rehearsal }),
  answer({
    type: z.literal("members-left"),
    undone: z.boolean(),
    command: text,
    members: z.array(z.strictObject({ name: text, process: text, role: text, data: text })),
  }),
  answer({ type: z.literal("rest-of-repair"), data: z.enum(["restored", "recovered"]), next: text, ...ifRemedies }),
  answer({ type: z.literal("way-back"), next: text }),
  answer({ type: z.literal("restore-undoable"), command: text }),
  answer({ type: z.literal("adopted"), cluster: text, file: text }),
  answers.advise.extend({
    ...{ type: z.literal("found"), version: text.optional(), clusterId: text.optional(), file: text },
    members: z.array(
      z.strictObject({
        ...{ name: text, host: text, layout: text, supervisor: text, unit: text.optional(), sources: texts },
      }),
    ),
    ...{ differences: z.array(difference), problems: z.array(problem) },
  }),
] as const;
const event = z.union(events);

/** @throws Error when the output of a verb does not match its shape */
export function demandDescribed(args: readonly string[], output: string): void {
  const words = args.filter((word) => !word.startsWith("-"));
  const names = [
    ...(args[0] === "status" && args[1]?.startsWith("-") === false ? ["status CLUSTERS"] : []),
    ...args.map((word) => `${words[0]} ${word}`).filter((one) => one.includes(" --")),
    words.slice(0, 2).join(" "),
    words[0] ?? "",
  ];
  const verb = names.find((one): one is keyof typeof answers => one in answers);
  const shape = z.union([failure, event, ...(verb === undefined ? [] : [answers[verb]])]);
  for (const value of valuesIn(output)) {
    const read = shape.safeParse(value);
    if (!read.success) throw new Error(`\`quorate ${args.join(" ")}\` printed ${JSON.stringify(value)}\n${read.error}`);
  }
}

function valuesIn(output: string): unknown[] {
  const isOne = output.startsWith("{\n");
  return (isOne ? [output] : output.split("\n").filter((line) => line !== "")).map(
    (json) => JSON.parse(json) as unknown,
  );
}

export const outputSchema = (): object => ({
  $schema: "https://json-schema.org/draft/2020-12/schema",
  title: "What quorate prints with --json",
  description: "By verb; `failure` from any verb that fails, `event` for each line of a verb that changes something.",
  $defs: Object.fromEntries(
    Object.entries({ ...answers, failure, event }).map(([verb, shape]) => {
      const { $schema: _, ...rest } = z.toJSONSchema(shape);
      return [verb, rest];
    }),
  ),
});
