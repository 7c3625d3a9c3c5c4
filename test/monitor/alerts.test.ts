import { expect, test } from "vitest";
import { nextAlerts, notificationOf } from "../../src/serve/monitor/notify/alerts.ts";
import { withCause } from "../../src/serve/monitor/notify/causes.ts";
import type { AlertCause } from "../../src/serve/monitor/state.ts";
import { mailText } from "../../src/serve/monitor/notify/mail.ts";
import type { Alert, ClusterState, MemberState } from "../../src/serve/monitor/state.ts";

type Part = Partial<ClusterState>;
const fresh = { at: 0, everyMs: 5_000, stale: false };
const member = (part: Partial<MemberState>): Part => ({
  members: [{ name: "a", url: "", role: "leader", desired: true, healthy: true, ...part }],
});
const rehearsed = (wouldWork: boolean, canRun = true): Part => ({
  rehearsals: { canRun, last: [{ repair: "restore", at: 0, wouldWork, problems: [], untried: [] }] },
});
const quiet: ClusterState = {
  ...{ id: "c", name: "c", file: "", health: "healthy", leaderChanges: 0, duty: { role: "active" } },
  ...{ fileProblems: [], members: [], runs: [], drills: [], schedules: [], alerts: [], settings: [] },
  observed: { api: fresh, hosts: fresh, hashes: fresh, backups: fresh },
};

/** The alerts after these states, which are 20 s apart. */
function after(...parts: readonly Part[]): Alert[] {
  const turning = new Map<string, number>();
  return parts.reduce<Alert[]>(
    (alerts, part, n) => nextAlerts({ ...quiet, ...part, alerts }, turning, n * 20_000, 30_000),
    [],
  );
}

const [up, down, unknown] = [member({}), member({ healthy: false }), member({ healthy: undefined })];

test.each<[string, Part[], number]>([
  ["short problems raise no alert", [down, down, up, down, down], 0],
  ["a short recovery ends no alert", [down, down, down, up, up], 1],
  ["a lasting recovery ends it", [down, down, down, up, up, up], 0],
  ["unknown is no recovery", [down, down, down, unknown, unknown, unknown], 1],
  [
    "a member that is not seen is not down",
    Array(3).fill(member({ healthy: undefined, unseen: "unconfirmed", role: "unknown", why: "not seen" })),
    0,
  ],
  [
    "it recovers when its peers have it back",
    [down, down, down, ...Array(3).fill(member({ healthy: undefined, unseen: "connected" }))],
    0,
  ],
  ["the alert of a removed member ends", [down, down, down, {}, {}, {}], 0],
])("%s", (_, parts, count) => {
  expect(after(...parts)).toHaveLength(count);
});

test("a refused certificate takes the place of the alerts for members that are down", () => {
  const cause = { id: "client-certificate", members: ["a"], what: "it was revoked", evidence: [], next: "" };
  const verdict = { state: "unknown", summary: "", causes: [cause], next: undefined } as const;
  const refused: Part = { ...unknown, health: "unknown", verdict };
  const outage: Part = { ...down, health: "down" };
  for (const before of [outage, down])
    expect(after(before, before, before, refused, refused, refused)).toMatchObject([
      { kind: "own-certificate-refused", severity: "critical", message: expect.stringContaining("it was revoked") },
    ]);
});

test.each<[string, Part]>([
  ["member-behind", member({ lag: 6_000 })],
  ["learner-stuck", member({ learnerSince: -4_000_000 })],
  ["database-full", member({ dbBytes: 81, quotaBytes: 100 })],
  [
    "disk-full",
    member({
      host: { reachable: true, disks: [{ holds: "wal", mount: "/", freeBytes: 0, wantedBytes: 9, state: "full" }] },
    }),
  ],
  ["bad-version", member({ versionVerdict: "refused" })],
  ["alarm", { alarms: [{ member: "a", kind: "NOSPACE" }] }],
  ["data-differs", { hashes: { verdict: "differ", odd: ["a"] } }],
  ["not-observed", { observed: { ...quiet.observed, hosts: { ...fresh, stale: true } } }],
  ["backup-overdue", { backups: { overdue: true, list: [], vaults: [] } }],
  ["backup-damaged", { backups: { overdue: false, list: [], vaults: [{ name: "v", error: "altered" }] } }],
  ["archive-stopped", { archive: { running: false, error: "no space" } }],
  ["drill-violated", { drills: [{ name: "", at: 0, verdict: "violated" }] }],
  ["rehearsal-failed", rehearsed(false)],
])("raises %s, and nothing else", (kind, part) => {
  expect(after(part, part, part)).toMatchObject([{ kind }]);
});

test.each<[string, Part, number]>([
  ["ends with one that would work", rehearsed(true), 0],
  ["ends where none can run any more", rehearsed(false, false), 0],
  ["stays while the record cannot be read", { rehearsals: { canRun: true, error: "denied" } }, 1],
])("the alert about a failed rehearsal %s", (_, then, count) => {
  const failed = rehearsed(false);
  expect(after(failed, failed, failed, then, then, then)).toHaveLength(count);
});

test("text of a host adds no header to a mail", () => {
  const hostile = member({ healthy: false, why: "x\r\nBcc: eve@example.org\n\u001b[2J" });
  const mail = mailText(notificationOf("c", after(hostile, hostile, hostile)[0]!, "firing"), ["ops"], undefined);
  expect(mail).not.toMatch(/^Bcc/m);
  expect(mail).not.toContain("\u001b");
});

test.each([
  ["quota-reached likely, no-compaction likely, free-pages certain, alarm-armed certain", "no-compaction"],
  ["live-data certain, no-compaction certain, alarm-armed certain", "live-data"],
  ["rewritten-keys possible, live-data certain, free-pages certain", "live-data"],
  ["free-pages certain, alarm-armed certain", "free-pages"],
  ["port-taken likely, damaged-log certain, port-taken possible", "damaged-log"],
])("after the causes %s, that of the incident is %s", (story, expected) => {
  const causes = story.split(", ").map((text): AlertCause => {
    const [id = "", certainty] = text.split(" ");
    return { id, certainty: certainty as AlertCause["certainty"], what: id, evidence: [], next: "", test: undefined };
  });
  const raised = { kind: "alarm", subject: "NOSPACE", severity: "critical", message: "", next: "", since: 0 } as const;
  const alert = causes.reduce(withCause, raised);
  expect([alert.incidentCause?.id, alert.cause]).toEqual([expected, causes.at(-1)]);
});
