/**
 * How changes of the observation of a healthy cluster change the facts: all cases on one page, in __golden__.
 * @module-tag slow
 */
import { expect, it } from "vitest";
import type { ListedMember, MemberStatus } from "../../src/adapters/etcd/cluster.ts";
import type { PathStat, Reachable } from "../../src/adapters/host/host.ts";
import type { Facts } from "../../src/engine/observe/facts.ts";
import { factsOf, plannedClusterId } from "../../src/engine/observe/facts-of.ts";
import type { EndpointObservation, Observation } from "../../src/engine/observe/observation.ts";
import { releasePath, trustPaths, trustRoot } from "../../src/engine/observe/question.ts";
import type { CertificateCheck, TrustAnchors } from "../../src/adapters/pki/authority.ts";
import { survey } from "../../src/jobs/run/survey/survey.ts";
import { attempt } from "../fake/attempt.ts";
import { FakeWorld } from "../fake/fake-world.ts";
import { sampleSpec } from "../fake/sample-spec.ts";
import { differences } from "../support/differences.ts";

const spec = sampleSpec({ settings: { "quota-backend-bytes": String(2 ** 30) } });
const [a, b, c] = spec.members;
if (a === undefined || b === undefined || c === undefined) throw new Error("the sample has three members");
const former = { ...c, name: "old", address: "10.64.3.20", peer: { ...c.peer, url: "https://10.64.3.20:2380" } };
const keys = trustPaths(spec, b).keys;
const ours = plannedClusterId(spec);

type Change = (observed: Observation) => Observation;
type Serving = Extract<EndpointObservation, { state: "serving" }>;

const host =
  (change: (host: Reachable) => Partial<Reachable>, name = "b"): Change =>
  (observed) => {
    const was = observed.hosts[name] as Reachable;
    return { ...observed, hosts: { ...observed.hosts, [name]: { ...was, ...change(was) } } };
  };
const service = (change: Partial<Reachable["service"]>): Change =>
  host((was) => ({ service: { ...was.service, ...change } }));
const api =
  (change: (api: Serving) => Partial<Serving>, ...names: string[]): Change =>
  (observed) => {
    const changed = (names.length === 0 ? ["b"] : names).map((name) => {
      const was = observed.etcd[name] as Serving;
      return [name, { ...was, ...change(was) }];
    });
    return { ...observed, etcd: { ...observed.etcd, ...Object.fromEntries(changed) } };
  };
const status = (
  change: Partial<MemberStatus> | ((was: MemberStatus) => Partial<MemberStatus>),
  ...names: string[]
): Change =>
  api(
    (was) => ({ status: { ...was.status, ...(typeof change === "function" ? change(was.status) : change) } }),
    ...names,
  );
const answer =
  (endpoint: EndpointObservation, ...names: string[]): Change =>
  (observed) => ({
    ...observed,
    etcd: { ...observed.etcd, ...Object.fromEntries(names.map((name) => [name, endpoint])) },
  });
const silent = { state: "silent", why: "refused", kind: "refused" } as const;
/** Changes the member list of every member. */
const listed = (change: (members: readonly ListedMember[]) => readonly ListedMember[]): Change =>
  api(({ listing }) => ({ listing: listing && { ...listing, members: change(listing.members) } }), "a", "b", "c");
const entry = (change: Partial<ListedMember>): Change =>
  listed((members) => members.map((one) => (one.name === "b" ? { ...one, ...change } : one)));
const trust =
  (verdict: Partial<CertificateCheck> | undefined): Change =>
  (observed) => {
    const { b: was, ...others } = observed.trust;
    return {
      ...observed,
      trust: verdict === undefined ? others : { ...others, b: { ...(was as CertificateCheck), ...verdict } },
    };
  };
const stat = (path: string, change: object | undefined): Change =>
  host(({ stats }) => {
    const { [path]: was, ...others } = stats;
    return { stats: change === undefined || was === undefined ? others : { ...others, [path]: { ...was, ...change } } };
  });
const data = (of: Reachable["data"]): Change => host(() => ({ data: of }));
const all =
  (...changes: Change[]): Change =>
  (observed) =>
    changes.reduce((now, change) => change(now), observed);
const stopped = all(answer(silent, "b"), service({ state: "stopped", config: undefined }));
const mib = (count: number): bigint => BigInt(count) << 20n;
const marker = (more: object): Change =>
  host(() => ({ marker: JSON.stringify({ member: "b", clusterId: ours, ...more }) }));
const adopted = { unit: "u0", config: "c0", process: "p0" };

const situations: Readonly<Record<string, Change>> = {
  "its host does not answer": (observed) => ({
    ...observed,
    hosts: { ...observed.hosts, b: { reach: "unreachable", error: new Error("away") as never } },
  }),
  "its user is missing": host(() => ({ userExists: false })),
  "its unit has failed": service({ state: "failed" }),
  "its unit is starting": service({ state: "starting" }),
  "its unit is not enabled": service({ enabled: false }),
  "its unit was changed, and systemd was not reloaded": service({ needsReload: true }),
  "its process lacks the variable QUORATE_CONFIG": service({ config: undefined }),
  "its unit is missing": host(({ texts }) => ({ texts: { ...texts, [b.paths.unit]: undefined as never } })),
  "other users can read its data folder": stat(b.paths.data, { mode: "0755" }),
  "a file is where its data folder should be": stat(b.paths.data, { kind: "file" }),
  "other users can read a key": stat(keys[0] ?? "", { mode: "0640" }),
  "a key is missing": stat(keys[0] ?? "", undefined),
  "it has no certificates": all(trust(undefined), stat(keys[0] ?? "", undefined), stat(keys[1] ?? "", undefined)),
  "it has keys without certificates": trust(undefined),
  "its certificates are due for renewal": trust({ state: "renewal-due" }),
  "its certificates are to be renewed early": trust({ state: "renewal-due", forced: true }),
  "its certificates are due for renewal, and quorate cannot renew them": trust({
    state: "renewal-due",
    renewable: false,
  }),
  "its certificates are wrong": trust({ state: "wrong", renewable: false }),
  "it trusts two CAs": trust({ trustedCas: ["r2", "r1"] }),
  "its certificates were issued by a previous CA": (observed) => ({
    ...trust({ issuers: ["old"] })(observed),
    trustAnchors: {
      ...(observed.trustAnchors as TrustAnchors),
      desired: ["new"],
      trusted: ["old", "new"],
      signing: ["new"],
    },
  }),
  "its CRL is outdated": (observed) => ({ ...observed, lists: { b: "stale" } }),
  "a release is damaged": host(() => ({
    releases: {
      [releasePath(b, "3.5.30")]: "damaged",
      [releasePath(b, "3.4.1")]: "unchecked",
      "/elsewhere/etcd-v1": "x",
    },
  })),
  "other programs use its binaries": host(() => ({
    binaryUsers: [
      { unit: "/etc/systemd/system/other.service" },
      { unit: `${b.paths.unit}.d/x.conf` },
      { pid: 7, program: "etcd" },
    ],
  })),
  "its marker is missing": host(() => ({ marker: undefined })),
  "its marker is damaged": host(() => ({ marker: "{" })),
  "its marker has no cluster ID": host(() => ({ marker: "[]" })),
  "it was adopted": all(marker({ adopted }), service({ config: undefined, fingerprint: "p0" })),
  "it was adopted, and was restarted since": all(
    marker({ adopted }),
    service({ config: undefined, fingerprint: "p1" }),
  ),
  "it was adopted, and quorate has restarted it": all(marker({ adopted }), service({ fingerprint: "p0" })),
  "it was adopted, and does not run": all(marker({ adopted }), stopped),
  "quorate may not read its data": data({ kind: "denied", path: "/" }),
  "its data is missing": all(stopped, data({ kind: "empty" })),
  "its data belongs to another cluster": data({ kind: "member", clusterId: "beef", memberId: "1" }),
  "its data belongs to a removed member": all(stopped, data({ kind: "member", clusterId: ours, memberId: "1" })),
  "it has certificates without keys": all(stat(keys[0] ?? "", undefined), stat(keys[1] ?? "", undefined)),
  "the trusted CAs are unknown": (observed) => ({ ...observed, trustAnchors: undefined }),
  "all members report another cluster ID": all(
    status({ clusterId: "beef" }, "a", "b", "c"),
    data({ kind: "member", clusterId: "beef", memberId: "1" }),
  ),
  "a process that quorate did not start is creating its data folder": all(
    data({ kind: "foreign", found: ["member"] }),
    service({ config: undefined }),
  ),
  "it is creating its data folder": data({ kind: "foreign", found: ["member"] }),
  "its data folder has other files": all(stopped, data({ kind: "foreign", found: ["x"] })),
  "it is stopped": stopped,
  "it does not answer": answer(silent, "b"),
  "it refuses its status to the user of quorate": answer({ state: "denied", why: "no" }, "b"),
  "it was not asked": answer({ state: "not-asked" }, "b"),
  "no member answers": answer(silent, "a", "b", "c"),
  "no member answers, and no member has a marker": all(
    answer(silent, "a", "b", "c"),
    ...["a", "b", "c"].map((name) => host(() => ({ marker: undefined }), name)),
  ),
  "the members report two cluster IDs": status({ clusterId: "beef" }),
  "it is the leader": status(({ memberId }) => ({ leaderId: memberId })),
  "it knows no leader": status({ leaderId: "0" }),
  "it is 1,000 entries behind": status(
    ({ raftAppliedIndex, raftIndex }) => ({
      raftAppliedIndex: raftAppliedIndex + 1_000n,
      raftIndex: raftIndex + 1_000n,
    }),
    "a",
    "c",
  ),
  "it is 1,001 entries behind": status(
    ({ raftAppliedIndex, raftIndex }) => ({
      raftAppliedIndex: raftAppliedIndex + 1_001n,
      raftIndex: raftIndex + 1_001n,
    }),
    "a",
    "c",
  ),
  "only a is 1,001 entries ahead": status(
    ({ raftAppliedIndex, raftIndex }) => ({
      raftAppliedIndex: raftAppliedIndex + 1_001n,
      raftIndex: raftIndex + 1_001n,
    }),
    "a",
  ),
  "another cluster's member is far ahead": status(
    ({ raftAppliedIndex }) => ({ clusterId: "beef", raftAppliedIndex: raftAppliedIndex + 9_000n }),
    "c",
  ),
  "it has yet to apply 1,000 entries": status(({ raftIndex }) => ({ raftIndex: raftIndex + 1_000n })),
  "it has yet to apply 1,001 entries": status(({ raftIndex }) => ({ raftIndex: raftIndex + 1_001n })),
  "it runs 3.6": status({ version: "3.6.16", storageVersion: "3.6" }),
  "a downgrade is enabled": status({ downgradeTarget: "3.5" }, "c"),
  "its database has 100 MiB, and 60 % are free": status({ dbSize: mib(100), dbSizeInUse: mib(40) }),
  "its database has 101 MiB, and 60 % are free": status({ dbSize: mib(101), dbSizeInUse: mib(40) }),
  "its database has 200 MiB, and 45 % are free": status({ dbSize: mib(200), dbSizeInUse: mib(110) }),
  "its database has reached the quota": status({ dbSize: mib(1024), dbSizeInUse: mib(1000) }),
  "it does not report the size of its database": status({ dbSize: 0n }),
  "it has a NOSPACE alarm": api(({ status: { memberId } }) => ({ alarms: [{ kind: "NOSPACE", memberId }] })),
  "it has a CORRUPT alarm": (observed) => {
    const { memberId } = (observed.etcd["b"] as Serving).status;
    return api(
      () => ({
        alarms: [
          { kind: "NOSPACE", memberId: "99" },
          { kind: "CORRUPT", memberId },
        ],
      }),
      "a",
    )(observed);
  },
  "there is an alarm, and no member lists the alarms": api(() => ({ alarms: "unknown" })),
  "there is an alarm, and one member lists the alarms": all(
    api(() => ({ alarms: "unknown" })),
    api(() => ({ alarms: [{ kind: "NOSPACE", memberId: "99" }] }), "a"),
  ),
  "it is not connected to a": (observed) => {
    const { memberId } = (observed.etcd["a"] as Serving).status;
    return api(({ links = [] }) => ({
      links: links.map((link) => (link.to === memberId ? { ...link, active: false } : link)),
    }))(observed);
  },
  "it is not connected to any member": all(
    api(({ links = [] }) => ({ links: links.map((link) => ({ ...link, active: false })) })),
  ),
  "it does not report its connections": api(() => ({ links: undefined })),
  "it was added, and has not started": all(
    stopped,
    entry({ name: "", clientUrls: [], id: "77" }),
    data({ kind: "absent" }),
  ),
  "it has not published its client URLs yet": entry({ name: "", clientUrls: [] }),
  "it was added as a learner, and has not started": all(
    stopped,
    entry({ name: "", clientUrls: [], id: "77", isLearner: true }),
    data({ kind: "absent" }),
  ),
  "it is a learner": all(entry({ isLearner: true }), status({ isLearner: true })),
  "the member list has another address for it": entry({ peerUrls: ["https://10.64.3.99:2380"] }),
  "it is not in the member list": listed((members) => members.filter(({ name }) => name !== "b")),
  "an unexpected member is in the member list": listed((members) => [
    ...members,
    {
      id: "99",
      name: "x",
      peerUrls: ["https://10.64.3.99:2380"],
      clientUrls: ["https://10.64.3.99:2379"],
      isLearner: false,
    },
  ]),
  "an unexpected member without a name is in the member list": listed((members) => [
    ...members,
    { id: "99", name: "", peerUrls: [], clientUrls: [], isLearner: true },
  ]),
  "only an older member list has it": all(
    api(
      ({ listing }) => ({
        listing: listing && { ...listing, members: listing.members.filter(({ name }) => name !== "b") },
      }),
      "a",
    ),
    status(({ raftAppliedIndex }) => ({ raftAppliedIndex: raftAppliedIndex + 1n }), "a"),
  ),
  "only the newest member list has it": all(
    listed((members) => members.filter(({ name }) => name !== "b")),
    api(
      ({ listing }) => ({
        listing: listing && {
          ...listing,
          members: [
            ...listing.members,
            { id: "99", name: "b", peerUrls: ["http://10.64.3.8:2380"], clientUrls: [], isLearner: false },
          ],
        },
      }),
      "c",
    ),
    status(({ raftAppliedIndex }) => ({ raftAppliedIndex: raftAppliedIndex + 1n }), "c"),
  ),
  "the most up-to-date member does not return the member list": all(
    api(() => ({ listing: undefined }), "a"),
    status(({ raftAppliedIndex }) => ({ raftAppliedIndex: raftAppliedIndex + 1n }), "a"),
  ),
  "no member returns the member list": api(() => ({ listing: undefined }), "a", "b", "c"),
};

const versions = ["3.5.30"];
const formedOnce = { clusterId: "f0f0", at: "" };

it("facts follow from the observation", async () => {
  const world = new FakeWorld(spec);
  await attempt(world);
  const { observation } = await survey(spec, world.session());
  const facts = (observed: Observation): Facts => factsOf(spec, observed, versions, undefined);
  const healthyCluster = facts(observation);
  const pages = Object.entries(situations).map(
    ([title, change]) =>
      `${title}\n${
        differences(healthyCluster, facts(change(observation)))
          .map((line) => `  ${line.replace("members.", "")}\n`)
          .join("") || "  nothing differs\n"
      }`,
  );
  await expect([JSON.stringify(healthyCluster, undefined, 2), "", ...pages].join("\n")).toMatchFileSnapshot(
    "__golden__/every-fact.txt",
  );
});

it("facts include users only when the file configures authentication", async () => {
  const world = new FakeWorld(spec);
  const { observation: before } = await survey(spec, world.session());
  await attempt(world);
  const { observation } = await survey(spec, world.session());
  const auth = { enabled: true, exclusive: false, roles: {}, users: {} };
  const users = (observed: Observation, authObservation?: Observation["auth"]): unknown =>
    factsOf({ ...spec, auth }, { ...observed, auth: authObservation }, versions, undefined).auth;
  const observed = {
    state: "seen",
    self: "me",
    enabled: true,
    roles: { r: ["read /"] },
    users: { x: ["r"], y: [] },
    stale: ["x"],
    unreadable: {},
  } as const;
  const noUsers = { enabled: "no", roles: {}, users: {} };
  expect(users(observation, observed)).toEqual({
    ...{ self: "me", enabled: "yes", roles: { r: ["read /"] } },
    users: { x: { roles: ["r"], password: "stale" }, y: { roles: [], password: "current" } },
  });
  expect(users(observation, { state: "refused", self: "me", why: "no" })).toBeUndefined();
  expect(users(before, { state: "unasked", self: "me", unreadable: {} })).toEqual({ self: "me", ...noUsers });
  expect(users(before)).toEqual({ self: "root", ...noUsers });
  expect(factsOf(spec, { ...observation, auth: observed }, versions, undefined)).not.toHaveProperty("auth");
});

it("the cluster ID comes from the operator's records when no member answers", async () => {
  const world = new FakeWorld(spec);
  const { observation } = await survey(spec, world.session());
  expect(factsOf(spec, observation, versions, formedOnce).formed).toBe("f0f0");
  expect(factsOf(spec, observation, versions, undefined).formed).toBe("no");
});

it("facts include a former member until its host is known to be clean", async () => {
  const world = new FakeWorld(spec);
  await attempt(world);
  const { observation } = await survey(spec, world.session());
  const known = (change: Partial<Reachable> | undefined, paths = former.paths): string | undefined => {
    const home = { ...(observation.hosts["c"] as Reachable), machineId: "other", marker: undefined, ...change };
    const hosts = { ...observation.hosts, ...(change !== undefined && { old: home }) };
    const { members } = factsOf(
      { ...spec, former: [{ ...former, paths }] },
      { ...observation, hosts },
      versions,
      undefined,
    );
    return members["old"]?.membership;
  };
  const clean = { data: { kind: "absent" }, texts: {}, stats: {} } as const;
  expect(known(undefined)).toBe("former");
  expect(known(clean)).toBeUndefined();
  expect(known({ ...clean, data: { kind: "member", clusterId: ours, memberId: "1" } })).toBe("former");
  expect(known({ ...clean, data: { kind: "member", clusterId: "beef", memberId: "1" } })).toBeUndefined();
  expect(
    known({ ...clean, texts: { [former.paths.unit]: `[Service]\nExecStart=etcd --data-dir=${former.paths.data}` } }),
  ).toBe("former");
  expect(
    known({ ...clean, texts: { [former.paths.unit]: "[Service]\nExecStart=etcd --data-dir=/data/etcd" } }),
  ).toBeUndefined();
  const { stats } = observation.hosts["c"] as Reachable;
  expect(known({ ...clean, stats: { [trustRoot(spec, former)]: stats[former.paths.binaries] as PathStat } })).toBe(
    "former",
  );
  expect(known({ ...clean, marker: JSON.stringify({ clusterId: ours }) })).toBe("former");
  const another = JSON.stringify({ clusterId: "beef" });
  expect(known({ ...clean, texts: { [former.paths.unit]: "unit" }, marker: another })).toBeUndefined();
  const { machineId } = observation.hosts["c"] as Reachable;
  expect(known({ machineId })).toBeUndefined();
  expect(known({ machineId }, { ...former.paths, data: "/elsewhere" })).toBe("former");
});
