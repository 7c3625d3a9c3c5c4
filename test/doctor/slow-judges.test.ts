/** The cases of slowness that trials cannot make at will: what must not be blamed, and what happens only once. */
import { expect, test } from "vitest";
import { diagnose } from "../../src/engine/diagnosis/diagnose.ts";
import { slowJudges } from "../../src/engine/diagnosis/judges/slow/judges.ts";
import type { MetricsEvidence, StatusEvidence } from "../../src/engine/diagnosis/evidence/api-evidence.ts";
import type { MemberEvidence } from "../../src/engine/diagnosis/evidence/cluster-evidence.ts";
import { digestLines } from "../../src/engine/diagnosis/evidence/log/digest/digest-lines.ts";
import type { LogEvent } from "../../src/engine/diagnosis/evidence/log-evidence.ts";
import { logOf } from "./sample-evidence.ts";

const start = Date.parse("2026-03-01T12:00:00Z");

function named(...members: MemberEvidence[]): string[] {
  const evidence = { at: start + 60_000, access: { kind: "files", flags: "" }, sources: [], members } as const;
  const { findings, past } = diagnose(evidence, slowJudges);
  return [...findings, ...past].map(({ id, certainty, isPast }) => `${id}, ${certainty}${isPast ? ", past" : ""}`);
}

const line = (second: number, msg: string, fields: object): string =>
  JSON.stringify({
    level: "warn",
    ts: new Date(start + 1000 * second).toISOString(),
    caller: "a.go:1",
    msg,
    ...fields,
  });

const logging = (name: string, lines: string[]): MemberEvidence => ({
  name,
  log: digestLines(lines, { isLive: false }).log,
});

const stalls = (seconds: number[], took = "1.5s"): string[] =>
  seconds.map((at) => line(at, "slow fdatasync", { took }));

/** Twenty syncs between the readings, all in the bucket that ends at 256 ms. */
function slowSyncs(): MetricsEvidence {
  const name = "etcd_disk_wal_fsync_duration_seconds";
  const values = (count: number): Record<string, number> => ({
    [`${name}_bucket{le="0.064"}`]: 0,
    [`${name}_bucket{le="0.128"}`]: 0,
    [`${name}_bucket{le="0.256"}`]: count,
    [`${name}_bucket{le="+Inf"}`]: count,
    [`${name}_sum`]: 0.15 * count,
  });
  return { first: { at: start, values: values(0) }, second: { at: start + 3500, values: values(20) } };
}

const answering = (localMs: number[], linearizableMs: number[]): StatusEvidence => ({
  state: "serving",
  url: "http://127.0.0.1:2379",
  leaderId: "a",
  isLearner: false,
  raftTerm: 2,
  raftIndex: 9,
  revision: 5,
  databaseBytes: 20_480,
  timings: { localMs, linearizableMs },
});

test("a few slow syncs are no fault, and one long stall is a past one", () => {
  const quiet = Array.from({ length: 20 }, (_, at) => line(60 + at, "compact tree index", { level: "info" }));
  expect(named(logging("m1", [...stalls([0, 20, 40]), ...quiet]))).toEqual([]);
  expect(named(logging("m1", [...stalls([0], "8s"), ...quiet]))).toEqual(["slow-disk, possible, past"]);
});

test("a stall in the last line of a log is not past", () => {
  expect(named(logging("m1", stalls([0], "8s")))).toEqual(["slow-disk, possible"]);
});

test("stalls of two members are shared storage only when they coincide", () => {
  const first = logging("m1", stalls([0, 2, 4, 6]));
  expect(named(first, logging("m2", stalls([1, 3, 5, 7])))).toEqual(["shared-storage, likely"]);
  expect(named(first, logging("m2", stalls([41, 43, 45, 47])))).toEqual(["slow-disk, likely", "slow-disk, likely"]);
});

test("the syncs of a throttled member are not blamed on its disk", () => {
  const member = { name: "m1", id: "a", metrics: slowSyncs(), api: answering([99, 100, 101], [200, 200, 200]) };
  const limits = { controlGroup: "/sys/fs/cgroup/etcd", cpuCores: 0.1, throttled: 1 };
  const host = { state: "reached", process: { state: "running" }, limits } as const;
  expect(named({ ...member, host })).toEqual(["too-little-cpu, certain"]);
  expect(named(member)).toEqual(["slow-disk, likely"]);
});

test("on a busy host, a member that waits for its first quorum is not blamed on the CPU", () => {
  const api = { state: "silent", kind: "deadline", why: "no answer in time" } as const;
  const host = { state: "reached", process: { state: "running", cpuWaited: 0.6 } } as const;
  const member = { name: "m1", api, host };
  expect(named({ ...member, log: logOf({ kind: "start" }) })).toEqual([]);
  expect(named({ ...member, log: logOf({ kind: "start" }, { kind: "ready" }) })).toEqual(["too-little-cpu, likely"]);
});

test("a start of long ago shows no wait for a quorum, unless the member still logs one", () => {
  const api = { state: "silent", kind: "deadline", why: "no answer in time" } as const;
  const host = { state: "reached", process: { state: "running", cpuWaited: 0.6 } } as const;
  const started = { kind: "start", last: start - 86_400_000 };
  const namedWith = (...events: Partial<LogEvent>[]) =>
    named({ name: "m1", api, host, log: { ...logOf(started, ...events), to: start } });
  expect(namedWith()).toEqual(["too-little-cpu, likely"]);
  expect(namedWith({ kind: "publish-failed", last: started.last + 7_000 })).toEqual(["too-little-cpu, likely"]);
  expect(namedWith({ kind: "publish-failed", last: start - 5_000 })).toEqual([]);
});

test("a member that is only far from the operator is not slow", () => {
  const near = { name: "m1", id: "a", api: answering([1, 1, 2, 1], [2, 2, 3, 2]) };
  const far = { name: "m2", id: "b", api: answering([600, 200, 204, 201], [203, 205, 203, 204]) };
  expect(named(near, far)).toEqual([]);
});

test("a probe that was answered late is no clock drift", () => {
  const drift = (rtt: string): MemberEvidence =>
    logging("m1", [line(0, "prober found high clock drift", { "remote-peer-id": "b", "clock-drift": "3.8s", rtt })]);
  expect(named(drift("500ms"))).toEqual([]);
  expect(named(drift("2ms"))).toEqual(["clock-drift, possible"]);
});

test("a large read that only waits for Raft is not the cause", () => {
  const reads = (step: string): MemberEvidence =>
    logging(
      "m1",
      [0, 1, 2, 3, 4].flatMap((at) => [
        line(at, "apply request took too long", { took: "2s", response: "range_response_count:20000 size:900000" }),
        line(at, "trace[7] range", { duration: "2s", steps: [`trace[7] '${step}'  (duration: 1.9s)`] }),
      ]),
    );
  expect(named(reads("range keys from bolt db"))).toEqual(["large-reads, likely"]);
  expect(named(reads("agreement among raft nodes before linearized reading"))).toEqual([]);
});
