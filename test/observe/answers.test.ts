/**
 * How answers of members, hosts and records change the observation: all cases on one page, in __golden__.
 * @module-tag slow
 */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, describe, expect, it } from "vitest";
import type { Spec } from "../../src/cluster-file/spec.ts";
import { EtcdError } from "../../src/adapters/etcd/cluster.ts";
import { brokenLinks, withoutConnection } from "../../src/engine/observe/connections.ts";
import { compareHashes, judgeHashes, type MemberHash } from "../../src/engine/observe/hashes.ts";
import { proveHealth } from "../../src/engine/observe/health.ts";
import { observe } from "../../src/engine/observe/observe.ts";
import { trustPaths } from "../../src/engine/observe/question.ts";
import { differences } from "../support/differences.ts";
import { recordingWorld, refused, spec, type Answers } from "../support/recording-world.ts";
import { testAuthority } from "../support/test-certificates.ts";

const [a, b, c] = spec.members;
if (a === undefined || b === undefined || c === undefined) throw new Error("the sample has three members");
const folder = mkdtempSync(join(tmpdir(), "quorate-answers-"));
afterAll(() => rmSync(folder, { recursive: true }));
const { cert } = testAuthority(folder).issue("app");

const names = ["a", "b", "c"];
/** The name of the member at a client URL. */
const at = (url: string): string => spec.members.find(({ client }) => client.url === url)?.name ?? "";
const away = new EtcdError("unreachable", "away");
const moved = b.client.url.replace("2379", "3379");

const status = (name: string): object => ({
  ...{ clusterId: "c1", memberId: name, leaderId: "a", version: "3.5.30", isLearner: false, errors: [], revision: 7n },
  ...{ raftIndex: 9_000n, raftAppliedIndex: 9_000n },
});
const entry = (name: string, more: object = {}): object => {
  const member = spec.members.find((one) => one.name === name);
  return {
    ...{ id: name, name, peerUrls: [member?.peer.url], clientUrls: [member?.client.url], isLearner: false },
    ...more,
  };
};
const links = (from: string): object[] =>
  names.filter((to) => to !== from).map((to) => ({ from, to, active: true, disconnects: 0 }));

/** The usual answers, except for one member. */
const except =
  (name: string, usual: (url: string) => unknown, otherwise: unknown) =>
  (url: string): unknown =>
    at(url) === name ? otherwise : usual(url);
const usualStatus = (url: string): object => status(at(url));
const usualLinks = (_at: string, url: string): object[] => links(at(url));
const list = (...members: object[]): Answers => ({ "member.memberList": { clusterId: "c1", members } });

const host = { reach: "reachable", texts: {}, digests: {}, data: { kind: "absent" } };
const texts = Object.fromEntries(Object.values(trustPaths(spec, b).texts).map((path) => [path, "PEM"]));
const hostB = (more: object): Answers => ({
  "host.observe": (name: string) => (name === "b" ? { ...host, ...more } : host),
});

const usual: Answers = {
  "member.status": usualStatus,
  ...list(...names.map((name) => entry(name))),
  "member.alarms": [{ memberId: "b", kind: "NOSPACE" }],
  "cluster.peerLinks": usualLinks,
  "host.observe": host,
  "authority.storedClient": { cert },
  "authority.trustAnchors": { first: ["r"], desired: ["r"], trusted: ["r"], signing: ["r"], waiting: [] },
  "authority.revokes": false,
  "authority.judge": { state: "ok" },
  "authority.judgeList": "current",
  "passwords.problem": undefined,
  "passwords.created": [],
};

const withUsers: Spec = {
  ...spec,
  auth: {
    ...{ enabled: true, exclusive: false, roles: {} },
    users: { app: { roles: [], password: undefined }, root: { roles: ["root"], password: undefined } },
  },
};
const users: Answers = {
  ...{ "auth.isEnabled": true, "auth.users": ["app"], "auth.roles": ["reader"], "auth.rolesOf": ["reader"] },
  "auth.grants": [
    { kind: "write", key: "/b", end: "" },
    { kind: "read", key: "/a", end: "" },
  ],
  "passwords.isCurrent": (_at: string, user: string) => user === "root",
};

/** [title, changed answers, cluster file] */
const cases: readonly (readonly [string, Answers, Spec?])[] = [
  ["b does not answer", { "member.status": except("b", usualStatus, away) }],
  ["b refuses the user of quorate", { "member.status": except("b", usualStatus, refused(7)) }],
  ["b is unavailable", { "member.status": except("b", usualStatus, refused(14)) }],
  [
    "b does not return the member list",
    { "member.memberList": except("b", () => usual["member.memberList"], refused()) },
  ],
  [
    "b reports an alarm",
    { "member.status": except("b", usualStatus, { ...status("b"), errors: ["odd", "alarm:NOSPACE"] }) },
  ],
  [
    "b reports an alarm and does not list the alarms",
    {
      "member.status": except("b", usualStatus, { ...status("b"), errors: ["alarm:NOSPACE"] }),
      "member.alarms": refused(),
    },
  ],
  [
    "b serves at another address, and c at that of b",
    {
      ...list(entry("a"), entry("b", { clientUrls: [b.client.url, "https://dead:2379", moved] }), entry("c")),
      "member.status": (url: string) =>
        url === "https://dead:2379" ? away : status(url === moved ? "b" : url === b.client.url ? "c" : at(url)),
    },
  ],
  ["c serves at the address of b, and b does not serve", { "member.status": except("b", usualStatus, status("c")) }],
  [
    "only b serves, at the second address in its unit",
    {
      ...hostB({
        texts: { [b.paths.unit]: `[Service]\nExecStart=etcd --advertise-client-urls=${b.client.url},${moved}` },
      }),
      "member.status": (url: string) => (url === moved ? status("b") : away),
    },
  ],
  [
    "only b serves, at the second address in its unit, and the first one is unknown",
    {
      ...hostB({
        texts: { [b.paths.unit]: `[Service]\nExecStart=etcd --advertise-client-urls=https://dead:2379,${moved}` },
      }),
      "member.status": (url: string) => (url === moved ? status("b") : away),
    },
  ],
  [
    "a serves at the address in the unit of b",
    {
      ...list(entry("a"), entry("c")),
      ...hostB({ texts: { [b.paths.unit]: `[Service]\nExecStart=etcd --advertise-client-urls=${moved}` } }),
      "member.status": (url: string) => (url === moved ? status("a") : url === b.client.url ? away : usualStatus(url)),
    },
  ],
  [
    "all members refuse the user of quorate, and the unit of b has another address",
    {
      ...hostB({ texts: { [b.paths.unit]: `[Service]\nExecStart=etcd --advertise-client-urls=${moved}` } }),
      "member.status": (url: string) => (url === moved ? status("b") : refused(7)),
    },
  ],
  [
    "an unexpected member does not answer",
    {
      ...list(
        ...names.map((name) => entry(name)),
        entry("x", { peerUrls: ["https://x:2380"], clientUrls: ["https://x:2379"] }),
      ),
      "member.status": (url: string) => (url === "https://x:2379" ? away : usualStatus(url)),
    },
  ],
  [
    "b reports no connections",
    { "cluster.peerLinks": (_at: string, url: string) => (at(url) === "b" ? [] : links(at(url))) },
  ],
  [
    "an unexpected member serves",
    {
      ...list(
        ...names.map((name) => entry(name)),
        entry("x", { peerUrls: ["https://x:2380"], clientUrls: ["https://x:2379"] }),
      ),
      "member.status": (url: string) => (url === "https://x:2379" ? status("x") : usualStatus(url)),
    },
  ],
  [
    "the metrics at the address of b belong to another member",
    { "cluster.peerLinks": (_at: string, url: string) => links(url === b.client.url ? "c" : at(url)) },
  ],
  [
    "the metrics of b are at its address in the member list",
    {
      ...list(entry("a"), entry("b", { clientUrls: [moved] }), entry("c")),
      "cluster.peerLinks": (_at: string, url: string) =>
        url === b.client.url ? undefined : links(url === moved ? "b" : at(url)),
    },
  ],
  [
    "b is not connected",
    {
      "cluster.peerLinks": (_at: string, url: string) =>
        links(at(url)).map((link) => ({ ...link, active: at(url) !== "b" })),
    },
  ],
  ["quorate has no client certificate", { "authority.storedClient": undefined }],
  [
    "quorate has no client certificate, and the file disables TLS",
    { "authority.storedClient": undefined },
    { ...spec, tls: undefined },
  ],
  [
    "quorate has no client certificate, and members still serve plaintext",
    { "authority.storedClient": undefined, "cluster.plaintext": true },
  ],
  ["b has certificates", hostB({ texts })],
  ["b lacks its CA", hostB({ texts: { ...texts, [trustPaths(spec, b).texts.ca]: undefined } })],
  ["b lacks its server certificate", hostB({ texts: { ...texts, [trustPaths(spec, b).texts.server]: undefined } })],
  ["b lacks its peer certificate", hostB({ texts: { ...texts, [trustPaths(spec, b).texts.peer]: undefined } })],
  ["b has a CRL", hostB({ digests: { [trustPaths(spec, b).list]: "5ha" } })],
  [
    "the host of b is unreachable",
    { "host.observe": (name: string) => (name === "b" ? { reach: "unreachable" } : host) },
  ],
  ["the file disables TLS", {}, { ...spec, tls: undefined }],
  ["the file configures users", users, withUsers],
  [
    "the file configures users, and a password cannot be read",
    { ...users, "passwords.problem": (_at: string, user: string) => (user === "app" ? "no variable" : undefined) },
    withUsers,
  ],
  ["a does not answer, and b reports users", { ...users, "member.status": except("a", usualStatus, away) }, withUsers],
  ["all members refuse to report users", { ...users, "auth.isEnabled": refused(7) }, withUsers],
  [
    "a fails to report users, and b reports them",
    { ...users, "auth.isEnabled": (url: string) => (at(url) === "a" ? refused(14) : true) },
    withUsers,
  ],
  [
    "a does not answer a later request, and b reports users",
    { ...users, "auth.isEnabled": (url: string) => (at(url) === "a" ? away : true) },
    withUsers,
  ],
  [
    "the only member that knows a leader is a learner",
    {
      ...users,
      "member.status": (url: string) => ({
        ...status(at(url)),
        isLearner: at(url) === "a",
        leaderId: at(url) === "a" ? "b" : "0",
      }),
    },
    withUsers,
  ],
  ["the certificate of quorate is invalid", { ...users, "authority.storedClient": { cert: "PEM" } }, withUsers],
];

describe("an observation", () => {
  /** With only the IDs of each member list, and only the member ID of each status. */
  const observed = async (answers: Answers, file = spec): Promise<unknown> => {
    const observation = await observe(file, recordingWorld({ ...usual, ...answers }).context.world, ["3.5.30"]);
    const etcd = Object.entries(observation.etcd).map(([name, endpoint]) => [
      name,
      endpoint.state === "serving"
        ? {
            ...endpoint,
            listing: endpoint.listing?.members.map(({ id }) => id).join(", "),
            status: endpoint.status.memberId,
          }
        : endpoint,
    ]);
    return { ...observation, etcd: Object.fromEntries(etcd) };
  };

  it("contains the answers of members, hosts and records", async () => {
    const healthyCluster = await observed({});
    const pages = [];
    for (const [title, answers, file] of cases) {
      const lines = differences(healthyCluster, await observed(answers, file)).map((line) => `  ${line}\n`);
      pages.push(`${title}\n${lines.join("") || "  nothing differs\n"}`);
    }
    await expect(pages.join("\n")).toMatchFileSnapshot("__golden__/answers.txt");
  });

  it("does not list readable passwords as unreadable", async () => {
    const { auth } = (await observed(users, withUsers)) as { auth: { unreadable: object } };
    expect(Object.keys(auth.unreadable)).toEqual([]);
  });

  it("asks for the status once at each address", async () => {
    const asked: string[] = [];
    const silent = (url: string): unknown => (asked.push(url), at(url) === "b" ? away : usualStatus(url));
    await observed({ "member.status": silent });
    expect(asked.toSorted()).toEqual([a, b, c].map(({ client }) => client.url));
  });

  it("throws errors of quorate's code", async () => {
    for (const call of ["member.status", "member.memberList", "auth.isEnabled"])
      await expect(observed({ ...users, [call]: new TypeError("a bug") }, withUsers)).rejects.toThrow("a bug");
  });
});

describe("connections", () => {
  let waited = 0;
  const missing = async (answers: Answers): Promise<string[]> => {
    const { world } = recordingWorld({ ...usual, ...answers }).context;
    const found = await withoutConnection(
      world,
      spec.members.map(({ client }) => client.url),
    );
    waited = world.clock.elapsed();
    return found;
  };
  const later = (calls: number) => {
    let asked = 0;
    return (_at: string, url: string): object[] =>
      links(at(url)).map((link) => ({ ...link, active: (asked += 1) > calls }));
  };

  it("are awaited for fifteen seconds", async () => {
    expect([await missing({}), waited]).toEqual([[], 0]);
    expect(await missing({ "cluster.peerLinks": later(12) })).toEqual([]);
    expect(await missing({ "cluster.peerLinks": later(100_000) })).toHaveLength(6);
    expect(waited).toBe(15_000);
  });

  it("are missing when a member does not report them, and are named by both members", async () => {
    expect(await missing({ "cluster.peerLinks": undefined })).toContain(
      `${a.client.url} does not report its connections`,
    );
    expect(await missing({ "member.memberList": refused() })).toContain(
      `${b.client.url} does not report its connections`,
    );
    const one = (_at: string, url: string): object[] =>
      links(at(url)).map((link) => ({ ...link, active: at(url) !== "b" }));
    expect(await missing({ "cluster.peerLinks": one })).toEqual([
      `b → a (${a.peer.url}): not connected`,
      `b → c (${c.peer.url}): not connected`,
    ]);
    const unnamed = list(entry("a", { name: "see" }), entry("b"), entry("c", { name: "" }));
    expect(await missing({ ...unnamed, "cluster.peerLinks": one })).toEqual([
      `b → see (${a.peer.url}): not connected`,
      `b → c (${c.peer.url}): not connected`,
    ]);
    const half = (_at: string, url: string): object[] =>
      links(at(url)).map((link) => ({ ...link, active: (link as { to: string }).to !== "c" }));
    expect(await missing({ "cluster.peerLinks": half })).toEqual([
      `a → c (${c.peer.url}): not connected`,
      `b → c (${c.peer.url}): not connected`,
    ]);
    await expect(missing({ "member.memberList": new TypeError("a bug") })).rejects.toThrow("a bug");
  });

  it("can be filtered by member", () => {
    const listing = { members: names.map((name) => entry(name)) };
    const serving = (name: string, active: boolean): object => ({
      ...{ state: "serving", status: status(name), listing },
      links: links(name).map((link) => ({ ...link, active })),
    });
    const etcd = {
      a: serving("a", false),
      b: serving("b", true),
      c: { ...serving("c", true), links: undefined },
    } as never;
    const lines = [`a → b (${b.peer.url}): not connected`, `a → c (${c.peer.url}): not connected`];
    expect(brokenLinks(etcd)).toEqual([...lines, "c does not report its connections"]);
    expect(brokenLinks(etcd, "b")).toEqual([lines[0]]);
    expect(brokenLinks(etcd, "a")).toEqual(lines);
    expect(brokenLinks(etcd, "c")).toEqual([lines[1], "c does not report its connections"]);
    expect(brokenLinks({ a: { state: "silent" }, b: { state: "serving", status: status("b") } } as never)).toEqual([]);
  });
});

describe("hashes", () => {
  const compared = async (hashKv: unknown, more: Answers = {}): Promise<unknown[]> => {
    let waited = 0;
    const { cluster } = recordingWorld({ ...usual, ...more, "member.hashKv": hashKv }).context.world;
    const sleep = async (): Promise<void> => void (waited += 1);
    const { revision, verdict, odd, members } = await compareHashes(spec, cluster, { sleep });
    return [`${verdict} at ${revision}`, odd, waited, members.map(({ why }) => why)];
  };
  const same = { hash: 1, revision: 7n, compactRevision: 3n };
  const none = [undefined, undefined, undefined];

  it("are compared at the lowest revision of all members", async () => {
    expect(await compared(same)).toEqual(["equal at 7", [], 0, none]);
    const asked: bigint[] = [];
    const noting = (_url: string, revision: bigint): object => (asked.push(revision), same);
    let statuses = 0;
    const catchingUp = (url: string): object => {
      const isBehind = at(url) === "b" && (statuses += 1) <= 2;
      return { ...status(at(url)), ...(isBehind && { revision: 5n, raftAppliedIndex: 8_998n }) };
    };
    expect(await compared(noting, { "member.status": catchingUp })).toEqual(["equal at 5", [], 0, none]);
    expect(asked).toEqual([5n, 5n, 5n]);
  });

  it("say nothing of a member's later revisions, so these are compared too", async () => {
    const withB = (more: object): Answers => ({
      "member.status": except("b", usualStatus, { ...status("b"), ...more }),
    });
    expect(await compared(same, withB({ revision: 5n }))).toEqual(["differ at 5", ["b"], 0, none]);
    const [verdict, odd, , whys] = await compared(same, withB({ revision: 5n, raftAppliedIndex: 8_998n }));
    expect([verdict, odd]).toEqual(["open at 5", []]);
    expect(whys).toEqual([undefined, "not compared in full: it has only reached revision 5", undefined]);
  });

  it("are requested again while the members have different compact revisions", async () => {
    let asked = 0;
    const later = (): object => ({ ...same, compactRevision: (asked += 1) === 1 ? 2n : 3n });
    expect(await compared(later)).toEqual(["equal at 7", [], 1, none]);
    let refusals = 0;
    const compacted = refused(11, "required revision has been compacted");
    const gone = (_url: string, revision: bigint): unknown =>
      revision === 0n || (refusals += 1) < 3 ? compacted : same;
    expect(await compared(gone)).toEqual(["equal at 7", [], 1, none]);
    // After a restore the newest revision is the compacted one, and is hashed only as "the newest".
    const restored = (_url: string, revision: bigint): unknown => (revision === 0n ? same : compacted);
    expect(await compared(restored)).toEqual(["equal at 7", [], 0, none]);
    const never = (url: string): object => ({
      ...same,
      compactRevision: at(url) === "b" ? 2n : 3n,
      hash: at(url) === "b" ? 2 : 1,
    });
    const [verdict, odd, waited, why] = await compared(never);
    expect([verdict, odd, waited]).toEqual(["open at 7", [], 9]);
    expect(why).toEqual([
      undefined,
      expect.stringMatching("not comparable: compacted at revision 2, a at 3"),
      undefined,
    ]);
  });

  it("do not include learners and members that do not answer", async () => {
    const learner = (url: string): unknown =>
      at(url) === "b" ? { ...status("b"), isLearner: true, revision: 1n } : usualStatus(url);
    expect(await compared(same, { "member.status": learner })).toEqual([
      "open at 7",
      [],
      0,
      [undefined, "learners are not compared", undefined],
    ]);
    expect(await compared(same, { "member.status": except("b", usualStatus, away) })).toEqual([
      "open at 7",
      [],
      0,
      [undefined, "away", undefined],
    ]);
    expect(await compared(except("b", () => same, refused(13, "disk")))).toEqual([
      "open at 7",
      [],
      0,
      [undefined, "disk", undefined],
    ]);
    expect((await compared(same, { "member.status": away })).slice(0, 2)).toEqual(["open at undefined", []]);
    expect((await compared(except("b", () => same, { ...same, hash: 2 }))).slice(0, 2)).toEqual(["differ at 7", ["b"]]);
    await expect(compared(new TypeError("a bug"))).rejects.toThrow("a bug");
  });
});

describe("judgeHashes", () => {
  const hashed = (name: string, hash: number, compactRevision: bigint): MemberHash => ({
    ...{ name, url: "", memberId: name, version: "3.5.30", hash, compactRevision, why: undefined },
  });
  it("reports a member that differs from another one with the same compact revision", () => {
    const { odd, members } = judgeHashes(7n, [hashed("a", 1, 3n), hashed("b", 2, 3n), hashed("c", 1, 2n)]);
    expect([odd, members.map(({ why }) => why)]).toEqual([["b"], [undefined, undefined, undefined]]);
  });
  it("has an open verdict without members", () => {
    expect(judgeHashes(undefined, []).verdict).toBe("open");
  });
});

describe("health", () => {
  const proven: Answers = { "member.proveQuorum": { tookMilliseconds: 1 }, "member.alarms": [] };
  const judged = async (answers: Answers): Promise<unknown[]> => {
    const { cluster } = recordingWorld({ ...usual, ...proven, ...answers }).context.world;
    const { members, healthy, leader, remarks } = await proveHealth(spec, cluster, 1_000);
    return [healthy, leader, members.map(({ error }) => error), remarks];
  };
  const verdict = async (answers: Answers): Promise<unknown[]> => (await judged(answers)).slice(0, 3);
  const statusOf = (name: string, more: object): Answers => ({
    "member.status": except(name, usualStatus, { ...status(name), ...more }),
  });
  const fine = [undefined, undefined, undefined];

  it("requires a successful read through every member", async () => {
    expect(await judged({})).toEqual([true, "a", fine, []]);
    const url = b.client.url;
    expect(
      await judged({
        "member.proveQuorum": except(
          "b",
          () => ({ tookMilliseconds: 1 }),
          new EtcdError("status", { url, reason: "no leader" }, 14),
        ),
      }),
    ).toEqual([...[false, "a", [undefined, "no leader", undefined], []]]);
    expect(await verdict({ "member.connect": except("b", () => undefined, away) })).toEqual([
      false,
      "a",
      [undefined, "away", undefined],
    ]);
    expect(await verdict({ "member.status": except("b", usualStatus, away) })).toEqual([
      false,
      "a",
      [undefined, "away", undefined],
    ]);
    expect(await verdict({ "member.status": except("b", usualStatus, refused(7)) })).toEqual([true, "a", fine]);
    await expect(judged({ "member.status": new TypeError("a bug") })).rejects.toThrow("a bug");
  });

  it("requires a proposal through every member, and asks again after a change of the leader", async () => {
    const unlisted = "Unable to fetch the alarm list";
    const timeout = new EtcdError("deadline", "no answer");
    expect(await verdict({ "member.alarms": except("b", () => [], timeout) })).toEqual([
      false,
      "a",
      [undefined, unlisted, undefined],
    ]);
    let asked = 0;
    const once = (): unknown => ((asked += 1) === 1 ? refused(14, "etcdserver: leader changed") : []);
    expect(await verdict({ "member.alarms": once })).toEqual([true, "a", fine]);
  });

  it("respects the timeout and reports the duration", async () => {
    const given: number[] = [];
    const reading = (_url: string, left: number): object => (given.push(left), { tookMilliseconds: 1 });
    const { cluster } = recordingWorld({
      ...usual,
      "member.proveQuorum": reading,
      "member.connect": except("b", () => undefined, away),
    }).context.world;
    const { members } = await proveHealth(spec, cluster, 90_000);
    expect(given.every((left) => left > 1 && left <= 90_000)).toBe(true);
    expect(members[1]?.tookMilliseconds).toBeLessThan(90_000);
  });

  it("reports all members as unhealthy during an alarm", async () => {
    const alarmed = { "member.alarms": [{ memberId: "b", kind: "NOSPACE" }] };
    const text = "Active Alarm(s): NOSPACE ";
    expect(await verdict(alarmed)).toEqual([false, "a", [text, text, text]]);
    const first = { "member.proveQuorum": except("a", () => ({ tookMilliseconds: 1 }), away) };
    expect(await verdict({ ...alarmed, ...first })).toEqual([false, "a", ["away", text, text]]);
    expect(await verdict({ ...alarmed, "member.status": refused(7) })).toEqual([false, undefined, [text, text, text]]);
  });

  it("includes remarks about differences between the members", async () => {
    const remarks = async (name: string, more: object): Promise<unknown> => (await judged(statusOf(name, more)))[3];
    expect(await remarks("b", { clusterId: "c2" })).toEqual([
      "the members belong to different clusters: a to c1, b to c2, c to c1",
    ]);
    expect(await remarks("b", { leaderId: "0" })).toEqual([
      "the members disagree about the leader: a reports a, b reports none, c reports a",
    ]);
    expect(await remarks("a", { leaderId: "0" })).toEqual([
      "the members disagree about the leader: a reports none, b reports a, c reports a",
    ]);
    expect(await remarks("b", { leaderId: "x" })).toEqual([
      "the members disagree about the leader: a reports a, b reports member x, c reports a",
    ]);
    expect(await remarks("b", { isLearner: true })).toEqual(["b is a learner and has no vote"]);
    expect(await remarks("b", { raftAppliedIndex: 4_000n })).toEqual([]);
    expect(await remarks("b", { raftAppliedIndex: 3_999n })).toEqual(["b is 5001 entries behind"]);
    expect(await remarks("b", { errors: ["odd"] })).toEqual(["b reports: odd"]);
    const noLeader = (url: string): object => ({ ...status(at(url)), leaderId: "0" });
    expect(await judged({ "member.status": noLeader })).toEqual([false, undefined, fine, ["there is no leader"]]);
  });
});
