import { describe, expect, it } from "vitest";
import type { Reachable } from "../../src/adapters/host/host.ts";
import { connectedMembers } from "../../src/engine/observe/connections.ts";
import { placeFacts } from "../../src/engine/observe/host-facts.ts";
import { belongsToOtherCluster, isOccupied, isVacated } from "../../src/engine/observe/leftovers.ts";
import type { Observation } from "../../src/engine/observe/observation.ts";
import { releasePath } from "../../src/engine/observe/question.ts";
import { markerText } from "../../src/engine/observe/member-marker.ts";
import { sampleSpec } from "../fake/sample-spec.ts";
import { startIn } from "../../src/engine/observe/member-start.ts";

const [member] = sampleSpec().members;
if (member === undefined) throw new Error("the sample has members");
const { data, binaries } = member.paths;

it.each([
  ["empty and readable by all users", data, "empty", "0755", true],
  ["readable by all users, and a link without data", data, "absent", "0755", true],
  ["empty, and as quorate creates it", data, "empty", "0700", false],
  ["readable by all users, with data in it", data, "member", "0755", false],
  ["not a data folder", binaries, "empty", "0755", false],
])("isVacated checks a folder that is %s", (_, path, kind, mode, expected) => {
  const host = { data: { kind }, stats: { [path]: { mode } } } as unknown as Reachable;
  expect(isVacated(member, host, path)).toBe(expected);
});

const dataOf = (clusterId: string): object => ({ kind: "member", clusterId });
const markerOf = (clusterId: string): string => markerText({ member: "a", clusterId });

it.each([
  ["nothing", { kind: "absent" }, undefined, false],
  ["data of this cluster", dataOf("1"), undefined, false],
  ["data and a marker of this cluster", dataOf("1"), markerOf("1"), false],
  ["data of another cluster", dataOf("2"), undefined, true],
  ["a marker of another cluster", { kind: "absent" }, markerOf("2"), true],
  ["a damaged marker", { kind: "absent" }, "{", true],
])("belongsToOtherCluster checks a host with %s", (_, found, marker, expected) => {
  expect(belongsToOtherCluster({ data: found, marker } as unknown as Reachable, "1")).toBe(expected);
});

const [local = member] = sampleSpec({ kind: "process" }).members;
const { unit, state } = member.paths;
const hostWith = (part: object = {}): Reachable =>
  ({ data: { kind: "absent" }, service: { state: "stopped" }, texts: {}, ...part }) as unknown as Reachable;
const own = { texts: { [unit]: `EnvironmentFile=-${state}/bootstrap.env` } };
const theirs = { texts: { [unit]: `EnvironmentFile=-${state}-events/bootstrap.env` } };
const of = (clusterId: string): object => ({ data: dataOf(clusterId) });
const foreign = (...found: string[]): object => ({ data: { kind: "foreign", found } });

it.each<[boolean, string, object, boolean]>([
  [false, "no files", {}, true],
  [false, "its own marker", { marker: markerOf("1"), ...of("2") }, true],
  [true, "another cluster's marker", { marker: markerOf("2"), ...of("1") }, true],
  [false, "its own data, and a manually written unit", { ...of("1"), ...theirs }, true],
  [true, "another cluster's data, and its own unit", { ...of("2"), ...own }, true],
  [false, "another cluster's data, and its own unit, before the cluster was created", { ...of("2"), ...own }, false],
  [true, "another cluster's data and unit, before the cluster was created", { ...of("2"), ...theirs }, false],
  [true, "other files in the data folder", { ...foreign("member", "notes.txt"), ...own }, true],
  [false, "the first files of its own first start", { ...foreign("member"), ...own }, true],
  [true, "the first files of another etcd's first start", foreign("member"), true],
  [true, "a manually written unit that never started", theirs, true],
  [true, "a service without a unit file", { service: { state: "running" } }, true],
  [false, "its own unit, running", { ...own, service: { state: "running" } }, true],
])("isOccupied returns %s for a host with %s", (expected, _, part, formed) => {
  expect(isOccupied(member, hostWith(part), "1", formed)).toBe(expected);
  // The folders of a local member are below the operator's records, so no other cluster can use them.
  expect(isOccupied(local, hostWith(part), "1", formed)).toBe(false);
});

describe("the previous place of a member", () => {
  const place = { ...member, name: "old" };
  const stat = { kind: "dir", mode: "0700", owner: "etcd", group: "etcd" };
  const factsOfPlace = (part?: object): unknown => {
    const host =
      part && hostWith({ reach: "reachable", machineId: "m", stats: {}, releases: {}, binaryUsers: [], ...part });
    const observation = { hosts: host === undefined ? {} : { old: host } } as unknown as Observation;
    const [found] = placeFacts({ ...sampleSpec(), places: [place] }, observation, "1", place);
    if (found === undefined) return "nothing";
    const { reachable, directories, releases, marker } = found[1];
    return reachable === "no" ? "unknown" : { directories: Object.keys(directories), releases, marker };
  };
  const folders = { [data]: stat, [state]: stat, "/var/lib/else": stat };
  const release = { releases: { [releasePath(member, "3.5.30")]: "digest" } };

  it.each<[string, object | undefined, unknown]>([
    ["is unreachable", undefined, "unknown"],
    ["has no files", {}, "nothing"],
    ["has another cluster's data", { ...of("2"), stats: folders }, "nothing"],
    ["has its data", { ...of("1"), stats: folders }, { directories: [data, state], releases: {}, marker: "no" }],
    [
      "has an empty data folder",
      { data: { kind: "empty" }, stats: folders },
      { directories: [data, state], releases: {}, marker: "no" },
    ],
    [
      "has other files in its data folder",
      { ...foreign("notes.txt"), stats: folders },
      { directories: [state], releases: {}, marker: "no" },
    ],
    ["has binaries", release, { directories: [], releases: { "3.5.30": "sealed" }, marker: "no" }],
    [
      "has binaries that other programs use",
      { ...release, binaryUsers: [{ unit: "/etc/systemd/system/k3s.service" }] },
      "nothing",
    ],
    ["has a marker", { marker: markerOf("1") }, { directories: [], releases: {}, marker: "yes" }],
  ])("%s", (_, part, expected) => {
    expect(factsOfPlace(part)).toEqual(expected);
  });
});

it("reads the version of etcd in a unit", () => {
  const versionIn = (command: string) => startIn(`[Service]\nExecStart=${command}`).version;
  expect(versionIn('"/opt/etcd/etcd-v13.15.130/etcd" --name=a')).toBe("13.15.130");
  for (const text of ["/usr/bin/etcd", "/opt/etcd/etcd-v3.5.30/etcdctl", "/opt/etcd/etcd-v3.5/etcd"])
    expect(versionIn(text)).toBeUndefined();
});

it("a missing connection to a member whose address changes counts only against that member", () => {
  const links = (...to: string[]): object => ({ links: to.map((id) => ({ to: id, active: true })) });
  const serves = (memberId: string, ...to: string[]): object => ({
    ...{ state: "serving", status: { memberId, isLearner: false }, ...links(...to) },
  });
  const etcd = { a: serves("1", "2"), b: serves("2", "1", "3"), c: serves("3", "2") } as unknown as Observation["etcd"];
  const states = (...awaited: string[]): unknown => Object.fromEntries(connectedMembers(etcd, awaited));
  expect(states()).toEqual({ a: "no", b: "yes", c: "no" });
  expect(states("a")).toEqual({ a: "no", b: "yes", c: "yes" });
  expect(states("b")).toEqual({ a: "no", b: "yes", c: "no" });
});
