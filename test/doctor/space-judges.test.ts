/** What no trial can show: hours without a compaction, and more keys than doctor reads. */
import { describe, expect, test } from "vitest";
import { diagnose } from "../../src/engine/diagnosis/diagnose.ts";
import { spaceJudges } from "../../src/engine/diagnosis/judges/space/judges.ts";
import type { StatusEvidence, UsageEvidence } from "../../src/engine/diagnosis/evidence/api-evidence.ts";
import type { ClusterEvidence } from "../../src/engine/diagnosis/evidence/cluster-evidence.ts";

const at = Date.parse("2026-03-01T12:00:00Z");
const hoursAgo = (hours: number): number => at / 1000 - hours * 3600;
const gibibyte = 2 ** 30;

const api: StatusEvidence = {
  state: "serving",
  url: "http://127.0.0.1:2379",
  isLearner: false,
  raftTerm: 2,
  raftIndex: 9,
  revision: 900_000,
  databaseBytes: 2 * gibibyte,
  inUseBytes: 2 * gibibyte,
  quotaBytes: 2 * gibibyte,
  alarms: [{ memberId: "a1", kind: "NOSPACE" }],
};

function named(values: Record<string, number>, isWhole: boolean): string[] {
  const total = { keys: 1000, bytes: 1_000_000, writes: 1000 };
  const usage: UsageEvidence = { total, isWhole, prefixes: [], largest: [], mostRewritten: [] };
  const members = [{ name: "a", id: "a1", api, metrics: { first: { at, values } } }];
  const { findings } = diagnose(
    { at, access: { kind: "connection", flags: "" }, sources: [], members, usage },
    spaceJudges,
  );
  return findings.map(({ id, certainty }) => `${id} ${certainty}`);
}

test.each([
  ["a day ago", { etcd_debugging_mvcc_db_compaction_last: hoursAgo(24) }, ["no-compaction certain"]],
  ["half an hour ago", { etcd_debugging_mvcc_db_compaction_last: hoursAgo(0.5) }, ["rewritten-keys likely"]],
  [
    "before a restart an hour ago",
    {
      process_start_time_seconds: hoursAgo(1),
      etcd_debugging_mvcc_db_compaction_last: 0,
      etcd_debugging_mvcc_db_compaction_total_duration_milliseconds_count: 0,
    },
    ["no-compaction possible", "rewritten-keys possible"],
  ],
])("history that was last compacted %s", (_, values, causes) => {
  expect(named({ etcd_debugging_mvcc_compact_revision: 500, ...values }, true)).toEqual(causes);
});

test.each([
  [20_000, ["no-compaction likely"]],
  [800_000, ["no-compaction possible", "live-data possible"]],
])("a reading that stopped early does not show that live data is small, with %d keys", (keys, causes) => {
  expect(named({ etcd_debugging_mvcc_compact_revision: -1, etcd_debugging_mvcc_keys_total: keys }, false)).toEqual(
    causes,
  );
});

describe("a database that its keys fill", () => {
  function findingOf(access: ClusterEvidence["access"], status: Partial<StatusEvidence>) {
    const total = { keys: 1000, bytes: 2 * gibibyte, writes: 1000 };
    const usage: UsageEvidence = { total, isWhole: true, prefixes: [], largest: [], mostRewritten: [] };
    const members = [{ name: "a", id: "a1", api: { ...api, ...status } }];
    return diagnose({ at, access, sources: [], members, usage }, spaceJudges).findings[0];
  }

  test("gets a higher quota by `up`, before the alarm is disarmed", () => {
    expect(findingOf({ kind: "cluster-file", flags: "" }, {})?.next).toContain(
      "otherwise raise quota-backend-bytes in the cluster file, and run `quorate up`; then run `quorate recover-space`",
    );
  });

  test("is not called near its quota once it is beyond it", () => {
    const beyond = { databaseBytes: 2.5 * gibibyte, alarms: [] };
    expect(findingOf({ kind: "connection", flags: "" }, beyond)?.symptom).toBe(
      "the database has reached its quota (2.5 GiB of 2 GiB), so the next write will be refused",
    );
  });
});
