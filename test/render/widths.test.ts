/**
 * Every table, plan and message at 80 columns, with long values: it fits, and nothing of a value is lost.
 * @module-tag slow
 */
import stringWidth from "string-width";
import { describe, expect, it } from "vitest";
import type { DrillReport } from "../../src/adapters/records/drill-report.ts";
import { QuorateError } from "../../src/base/errors/errors.ts";
import type { BackupRow } from "../../src/data/backup/rows.ts";
import type { RunEvent } from "../../src/engine/apply/events.ts";
import type { HashComparison } from "../../src/engine/observe/hashes.ts";
import type { MemberHealth } from "../../src/engine/observe/health.ts";
import type { ClusterVerdict } from "../../src/engine/observe/verdict.ts";
import type { PreparedRestore } from "../../src/engine/plan/restoration.ts";
import type { Diagnosed } from "../../src/engine/recovery/diagnosis.ts";
import { adoptionLines } from "../../src/render/adoption-text.ts";
import { adviceLines } from "../../src/render/advice-text.ts";
import { chainLines } from "../../src/render/archive-text.ts";
import { backupsTable } from "../../src/render/backup-text.ts";
import { certsTable } from "../../src/render/certs-table.ts";
import { diagnosisLines } from "../../src/render/diagnosis-text.ts";
import { diffLines } from "../../src/render/diff-text.ts";
import { drillLines, drillsTable } from "../../src/render/drill-text.ts";
import { errorLines, type TextLayout } from "../../src/render/error-text.ts";
import { hashLines } from "../../src/render/hash-lines.ts";
import { healthLines } from "../../src/render/health-lines.ts";
import { runLines, runsTable } from "../../src/render/log-text.ts";
import { planLines } from "../../src/render/plan-text.ts";
import { printable } from "../../src/render/printable.ts";
import { afterEvent, notBegun, progressLines } from "../../src/render/progress.ts";
import { restoreLines } from "../../src/render/restore-text.ts";
import type { StatusRow } from "../../src/render/status-rows.ts";
import { statusTable } from "../../src/render/status-table.ts";
import { coloured, plain, withoutStyle } from "../../src/render/style.ts";
import { verdictLines } from "../../src/render/verdict-text.ts";
import type { Adoption } from "../../src/jobs/adopt/report-types.ts";
import type { CertificateRow } from "../../src/jobs/certs/certificate-rows.ts";
import { planOf, survey } from "../../src/jobs/run/survey/survey.ts";
import { FakeWorld } from "../fake/fake-world.ts";
import { sampleSpec } from "../fake/sample-spec.ts";

const member = "etcd-production-ap-northeast-1a-001";
const backup = "0042-20261122T1000Z-19a3";
const run = "2026-11-22T10-00-00-000Z-19a3f0";
const at = "2026-11-22T10:00:00.000Z";
const path = "/srv/本番環境/etcd-production/data";
const japanese = "東京の本番環境にあるメンバーは応答しません。".repeat(3);
const sentence = `connect ECONNREFUSED 10.64.3.7:2379 while reading ${path}; run \`quorate rebuild ${member}\` ${japanese}`;

type Fields<T> = T extends object ? { readonly [Key in keyof T]?: Fields<T[Key]> } : T;

/** A value with only the fields that its text shows. */
const shown = <T>(fields: Fields<T>): T => fields as T;

const status = shown<StatusRow>({
  member,
  role: "follower",
  why: sentence,
  version: "3.5.30",
  dbSize: 2_000_000_000n,
  dbSizeQuota: 2_147_483_648n,
  revision: 18_446_744_073_709_551_615n,
  lag: 123_456n,
  alarms: ["NOSPACE", "CORRUPT"],
  certificate: { state: "renewal-due", notAfter: "2026-12-22T00:00:00.000Z", reasons: [] },
  unit: { state: "failed", enabled: false, restarts: 14 },
});
const certificate = shown<CertificateRow>({
  use: `${member} server`,
  subject: "C=JP, O=株式会社サンプル, CN=本番環境の認証局",
  sans: [`${member}.example.com`, "10.64.3.7", "127.0.0.1", "localhost"],
  usages: ["serverAuth", "clientAuth"],
  key: "ECDSA P-256",
  notAfter: at,
  daysLeft: 365,
  chain: [member, "本番環境の中間認証局", "本番環境のルート認証局"],
  places: ["this machine", `on ${member}`],
});
const backupRow = shown<BackupRow>({
  name: backup,
  cluster: "production-ap-northeast-1",
  ageMs: 7_200_000,
  bytes: 2_000_000_000,
  revision: "123456789012",
  signed: true,
  provenAt: at,
  rtoMs: 93_000,
  copies: [{ vault: path }],
});
const drill = shown<DrillReport>({
  run,
  fault: "kill-leader",
  member,
  verdict: "inconclusive",
  version: "3.5.30",
  longestStallMs: 93_000,
  findings: [{ kind: "lost-write", count: 1, examples: [sentence] }],
});
const hashes = shown<HashComparison>({
  members: [{ name: member, compactRevision: 123_456_789n, why: sentence }],
  odd: [member],
  majority: true,
});
const adoption = shown<Adoption>({
  spec: { name: "production-ap-northeast-1", members: [{ name: member }] },
  members: [
    {
      layout: "kubeadm: a static pod under kubelet",
      version: "3.5.30",
      target: { host: `${member}.example.com` },
      supervisor: { kind: "unit", name: "etcd-member", fact: { user: "etcd" } },
      flags: { name: { value: member }, "data-dir": { value: path } },
    },
  ],
  advice: [],
  differences: [
    { flag: "initial-cluster", now: `${member}=https://10.64.3.7:2380,`.repeat(3), members: [member, "b"] },
  ],
});
const diagnosed = shown<Diagnosed>({
  survivors: [],
  diagnosis: { summary: sentence, setAside: [{ name: member, stored: [], logged: [], doubt: "unread" }] },
});
const verdict = shown<ClusterVerdict>({
  state: "down",
  summary: sentence,
  members: [],
  causes: [{ what: sentence, evidence: [sentence], next: sentence }],
});
const prepared = shown<PreparedRestore>({
  record: {
    source: `backup ${backup} of ${path} in the archive`,
    revision: "123456789",
    bumpedTo: "2123456789",
    keys: 9,
  },
  v2Outcome: sentence,
});
const chain = { backup, first: "123456789012", last: "123456799999", lastAt: at, segments: 1_036_800, bytes: 2e9 };
const summary = {
  run,
  at,
  operator: "山田@operations-desk.example.com",
  command: `quorate up -f ${path}/cluster.yaml --yes`,
  outcome: "failed (E_MEMBER_FAILED)",
  steps: 12,
  milliseconds: 93_000,
};
const error = new QuorateError("E_PORT_TAKEN", sentence, { where: member, found: path, next: sentence });
const advice = shown<Adoption["advice"]>([{ severity: "warn", member, what: sentence, why: sentence, do: sentence }]);

const world = new FakeWorld(sampleSpec());
const first = planOf(await survey(world.spec, world.session()));
const plan = { ...first, cluster: member, stages: first.stages.map((stage) => ({ ...stage, title: sentence })) };

const texts: Readonly<Record<string, (layout: TextLayout) => string[]>> = {
  status: (layout) => statusTable([status], Date.parse(at), layout),
  "wide status": (layout) => statusTable([status], Date.parse(at), layout, true),
  health: ({ width }) => healthLines(shown<MemberHealth>({ url: "https://10.64.3.7:2379", error: sentence }), width),
  verdict: (layout) => verdictLines(member, verdict, layout),
  certs: (layout) => certsTable({ rows: [certificate], remarks: [sentence] }, layout),
  "wide certs": (layout) => certsTable({ rows: [certificate], remarks: [] }, layout, true),
  backups: (layout) => backupsTable([backupRow, { ...backupRow, cluster: "本番" }], [path], Date.parse(at), layout),
  drills: (layout) => drillsTable([drill], layout),
  drill: ({ width }) => drillLines(drill, width),
  log: (layout) => runsTable([{ ...summary, command: `quorate rebuild ${member} --yes` }], layout),
  "log of a run": (layout) => runLines([shown<RunEvent>({ type: "job-note", at, message: japanese })], layout),
  "archive status": (layout) => chainLines(shown([chain]), layout),
  "hash-check": ({ width }) => hashLines(hashes, width),
  advice: (layout) => adviceLines(advice, layout),
  adoption: (layout) => adoptionLines(adoption, layout),
  restore: ({ width }) => restoreLines(world.spec, prepared, width),
  recover: (layout) => diagnosisLines(diagnosed, layout),
  plan: (layout) => planLines(plan, { ...layout, versionSource: "what the members' units start", textOf: () => "" }),
  diff: (layout) => diffLines([`+${sentence}`], "  ", layout),
  error: (layout) => errorLines(error, layout),
};

const tooWide = (lines: readonly string[]): string[] => lines.map(printable).filter((line) => stringWidth(line) > 80);

/** How often each letter and digit occurs. */
function lettersOf(lines: readonly string[]): Map<string, number> {
  const counts = new Map<string, number>();
  for (const [letter] of lines.join("").matchAll(/[\p{L}\d]/gu)) counts.set(letter, (counts.get(letter) ?? 0) + 1);
  return counts;
}

describe.each(Object.entries(texts))("%s", (_name, render) => {
  const narrow = (): string[] => render({ style: plain, width: 80 });

  it("fits 80 columns, which it would not do by itself", () => {
    expect(tooWide(render({ style: plain, width: 1_000 }))).not.toEqual([]);
    expect(tooWide(narrow())).toEqual([]);
  });

  it("loses nothing", () => {
    const kept = lettersOf(narrow());
    const all = lettersOf(render({ style: plain, width: 1_000 }));
    expect([...all].filter(([letter, count]) => (kept.get(letter) ?? 0) < count)).toEqual([]);
  });

  it("has the same lines in colour", () => {
    const inColour = render({ style: coloured, width: 80 });
    expect(inColour.map((line) => withoutStyle(line).trimEnd())).toEqual(narrow().map((line) => line.trimEnd()));
  });
});

it("the log keeps a command whole that is wider than the terminal", () => {
  expect(runsTable([summary], { style: plain, width: 60 })).toContainEqual(expect.stringContaining(summary.command));
});

it("live lines fit, and keep their progress bar", () => {
  const begun = { ...notBegun, stages: [{ title: sentence, members: [member] }], stage: 0 };
  const events = shown<RunEvent[]>([
    { type: "step-started", member, title: japanese },
    { type: "step-progress", member, done: 12 << 20, total: 24 << 20 },
  ]);
  const lines = progressLines(events.reduce(afterEvent, begun), 0, { style: coloured, width: 80 });
  expect(tooWide(lines)).toEqual([]);
  expect(withoutStyle(lines[1] ?? "")).toMatch(/東京.*… {2}█+░+ 12 MiB of 24 MiB$/);
});
