/** The values of the charts are differences of readings. */
import { expect, test } from "vitest";
import type { MetricsReading } from "../../src/engine/diagnosis/evidence/api-evidence.ts";
import { addPoint, historyOf, type Points } from "../../src/serve/monitor/history.ts";
import { speedOf, withReading } from "../../src/jobs/watch/metrics.ts";

const fsync = "etcd_disk_wal_fsync_duration_seconds_bucket";

/** Counts since the start of the process. */
const reading = (seconds: number, fast: number, slow: number, startedAt = 1): MetricsReading => ({
  at: seconds * 1000,
  values: {
    process_start_time_seconds: startedAt,
    [`${fsync}{le="0.002"}`]: fast,
    [`${fsync}{le="0.512"}`]: fast + slow,
    [`${fsync}{le="+Inf"}`]: fast + slow,
    'grpc_server_started_total{grpc_method="Put"}': fast + slow,
  },
});

const after = (...readings: MetricsReading[]) => speedOf(readings.reduce(withReading, []));

test("a stall shows although most calls since the start were fast, and no longer once it is over", () => {
  const stalled = [reading(0, 90_000, 0), reading(10, 90_000, 20)];
  expect(after(...stalled)).toEqual({ fsyncMs: 512, requestRate: 2 });
  expect(after(...stalled, reading(20, 90_050, 20))).toEqual({ fsyncMs: 2, requestRate: 5 });
});

test("a time without calls has no latency", () =>
  expect(after(reading(0, 7, 0), reading(10, 7, 0))).toEqual({ requestRate: 0 }));

test("readings of two processes give nothing", () => expect(after(reading(0, 7, 0), reading(10, 9, 0, 5))).toEqual({}));

test("points that a release has stored keep their values, and lack the newer ones", () => {
  const points: Points = { names: ["a", "b"], older: [], recent: [[1000, 0, 1, 2, 3, 4, 5, 6]] };
  const members = ["b", "c"].map((name) => ({ name, url: "", role: "leader" as const, desired: true, fsyncMs: 8 }));
  addPoint(points, { at: 2000, leaderChanges: 0, members }, 45_000);
  expect(historyOf(points).members["b"]).toMatchObject({ latencyMs: [4, null], lag: [6, null], fsyncMs: [null, 8] });
});
