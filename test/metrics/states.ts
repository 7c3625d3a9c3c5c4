/** States of a cluster: with nothing known, and with everything. */
import type { BackupRow, ClusterState, Freshness, PlanView } from "../../src/serve/monitor/state.ts";

export const now = 1_800_000_000_000;

export const observed = (one: Freshness): ClusterState["observed"] => ({
  api: one,
  hosts: one,
  hashes: one,
  backups: one,
});

export const unknownState: ClusterState = {
  ...{ id: "new", name: "new", file: "/new.yaml", fileProblems: [], health: "unknown", leaderChanges: 0 },
  observed: observed({ at: now, everyMs: 5_000, stale: false }),
  members: [{ name: "a", url: "", role: "unknown", desired: true }],
  ...{ runs: [], drills: [], schedules: [], alerts: [], settings: [], duty: { role: "undecided" } },
};

const backup: BackupRow = { name: "b", at: now - 90_000, bytes: 4096, revision: "7", vaults: [], proof: "none" };
const certificate = { use: "ca", serial: "01", subject: "", notBefore: 1_000, notAfter: now + 5_000, places: [] };

export const fullState: ClusterState = {
  ...unknownState,
  ...{ id: "x", health: "down", leaderChanges: 4, quorum: { voters: 3, needed: 2, live: 1, spare: -1 } },
  members: [
    {
      ...{ name: "a", url: "", role: "learner", desired: true, voter: false, healthy: true, latencyMs: 2, lag: 12 },
      ...{ version: "3.5.1", versionVerdict: "refused", learnerSince: now - 60_000 },
      ...{ dbBytes: 400, dbInUseBytes: 100, quotaBytes: 800 },
      apiServer: { ready: false, why: "it does not run" },
      host: {
        ...{ reachable: true, arch: "amd64", systemd: 252, memoryBytes: 1e9, diskFreeBytes: 2e9, clockSkewMs: -1500 },
        ...{ unit: "running", enabled: true, restarts: 2 },
      },
    },
  ],
  alarms: [{ member: "a", kind: "NOSPACE" }],
  hashes: { verdict: "differ", odd: ["a"] },
  certificates: [
    { ...certificate, revoked: false },
    { ...certificate, serial: "02", revoked: true },
  ],
  drift: { drifted: true, steps: 3, pendingSince: now - 7_000, overdue: true, plan: {} as PlanView },
  backups: {
    ...{ overdue: false, latest: backup, list: [], vaults: [{ name: "v", error: "denied" }, { name: "w" }] },
    latestProven: { ...backup, proof: "proven", provenAt: now - 1_000, rtoMs: 2_500 },
  },
  rehearsals: {
    canRun: true,
    last: [
      { repair: "restore", at: now - 3_000, wouldWork: true, outageMs: 6_000, problems: [], untried: [] },
      { repair: "rebuild", at: now - 9_000, wouldWork: false, problems: [], untried: [] },
    ],
  },
  archive: { running: true, lagRevisions: 5, lagMs: 250 },
  drills: (["violated", "held"] as const).map((verdict) => ({ name: "kill-leader", at: now, verdict })),
  incidents: [{ id: "i", began: now, entries: [], left: "run `quorate doctor`" }],
  healing: {
    mode: "on",
    graceMs: 600_000,
    spares: [{ name: "d", usable: false }, { name: "e" }],
    actionsToday: 0,
    mostPerDay: 3,
    decisions: [{ kind: "not-acting", reason: "no-spare", count: 2 }],
  },
  schedules: [{ job: "backup", everyMs: 1, running: false, last: { at: now, ok: false, message: "" } }],
};
