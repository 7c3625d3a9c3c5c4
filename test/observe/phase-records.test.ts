/** What is read from the hosts' records of a restore or a recovery, which may be damaged, old or forged. */
import { describe, expect, it } from "vitest";
import { memberNamed } from "../../src/cluster-file/spec.ts";
import type { Reachable } from "../../src/adapters/host/host.ts";
import { mountPointsOn } from "../../src/engine/observe/host-facts.ts";
import type { Observation } from "../../src/engine/observe/observation.ts";
import { withRecovery } from "../../src/engine/observe/recovery-facts.ts";
import { isOldMember, latestRecovery, progressOf, readRecovery } from "../../src/engine/observe/recovery-record.ts";
import type { RecoveryRecord } from "../../src/engine/observe/recovery-record.ts";
import { afterRestore, restoreFacts } from "../../src/engine/observe/restore-facts.ts";
import { latestRestore, restoreOn } from "../../src/engine/observe/restore-record.ts";
import { configIn } from "../../src/engine/observe/unit-command.ts";
import { sampleRestore } from "../fake/fake-restore.ts";
import { sampleSpec } from "../fake/sample-spec.ts";
import { otherwise } from "../plan/world-of.ts";

const spec = sampleSpec();
const a = memberNamed(spec, "a");
const host = (file: string, record: unknown, data: object = { kind: "empty" }) => ({
  ...{ reach: "reachable", data },
  texts: { [`${a.paths.state}/${file}`]: typeof record === "string" ? record : JSON.stringify(record) },
});
const observed = (hosts: object, etcd: object = {}): Observation =>
  ({ hosts: { c: { reach: "unreachable" }, ...hosts }, etcd }) as unknown as Observation;

describe("a recovery", () => {
  const record: RecoveryRecord = {
    ...{ clusterId: "f", serial: 2, phase: "alone", survivor: "a", copy: "aside-1.x" },
    ...{ removes: ["b1"], removedBefore: ["d1"], revision: "70", hash: "", bumpTo: "0" },
  };
  const noted = (change: Partial<RecoveryRecord>, memberId = "a1") =>
    host("recovery.json", { ...record, ...change }, { kind: "member", memberId });

  it("is read only from a valid record of this cluster", () => {
    expect(readRecovery(JSON.stringify(record), "f")).toEqual(record);
    const wrong = [
      ...[{ clusterId: "e" }, { serial: 1.5 }, { phase: "x" }, { copy: "../x" }, { copy: "x/" }, { survivor: 1 }],
      ...[
        { revision: "-1" },
        { bumpTo: "1x" },
        { removes: "b1" },
        { removes: ["b1", "xb"] },
        { removedBefore: ["bx"] },
      ],
    ];
    for (const text of [undefined, "{", ...wrong.map((change) => JSON.stringify({ ...record, ...change }))])
      expect(readRecovery(text, "f"), text).toBeUndefined();
  });

  it("is as far as its most advanced record, on any host or this machine", () => {
    const [early, late] = [noted({ serial: 1, phase: "done" }), noted({})];
    const other = host("other.json", { ...record, serial: 9 });
    expect(latestRecovery(observed({ a: early, b: noted({ phase: "begun" }), d: late, e: other }), "f")).toEqual(
      record,
    );
    const formed = { clusterId: "f", at: "", recovery: JSON.stringify(record) };
    expect(latestRecovery(observed({ a: early }), "f", formed)).toEqual(record);
    expect(latestRecovery(observed({ a: early, b: late }), "e")).toBeUndefined();
  });

  it("makes a member old once it is removed, by the ID that it serves with or else that on its disk", () => {
    const isOld = (onDisk: string, phase: RecoveryRecord["phase"], etcd = {}) =>
      isOldMember(observed({ b: noted({}, onDisk) }, etcd), "b", { ...record, phase });
    expect([isOld("b1", "begun"), isOld("d1", "begun"), isOld("b1", "alone")]).toEqual([false, true, true]);
    expect(isOld("b2", "done", { b: { state: "serving", status: { memberId: "b1" } } })).toBe(true);
    expect(isOldMember(observed({}), "c", record)).toBe(false);
    expect(isOldMember(observed({ b: noted({}, "b1") }), "b", undefined)).toBe(false);
  });

  it("makes the data of an old member foreign, and leaves unknown data unknown", () => {
    const { facts } = otherwise({ facts: { formed: "f" }, of: { c: { data: "unknown" } } });
    const etcd = { c: { state: "serving", status: { memberId: "d1" } } };
    const { members } = withRecovery(spec, observed({ a: noted({}), b: noted({}, "b1") }, etcd), undefined, facts);
    expect(Object.values(members).map(({ old, data, recoveryNoted }) => [old, data, recoveryNoted])).toEqual([
      [undefined, "ours", progressOf(record)],
      [true, "foreign", progressOf(record)],
      [true, "unknown", undefined],
    ]);
    expect(withRecovery(spec, observed({}), undefined, facts)).toBe(facts);
  });
});

describe("a restore", () => {
  const record = { ...sampleRestore(spec), number: 2, clusterId: "e2", replaces: "e1" };
  const at = (phase: string, clusterId = "e2", change = {}) =>
    host("restore.json", { ...record, phase, ...change }, { kind: "member", clusterId });

  it("is read only from a valid record", () => {
    expect(restoreOn(observed({ a: at("begun") }), a)).toEqual({ ...record, phase: "begun" });
    for (const wrong of [at("x"), at("begun", "e2", { token: "../x" }), host("restore.json", "{"), host("x", "")])
      expect(restoreOn(observed({ a: wrong }), a)).toBeUndefined();
  });

  it("is the one with the highest number, with its own phases", () => {
    const earlier = at("done", "e1", { number: 1, token: "earlier" });
    expect(latestRestore(spec, observed({ a: earlier, b: at("begun") }))).toEqual({ record, phases: ["begun"] });
  });

  it("is in a member's facts until it is done", () => {
    const factsOn = (one: object) => restoreFacts(observed({ a: one }), a);
    expect(factsOn(host("restore.staged", "t"))).toStrictEqual({ staged: "t" });
    expect(factsOn(at("begun"))).toStrictEqual({ restore: { token: record.token, phase: "begun" } });
    expect(factsOn(at("done"))).toStrictEqual({});
  });

  it.each([
    ["there is none", {}, "e1", "e1"],
    ["no data is replaced yet", { a: at("begun") }, "e1", "e1"],
    ["one host has the new data", { a: at("begun"), b: at("replaced") }, "e0", "e2"],
    ["one host has not finished", { a: at("done"), b: at("checked") }, "e0", "e2"],
    ["another operator has finished it", { a: at("done") }, "e1", "e2"],
    ["it has replaced another cluster", { a: at("done") }, "e0", "e0"],
    ["the old data was put back", { a: at("done", "e1") }, "e1", "e1"],
  ])("decides the cluster's ID when %s", (_, hosts, recorded, expected) => {
    expect(afterRestore(spec, observed(hosts), recorded)).toBe(expected);
  });
});

it("a data folder is a mount point when it exists and is the root of a disk other than /", () => {
  const { data } = a.paths;
  const on = (real: string, mount: string, stats: object = { [data]: {} }) =>
    mountPointsOn(a, { stats, disks: { [data]: { real, mount } } } as unknown as Reachable);
  expect(on("/disk", "/disk")).toEqual({ mountPoints: [data] });
  expect([on("/disk", "/disk", {}), on("/disk/etcd", "/disk"), on("/", "/")]).toEqual([{}, {}, {}]);
});

it("the configuration is read from a unit and from a run script", () => {
  expect(["QUORATE_CONFIG=a1.b", "QUORATE_CONFIG='a1.b'", ""].map(configIn)).toEqual(["a1.b", "a1.b", undefined]);
});
