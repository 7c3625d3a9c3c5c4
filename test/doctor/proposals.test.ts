import { describe, expect, it } from "vitest";
import { parseSpec } from "../../src/cluster-file/load.ts";
import { unifiedDiff } from "../../src/render/diff.ts";
import type { Measurement, Proposal } from "../../src/jobs/doctor/measure/measurement.ts";
import { percentilesOf } from "../../src/jobs/doctor/measure/measure-host.ts";
import { proposeQuota, proposeTimeouts, type Room } from "../../src/jobs/doctor/measure/propose.ts";
import { withSetting } from "../../src/jobs/doctor/measure/with-setting.ts";

const values = (proposals: readonly Proposal[]): string[] =>
  proposals.map(({ setting, value }) => `${setting} ${value}`);

it("takes percentiles by rank", () => {
  const samples = Array.from({ length: 200 }, (_, index) => 200 - index);
  expect(percentilesOf(samples)).toEqual({ samples: 200, p50Ms: 100, p90Ms: 180, p99Ms: 198, maxMs: 200 });
  expect(percentilesOf([])).toBeUndefined();
});

it.each([
  [5, 1, {}, []],
  [30, 130, {}, ["heartbeat-interval 200ms", "election-timeout 2000ms"]],
  [30, 130, { "heartbeat-interval": "250", "election-timeout": "1250" }, ["election-timeout 2000ms"]],
  [30, 130, { "heartbeat-interval": "250", "election-timeout": "5000" }, []],
  [9_000, 1, {}, ["heartbeat-interval 5000ms", "election-timeout 50000ms"]],
])("proposes timeouts for syncs of %d ms and round trips of %d ms, with %j", (p99Ms, p50Ms, settings, expected) => {
  const times = { disks: [{ p99Ms: 1 }, { p99Ms }], roundTrips: [{ p50Ms }] } as unknown as Measurement;
  expect(values(proposeTimeouts(settings, times))).toEqual(expected);
});

const gibibyte = 2 ** 30;
const room = (free: number, memory: number, hasData = false): Room => ({
  name: "a",
  freeBytes: free * gibibyte,
  memoryBytes: memory * gibibyte,
  hasData,
});

it.each([
  ["the largest on large hosts", undefined, room(500, 64), ["quota-backend-bytes 8GiB"]],
  ["half of the memory", undefined, room(500, 9), ["quota-backend-bytes 4GiB"]],
  ["less than the default on a small disk", undefined, room(4, 64), ["quota-backend-bytes 1GiB"]],
  ["nothing lower where there is data", undefined, room(4, 64, true), []],
  ["nothing above the operator's choice", 1, room(500, 64), []],
  ["less than a choice that does not fit", 8, room(10, 64), ["quota-backend-bytes 2GiB"]],
])("proposes as the quota %s", (_, written, tightest, expected) => {
  const settings: Record<string, string> = written ? { "quota-backend-bytes": String(written * gibibyte) } : {};
  expect(values(proposeQuota(settings, [room(900, 128), tightest]))).toEqual(expected);
});

describe("a setting in the text of a cluster file", () => {
  const head = "# ours\nname: a\nmembers: {a: 10.0.0.1,   b: 10.0.0.2, c: 10.0.0.3}\n";
  const entry = "election-timeout: 2000ms";
  it.each([
    ["", ["+etcd:", "+  settings:", `+    ${entry}`]],
    ["ssh:\n  user: root", ["+etcd:", "+  settings:", `+    ${entry}`]],
    ["etcd:\n  #version: 3.5.30\ntls: on\n", ["+  settings:", `+    ${entry}`]],
    ["etcd:\n    version: 3.6.16 # new\n\n# TLS\ntls: on\n", ["+    settings:", `+      ${entry}`]],
    ["etcd:\n  settings:\n    log-level: warn\ntls: on\n", [`+    ${entry}`]],
    ["etcd:\n  settings:\n", [`+    ${entry}`]],
    [
      "etcd:\n  settings:\n    election-timeout: '1s' # ours\n",
      ["-    election-timeout: '1s' # ours", `+    ${entry} # ours`],
    ],
    [
      "etcd: { version: 3.6.16 }\n",
      ["-etcd: { version: 3.6.16 }", `+etcd: { version: 3.6.16, settings: { ${entry} } }`],
    ],
    ["etcd: {}\n", ["-etcd: {}", `+etcd: { settings: { ${entry} } }`]],
  ])("changes nothing else of %j", (rest, changes) => {
    const after = withSetting(head + rest, "election-timeout", "2000ms") ?? "";
    expect(unifiedDiff(head + rest, after).filter((line) => /^[-+]/.test(line))).toEqual(changes);
    const { settings } = parseSpec(after, { file: "cluster.yaml" }).etcd;
    expect(settings["election-timeout"]).toBe("2000");
  });

  it("is not placed behind an alias", () => {
    expect(withSetting("x: &e {}\netcd: *e\n", "election-timeout", "2s")).toBeUndefined();
  });
});
