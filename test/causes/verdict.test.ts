/** The state of a cluster from the answers of its members. */
import { describe, expect, test } from "vitest";
import { EtcdError } from "../../src/adapters/etcd/cluster.ts";
import { QuorateError } from "../../src/base/errors/errors.ts";
import { endpointAfter } from "../../src/engine/observe/failed-request.ts";
import type { EndpointObservation, Observation } from "../../src/engine/observe/observation.ts";
import { judgeCluster } from "../../src/engine/diagnosis/verdict/judge-cluster.ts";
import { plain } from "../../src/render/style.ts";
import { verdictLines } from "../../src/render/verdict-text.ts";
import { sampleSpec } from "../fake/sample-spec.ts";
import { answering, hanging, hostWith, refusing } from "./evidence.ts";

const spec = sampleSpec();
const running = { a: hostWith("1"), b: hostWith("2"), c: hostWith("3") };
const stopped = hostWith("0", { state: "stopped" });

function verdictOn([a, b, c]: EndpointObservation[], hosts: Observation["hosts"] = running, read?: EtcdError) {
  const etcd = { a: a!, b: b!, c: c! };
  const readers = Object.entries(etcd).filter(([, one]) => one.state === "serving" && one.status.leaderId !== "0");
  const reads = Object.fromEntries(readers.map(([name]) => [name, read ?? { tookMilliseconds: 1 }]));
  return judgeCluster({ spec, reads, observation: { at: 0, hosts, etcd, trust: {} } });
}

const all = (leader: string, more = {}) => ["1", "2", "3"].map((id) => answering(id, leader, more));
const [leader, follower] = all("1") as [EndpointObservation, EndpointObservation];
const alarm = (kind: string) => all("1", { alarms: [{ memberId: "1", kind }] });
const denied: EndpointObservation = { state: "denied", why: "etcdserver: permission denied" };
const sshDenied = endpointAfter(new EtcdError("unreachable", "no", undefined, new QuorateError("E_SSH_DENIED", "no")));

test.each<[string, EndpointObservation[], string]>([
  ["all serve", all("1"), "healthy: 3 of 3 voters serve, 1 to spare"],
  ["one hangs", [leader, follower, hanging], "degraded: 2 of 3 voters serve, none to spare; no answer from c"],
  [
    "only the leader can be reached",
    [leader, hanging, hanging],
    "degraded: 1 of 3 voters serves, although a quorum still commits; no answer from b and c",
  ],
  ["one survives", [answering("1", "0"), refusing, refusing], "down: no quorum: 1 of 3 voters answers, 2 are needed"],
  ["none knows a leader", all("0"), "down: no quorum: 3 of 3 voters answer, and none knows a leader"],
  [
    "one is cut off with quorate",
    [answering("1", "0"), hanging, hanging],
    "unknown: 1 of 3 voters answers, and none of these knows a leader",
  ],
  ["all hang", [hanging, hanging, hanging], "unknown: no member answers"],
  ["etcd refuses the login", [denied, denied, denied], "unknown: quorate cannot ask any member"],
  ["SSH refuses the login", [sshDenied, sshDenied, sshDenied], "unknown: quorate cannot ask any member"],
  ["SSH refuses one login", [leader, follower, sshDenied], "unknown: 2 of 3 voters serve; quorate cannot ask c"],
  ["all refuse connections, as behind a fence", [refusing, refusing, refusing], "unknown: no member answers"],
  ["the database is full", alarm("NOSPACE"), "degraded: the cluster rejects writes under the alarm NOSPACE"],
  ["two lead", [leader, follower, answering("3", "3")], "degraded: a and c lead separate clusters"],
])("when %s", (_, endpoints, expected) => {
  const { state, summary } = verdictOn(endpoints);
  expect(`${state}: ${summary}`).toBe(expected);
});

test("members that do not respond are down only where something shows that they do not run", () => {
  expect(verdictOn([hanging, hanging, hanging], {})).toMatchObject({ state: "unknown", unreachable: true });
  expect(verdictOn([refusing, refusing, hanging], {})).toMatchObject({ state: "unknown", unreachable: true });
  expect(verdictOn([refusing, refusing, refusing], {}).state).toBe("down");
  expect(verdictOn([denied, denied, denied]).unreachable).toBeUndefined();
});

test("two stopped members are a lost quorum, although the third cannot be asked", () => {
  expect(verdictOn([denied, refusing, refusing], { ...running, b: stopped, c: stopped })).toMatchObject({
    state: "down",
    summary: "no quorum: 0 of 3 voters answer, 2 are needed",
  });
});

test("a member that listens under another supervisor is not stopped", () => {
  const pod = hostWith("0", { state: "stopped" }, { listeners: [{ port: 2379, pid: 7, command: "etcd" }] });
  expect(verdictOn([hanging, hanging, hanging], { a: pod, b: pod, c: pod })).toMatchObject({
    summary: "no member answers",
    causes: [],
  });
});

test("a user whom etcd does not know is a refused login, and no silence", () => {
  const unknownUser = endpointAfter(new EtcdError("status", "etcdserver: user name not found", 9));
  expect(verdictOn([unknownUser, unknownUser, unknownUser])).toMatchObject({
    state: "unknown",
    causes: [{ id: "login-refused" }],
  });
});

test("under NOSPACE no member is healthy, and the quorum is whole", () => {
  const { members, quorum, next } = verdictOn(alarm("NOSPACE"));
  expect(members.map(({ state }) => state)).toEqual(["read-only", "read-only", "read-only"]);
  expect([quorum?.live, next]).toEqual([3, "run `quorate recover-space`"]);
});

test("reads that fail under CORRUPT are no lost quorum", () => {
  expect(verdictOn(alarm("CORRUPT"), running, new EtcdError("status", "corrupt cluster", 15))).toMatchObject({
    state: "down",
    summary: "the cluster rejects writes under the alarm CORRUPT",
    next: expect.stringContaining("quorate hash-check"),
  });
});

test("a refused SSH login has the advice of its error", () => {
  expect(verdictOn([sshDenied, sshDenied, sshDenied]).causes).toMatchObject([
    { id: "ssh-login", members: ["a", "b", "c"], next: expect.stringContaining("ssh-copy-id") },
  ]);
});

test.each([
  ["tunnel", [{ id: "ssh-login", members: ["a", "b", "c"] }]],
  [
    "direct",
    [
      { id: "ssh-login", members: ["a", "b"] },
      { id: "host-unreachable", members: ["c"] },
    ],
  ],
] as const)("a timeout is that refused login only if the ports are reached by it: %s", (ports, causes) => {
  const host = {
    kind: "ssh",
    host: "h",
    user: undefined,
    port: undefined,
    identity: undefined,
    jump: undefined,
  } as const;
  const members = spec.members.map((member) => ({ ...member, host: { ...host, become: "none" as const, ports } }));
  const refused = { reach: "unreachable", error: new QuorateError("E_SSH_DENIED", "no") } as const;
  const etcd = { a: sshDenied, b: sshDenied, c: hanging };
  const observation = { at: 0, hosts: { a: refused, b: refused, c: refused }, etcd, trust: {} };
  expect(judgeCluster({ spec: { ...spec, members }, reads: {}, observation }).causes).toMatchObject(causes);
});

test("a damaged member is rebuilt only while there is a quorum to rebuild it from", () => {
  const hosts = { ...running, c: hostWith("3", { state: "failed", logTail: ["walpb: crc mismatch"] }) };
  expect(verdictOn([leader, follower, refusing], hosts).next).toContain("`quorate rebuild c`");
  expect(verdictOn([answering("1", "0"), refusing, refusing], hosts).next).toBe("run `quorate recover`");
});

test("a member without its data is not merely to be started", () => {
  const empty = hostWith("0", { state: "stopped" }, { data: { kind: "absent" } });
  const { causes } = verdictOn([answering("1", "0"), refusing, refusing], { ...running, b: stopped, c: empty });
  expect(causes.map(({ id, members }) => `${id} ${members.join()}`)).toEqual(["data-missing c", "not-running b"]);
});

test("a stopped member without its write-ahead log is not merely to be started", () => {
  const damaged = hostWith("0", { state: "stopped" }, { data: { kind: "foreign", found: ["member"] } });
  expect(verdictOn([leader, follower, refusing], { ...running, c: damaged }).next).toBe("run `quorate recover`");
});

test("without evidence, the text says that the cause is not known", () => {
  expect(verdictLines("prod", verdictOn([leader, follower, hanging]), { style: plain, width: 80 })).toEqual([
    "! prod is degraded: 2 of 3 voters serve, none to spare; no answer from c",
    "  cause    not known",
    "  next     run `quorate doctor`, or read the log with `quorate logs c`",
  ]);
});

describe("members that were stopped on purpose", () => {
  const restore = {
    token: "t",
    number: 1,
    clusterId: "c2",
    replaces: "c1",
    asked: "",
    source: "backup 1",
    revision: "5",
    bumpedTo: "9",
    keys: 1,
    version: "3.5.30",
    at: 1,
  };
  const recovery = {
    clusterId: "c1",
    serial: 1,
    survivor: "a",
    copy: "before",
    removes: ["2", "3"],
    removedBefore: [],
    revision: "5",
    hash: "",
    bumpTo: "0",
  };

  function verdictWith(file: string, record: object) {
    const texts = { [`${spec.members[0]!.paths.state}/${file}`]: JSON.stringify(record) };
    const a = hostWith("1", { state: "stopped" }, { texts });
    return verdictOn([refusing, refusing, refusing], { a, b: stopped, c: stopped });
  }

  test.each([
    ["restore", restore],
    ["recovery", recovery],
  ])("may serve again before the %s has finished, and the cluster is not healthy then", (kind, record) => {
    const texts = { [`${spec.members[0]!.paths.state}/${kind}.json`]: JSON.stringify({ ...record, phase: "begun" }) };
    const { state, summary, causes } = verdictOn(all("1"), { ...running, a: hostWith("1", {}, { texts }) });
    expect([state, summary]).toEqual(["degraded", `a ${kind} is unfinished; 3 of 3 voters serve, 1 to spare`]);
    expect(causes[0]?.id).toBe(`unfinished-${kind}`);
  });

  test.each([
    ["restore", restore, "quorate restore"],
    ["recovery", recovery, "quorate recover"],
  ])("are explained by an unfinished %s, and not by one that is done", (kind, record, command) => {
    const begun = verdictWith(`${kind}.json`, { ...record, phase: "begun" });
    expect(begun.causes[0]).toMatchObject({ id: `unfinished-${kind}`, members: ["a", "b", "c"] });
    expect(begun.next).toContain(`\`${command}\``);
    expect(verdictWith(`${kind}.json`, { ...record, phase: "done" }).causes).toMatchObject([{ id: "not-running" }]);
  });
});
