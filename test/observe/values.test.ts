/** Small functions that parse and compare observed values, also with almost valid input. */
import { describe, expect, it, test } from "vitest";
import type { ListedMember } from "../../src/adapters/etcd/cluster.ts";
import { failureIn } from "../../src/engine/diagnosis/etcd-failure.ts";
import { worstLines } from "../../src/engine/diagnosis/evidence/log/etcd-log.ts";
import { equal, withMember, type Facts, type MemberFacts } from "../../src/engine/observe/facts.ts";
import { commandLineFlags, configurationFileOf, flagsInForce } from "../../src/engine/observe/flags.ts";
import { isFragmented } from "../../src/engine/observe/database.ts";
import { otherUsers } from "../../src/engine/observe/leftovers.ts";
import { awaitedMembers, nameOf, type Listing } from "../../src/engine/observe/member-list.ts";
import { acceptedIn, readMarker } from "../../src/engine/observe/member-marker.ts";
import { reachableHost, servingUrl, type EndpointObservation } from "../../src/engine/observe/observation.ts";
import { otherClientUrls, questionFor } from "../../src/engine/observe/question.ts";
import { formatQuorum, quorum } from "../../src/engine/observe/quorum.ts";
import { includesAll, loadedCas, casIn } from "../../src/engine/observe/trusted-cas.ts";
import { sampleSpec } from "../fake/sample-spec.ts";

const spec = sampleSpec();
const [a, b] = spec.members;
if (a === undefined || b === undefined) throw new Error("the sample has three members");

describe("the CAs that a process has loaded", () => {
  const member = (change: Partial<MemberFacts>): MemberFacts =>
    ({ reachable: "yes", process: "up", config: "c", trustedCas: "r1+r2", ...change }) as MemberFacts;
  it.each([
    ["are the first ones when its configuration names none", {}, ["r0"]],
    ["are those of its configuration", { config: "c.r3+r4" }, ["r3", "r4"]],
    ["are those on its host while it is stopped", { process: "stopped" }, ["r1", "r2"]],
    ["are unknown for a process that quorate did not start", { config: "" }, undefined],
    ["are unknown while its host is unreachable", { reachable: "no" }, undefined],
    ["are unknown while it is unknown whether it runs", { process: "unknown" }, undefined],
  ] as const)("%s", (_, change, expected) => {
    expect(loadedCas(member(change), ["r0"])).toEqual(expected);
  });
  it("are none in an empty text", () => {
    expect([casIn(undefined), casIn(""), casIn("r1")]).toEqual([[], [], ["r1"]]);
    expect(includesAll(["r1", "r2"], ["r1", "r3"])).toBe(false);
  });
});

describe("an entry of the member list", () => {
  const entry = (id: string, peerUrl: string, clientUrls: string[]): ListedMember => ({
    ...{ id, name: id, peerUrls: [peerUrl], clientUrls, isLearner: false },
  });
  const listing = (one: ListedMember): Listing => ({
    ...{
      known: true,
      entries: new Map([["b", one]]),
      unexpectedMembers: new Map([["x@h", entry("0f", "", [])]]),
      ids: new Set(),
    },
  });
  it("is found by its ID in several notations", () => {
    const all = listing(entry("a0b", b.peer.url, []));
    expect(["0x00A0B", "a0b", "00a0b", "a0", "x0f", "0f"].map((word) => nameOf(word, all))).toEqual([
      "b",
      "b",
      "b",
      "a0",
      "x0f",
      "0f",
    ]);
    const { unexpectedMembers } = listing(entry("1", "", []));
    expect(
      nameOf("f", {
        ...all,
        unexpectedMembers: new Map([...unexpectedMembers].map(([name, one]) => [name, { ...one, id: "f" }])),
      }),
    ).toBe("x@h");
  });
  it("is awaited at the file's address while it runs at another one", () => {
    const awaited = (peerUrl: string, clientUrls: string[]): string[] =>
      awaitedMembers(spec, listing(entry("1", peerUrl, clientUrls)));
    expect(awaited(b.peer.url, ["https://old:2379"])).toEqual(["b"]);
    expect(awaited(b.peer.url, [b.client.url])).toEqual([]);
    expect(awaited(b.peer.url, [])).toEqual([]);
    expect(awaited("https://old:2380", ["https://old:2379"])).toEqual([]);
  });
});

describe("a member marker", () => {
  const adopted = { process: "p", unit: "u", config: "c" };
  const read = (more: object): unknown => readMarker(JSON.stringify({ clusterId: "c1", ...more }));
  it("contains the mount point of the data and the details of the adoption", () => {
    expect(read({ mount: "/data", adopted })).toEqual({ clusterId: "c1", mount: "/data", adopted });
    expect(read({ adopted: { ...adopted, dropIns: ["/x"] } })).toMatchObject({ adopted: { dropIns: ["/x"] } });
  });
  it.each([
    [{ mount: 7 }],
    [{ adopted: 7 }],
    [{ adopted: null }],
    [{ adopted: { ...adopted, unit: 7 } }],
    [{ adopted: { ...adopted, dropIns: [7, "/x"] } }],
    [{ adopted: { ...adopted, dropIns: "/x" } }],
  ])("ignores invalid values: %j", (more) => expect(read(more)).toEqual({ clusterId: "c1" }));
  it("contains the drop-ins that were accepted with the unit", () => {
    const service = { config: undefined, fingerprint: "p" } as never;
    const accepted = (more: object): unknown =>
      acceptedIn({ clusterId: "c1", adopted: { ...adopted, ...more } }, service, true).adopted;
    expect(accepted({ dropIns: ["/x"] })).toEqual({ unit: "u", config: "c", dropIns: ["/x"] });
    expect(Object.keys(accepted({}) as object)).toEqual(["unit", "config"]);
  });
});

describe("parsing flags and logs of etcd", () => {
  it("ignores words that are not flags, and normalizes boolean values", () => {
    expect(Object.keys(commandLineFlags(["x--name=a"]))).toEqual([]);
    expect(Object.keys(commandLineFlags(["--name a=b"]))).toEqual([]);
    expect(commandLineFlags(["--name", "a"])).toEqual({ name: { value: "a", source: "command line" } });
    expect(
      ["xtrue", "truex", "xfalse", "falsex", "T", "0"].map(
        (said) => commandLineFlags([`--pre-vote=${said}`])["pre-vote"]?.value,
      ),
    ).toEqual(["xtrue", "truex", "xfalse", "falsex", "true", "false"]);
  });
  it("uses only the command line when no configuration file is named", () => {
    const reading = (): never => {
      throw new Error("there is none");
    };
    expect(flagsInForce(["etcd", "--name=a"], {}, reading)).toEqual({ name: { value: "a", source: "command line" } });
  });
  it("finds the configuration file on the command line, else in the environment", () => {
    const variables = { ETCD_CONFIG_FILE: "/v" };
    expect(configurationFileOf(["etcd", "--config-file=/c"], variables)).toBe("/c");
    expect(configurationFileOf(["--config-file=/c"], variables)).toBe("/v");
    expect(configurationFileOf(["etcd"], {})).toBeUndefined();
  });
  it("accepts log lines without a time or a level", () => {
    expect(worstLines(['{"msg":"gone"}', '{"level":"info","msg":"fine"}'])).toEqual(["gone"]);
  });
  it("suggests changing the owner when etcd may not access the data folder", () => {
    expect(failureIn(["/var/lib/etcd: permission denied"], spec, "a")?.next).toContain("chown -R");
  });
  it("finds no cause for a member that is not in the file", () => {
    expect(failureIn(["no space left on device"], spec, "nobody")).toBeUndefined();
  });
});

describe("a member serves", () => {
  const silentAt = (url?: string): EndpointObservation => ({ state: "silent", why: "", kind: "", ...(url && { url }) });
  it.each<[string, EndpointObservation | undefined, string]>([
    ["at the observed URL", silentAt("https://x"), "https://x"],
    ["at the URL of the file, if it was asked there", silentAt(), a.client.url],
    ["at the URL of the file, if it was not asked", { state: "not-asked" }, a.client.url],
    ["at the URL of the file, if it was not observed", undefined, a.client.url],
  ])("%s", (_, endpoint, url) => {
    expect(servingUrl({ etcd: endpoint === undefined ? {} : { a: endpoint } }, a)).toBe(url);
  });
});

describe("the question for a host", () => {
  it("has no certificates without TLS", () => {
    const { texts, stats, digests } = questionFor({ ...spec, tls: undefined }, a, []);
    expect([...texts, ...stats, ...digests].filter((path) => path.includes("certificates"))).toEqual([]);
    expect(questionFor(spec, a, []).digests).toHaveLength(3);
    expect(texts).not.toContain(undefined);
    expect(questionFor(spec, { ...a, recordedUnit: "/old.service" }, []).texts).toContain("/old.service");
  });
  it("has the log folder when it is separate", () => {
    const [member] = sampleSpec({ wal: true }).members;
    expect(member && questionFor(spec, member, []).folders).toEqual(["/var/lib/etcd", "/var/lib/etcd-wal"]);
  });
  it("has the unit, whose other client URLs are returned by otherClientUrls", () => {
    const host = (text: string | undefined, reach = "reachable"): never =>
      ({ reach, texts: { [a.paths.unit]: text } }) as never;
    const unit = `[Service]\nExecStart=etcd --advertise-client-urls=${a.client.url},https://old:2379`;
    expect(otherClientUrls(a, host(unit))).toEqual(["https://old:2379"]);
    expect([
      otherClientUrls(a, host(undefined)),
      otherClientUrls(a, host("etcd")),
      otherClientUrls(a, host(unit, "unreachable")),
      otherClientUrls(a, undefined),
    ]).toEqual([[], [], [], []]);
    expect(reachableHost({ hosts: { a: host(unit) } }, "a")).toBeDefined();
    expect(reachableHost({ hosts: { a: host(unit, "unreachable") } }, "a")).toBeUndefined();
  });
});

test("a quorum is uncertain while it is unknown whether a former member is a voter", () => {
  const facts = (membership: string, listed: string): Facts => {
    const member = { learner: false, data: "ours", process: "up", serving: "no", connected: "no" };
    return {
      members: { a: { ...member, listed: "started", membership: "desired" }, b: { ...member, listed, membership } },
    } as never;
  };
  expect(formatQuorum(quorum(facts("former", "unknown")))).toBe(
    "2 of at most 2 voters run, 2 needed, none of them serves",
  );
  expect(quorum(facts("former", "started")).uncertain).toBeUndefined();
  expect(quorum(facts("desired", "unknown")).uncertain).toBeUndefined();
});

test("a small database counts as fragmented above 80 % of its quota", () => {
  const small = { etcd: { settings: { "quota-backend-bytes": "100MiB" } } } as never;
  const half = (mebibytes: bigint): string =>
    isFragmented(small, { dbSize: mebibytes << 20n, dbSizeInUse: 30n << 20n, dbSizeQuota: 0n, version: "3.5.30" });
  expect([half(80n), half(81n)]).toEqual(["no", "yes"]);
});

test("otherUsers excludes members on the same machine", () => {
  const host = (machineId: string, pid: number, binaryUsers: object[] = []): object => ({
    ...{ reach: "reachable", machineId, service: { pid }, binaryUsers },
  });
  const users = [
    { pid: 1, program: "etcd" },
    { pid: 2, program: "etcd" },
    { pid: 3, program: "etcd" },
    { unit: a.paths.unit },
    { unit: `${a.paths.unit}.d/x` },
    { unit: "/x" },
  ];
  const hosts = { a: host("m", 1, users), b: host("m", 2), c: host("n", 3) } as never;
  expect(otherUsers(spec, { hosts }, a)).toEqual(["process 3 (etcd)", "/x"]);
  expect(otherUsers(spec, { hosts: { a: { reach: "unreachable", binaryUsers: users } } as never }, a)).toEqual([]);
  expect(otherUsers(spec, { hosts: {} }, a)).toEqual([]);
  const two = { ...spec, members: [a, { ...b, paths: { ...b.paths, unit: "/other" } }] };
  expect(otherUsers(two, { hosts }, a)).toEqual(["process 3 (etcd)", "/x"]);
});

test("withMember does not change facts for an unknown member", () => {
  const facts = { members: {} } as Facts;
  expect(withMember(facts, "nobody", { leader: true })).toBe(facts);
});

test("equal compares all parts of values", () => {
  expect(equal({ a: 1, b: 2 }, { a: 1, b: 3 })).toBe(false);
  expect(equal([1, 2], [1, 3])).toBe(false);
  expect(equal({ length: 1, 0: 1 }, [1])).toBe(false);
  expect(equal({ length: 2 }, { length: 3 })).toBe(false);
  expect([equal("", {}), equal({}, ""), equal({}, null), equal("a", "b")]).toEqual([false, false, false, false]);
});
