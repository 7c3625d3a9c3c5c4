import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { advise, isPressing } from "../../src/engine/diagnosis/advice/advise.ts";
import type { AdvisedCluster, AdvisedMember } from "../../src/engine/diagnosis/advice/input.ts";
import { law } from "../properties/law.ts";
import { healthyCluster, healthyMember, withMember, withFlags, withStatus } from "./healthy-cluster.ts";

const reported = (cluster: AdvisedCluster): string[] =>
  advise(cluster).map(({ severity, id, member }) => `${severity} ${id}${member === undefined ? "" : ` ${member}`}`);

const unit = healthyMember("b").unit;
const withUnit = (change: Partial<NonNullable<AdvisedMember["unit"]>>): AdvisedCluster =>
  withMember("b", unit === undefined ? {} : { unit: { ...unit, ...change } });
const inVersion = (version: string): string[] =>
  reported(healthyCluster(({ name }) => ({ ...healthyMember(name, version), settings: undefined })));

/** Every member has 9000 entries, and the named one has applied only this many. */
const lagging = (name: string, raftAppliedIndex: bigint): AdvisedCluster =>
  healthyCluster((one) => ({
    ...one,
    status: one.status && {
      ...one.status,
      raftIndex: 9_000n,
      raftAppliedIndex: one.name === name ? raftAppliedIndex : 9_000n,
    },
  }));

it("a healthy cluster gets no advice", () => {
  expect(advise(healthyCluster())).toEqual([]);
  expect(isPressing([])).toBe(false);
});

describe("one problem gives one piece of advice", () => {
  it.each([
    ["a NOSPACE alarm", withMember("b", { alarms: ["NOSPACE"] }), ["critical alarm-nospace b"]],
    ["a CORRUPT alarm", withMember("b", { alarms: ["CORRUPT"] }), ["critical alarm-corrupt b"]],
    ["quota at 81 %", withStatus("b", { dbSize: 1660n << 20n, dbSizeInUse: 1600n << 20n }), ["warn quota-near b"]],
    ["quota at 96 %", withStatus("b", { dbSize: 1970n << 20n, dbSizeInUse: 1900n << 20n }), ["critical quota-near b"]],
    [
      "half of the database free",
      withStatus("b", { dbSize: 200n << 20n, dbSizeInUse: 100n << 20n }),
      ["warn fragmented b"],
    ],
    ["half of a small database free", withStatus("b", { dbSize: 90n << 20n, dbSizeInUse: 9n << 20n }), []],
    ["a third of the database free", withStatus("b", { dbSize: 300n << 20n, dbSizeInUse: 200n << 20n }), []],
    [
      "a high quota",
      healthyCluster((one) => ({ ...one, settings: { ...one.settings, "quota-backend-bytes": String(9n << 30n) } })),
      ["warn quota-high"],
    ],
    [
      "a downgrade that was enabled but not completed",
      healthyCluster((one) => ({ ...one, status: one.status && { ...one.status, downgradeTarget: "3.5" } })),
      ["warn downgrade-open"],
    ],
    ["a learner", withStatus("b", { isLearner: true }), ["warn learner-left b"]],
    ["a lag", lagging("b", 900n), ["warn member-lags b"]],
    ["a lag of a few thousand entries", lagging("b", 4_000n), []],
    ["a lagging leader", lagging("a", 900n), ["warn leader-lags a"]],
    ["another cluster", withStatus("b", { clusterId: "ef" }), ["critical two-clusters"]],
    [
      "no leader",
      healthyCluster((one) => ({ ...one, status: one.status && { ...one.status, leaderId: "0" } })),
      ["critical no-leader"],
    ],
    ["an unreachable host", withMember("b", { unreachable: "timed out" }), ["warn host-away b"]],
    ["a wrong clock", withMember("b", { clockSkew: -3_000 }), ["warn clock-off b"]],
    ["two members on one machine", withMember("b", { machineId: "machine-a" }), ["warn same-machine"]],
    [
      "certificates due for renewal",
      withMember("b", { trust: { state: "renewal-due", daysLeft: 20, reasons: [] } }),
      ["warn certificates-due b"],
    ],
    [
      "certificates that expire in three days",
      withMember("b", { trust: { state: "renewal-due", daysLeft: 3, reasons: [] } }),
      ["critical certificates-due b"],
    ],
    [
      "expired certificates",
      withMember("b", { trust: { state: "wrong", daysLeft: -3, reasons: ["over"] } }),
      ["critical certificates-expired b"],
    ],
    [
      "certificates without a required name",
      withMember("b", { trust: { state: "wrong", daysLeft: 99, reasons: ["no name"] } }),
      ["critical certificates-wrong b"],
    ],
    [
      "a key that every user can read",
      withMember("b", { files: [{ what: "private key", path: "/k", mode: "0644" }] }),
      ["critical key-open b"],
    ],
    [
      "a key that the group can read",
      withMember("b", { files: [{ what: "private key", path: "/k", mode: "0640" }] }),
      ["warn key-open b"],
    ],
    [
      "a data folder that the group can read",
      withMember("b", { files: [{ what: "data directory", path: "/d", mode: "0750" }] }),
      ["warn data-open b"],
    ],
    ["a process that does not match the cluster file", withMember("b", { asAsked: false }), ["warn runs-otherwise b"]],
    ["Restart=always", withUnit({ restart: "always" }), ["warn restarted-for-ever b"]],
    ["Restart=no", withUnit({ restart: "no" }), ["warn not-restarted b"]],
    ["Type=simple", withUnit({ type: "simple" }), ["note not-told-ready b"]],
    ["etcd as root", withUnit({ user: "root" }), ["warn runs-as-root b"]],
    ["a unit that is not enabled", withUnit({ enabled: false }), ["warn not-enabled b"]],
    ["repeated restarts", withUnit({ restarts: 7 }), ["warn keeps-failing b"]],
    ["a low limit of open files", withUnit({ openFiles: 1024 }), ["note few-files b"]],
    ["data that was moved aside", withMember("b", { moved: ["/var/lib/etcd.removed-1"] }), ["note data-moved-aside b"]],
  ] satisfies [string, AdvisedCluster, string[]][])("%s", (_, cluster, expected) => {
    expect(reported(cluster)).toEqual(expected);
  });
});

describe("settings of one member", () => {
  it.each([
    [{ "unsafe-no-fsync": "true" }, ["critical unsafe-no-fsync b", "warn settings-differ"]],
    [{ "force-new-cluster": "true" }, ["critical force-new-cluster b", "warn settings-differ"]],
    [{ "strict-reconfig-check": "false" }, ["warn reconfig-unchecked b", "warn settings-differ"]],
    [{ "feature-gates": "CompactHashCheck=true" }, ["warn corruption-unseen b", "warn settings-differ"]],
    [{ "auto-compaction-retention": "0" }, ["warn settings-differ", "note no-auto-compaction b"]],
    [{ "election-timeout": "2000" }, ["critical timing-differs"]],
    [{ "heartbeat-interval": "300" }, ["critical timing-differs", "critical timing-refused b"]],
    [{ "peer-cert-allowed-cn": undefined }, ["warn clients-open-peer-port b", "warn settings-differ"]],
    [{ "peer-trusted-ca-file": "/pki/peers.pem", "peer-cert-allowed-cn": undefined }, ["warn settings-differ"]],
    [{ "peer-auto-tls": "true" }, ["critical peer-auto-tls b", "warn settings-differ"]],
    [{ "client-cert-auth": "false" }, ["warn settings-differ", "note client-cert-auth-off-clients b"]],
    [
      { "trusted-ca-file": undefined, "client-cert-auth": undefined },
      ["critical no-certificate-asked-of-clients b", "warn settings-differ"],
    ],
    [{ "listen-client-urls": "http://10.0.0.1:2379" }, ["critical plaintext-clients b"]],
    [{ "listen-client-urls": "https://10.0.0.1:2379,http://127.0.0.1:2379" }, ["note plaintext-clients b"]],
    [{ "listen-peer-urls": "http://10.0.0.1:2380" }, ["critical plaintext-peers b"]],
    [{ "listen-metrics-urls": "http://10.0.0.1:9379" }, ["note metrics-open b"]],
    [{ "experimental-corrupt-check-time": "1h" }, ["warn settings-differ", "note spelling-ends b"]],
    [{ name: "other", "data-dir": "/elsewhere" }, []],
  ])("%j", (flags, expected) => {
    expect(reported(withFlags("b", flags))).toEqual(expected);
  });

  it("are reported once for the cluster when every member has them", () => {
    const all = healthyCluster((one) => ({ ...one, settings: { ...one.settings, "unsafe-no-fsync": "true" } }));
    expect(reported(all)).toEqual(["critical unsafe-no-fsync"]);
  });

  it("can enable the corruption checks under their old names", () => {
    const flags = { "experimental-initial-corrupt-check": "true", "experimental-compact-hash-check-enabled": "true" };
    const settings = { ...healthyMember("a").settings, "feature-gates": "", ...flags };
    const ids = advise(healthyCluster((one) => ({ ...healthyMember(one.name, "3.5.33"), settings }))).map(
      ({ id }) => id,
    );
    expect(ids).not.toContain("corruption-unseen");
  });
});

describe("members", () => {
  const silent: Partial<AdvisedMember> = { api: "silent", silence: "refused", status: undefined };

  it("that are down are critical when the quorum has no spare member", () => {
    expect(reported(withMember("b", silent))).toEqual(["critical member-down b"]);
    const five = healthyCluster();
    const more = ["d", "e"].map((name) => healthyMember(name));
    const listed = [
      ...(five.listed ?? []),
      ...more.map(({ name }) => ({ id: `1${name}`, name, isLearner: false, started: true })),
    ];
    const members = [...five.members.map((one) => (one.name === "b" ? { ...one, ...silent } : one)), ...more];
    expect(reported({ ...five, members, listed })).toEqual(["warn member-down b"]);
  });

  it.each([
    [1, ["warn single-member"]],
    [2, ["warn even-size"]],
    [3, []],
    [4, ["warn even-size"]],
    [7, []],
    [9, ["warn many-voters"]],
  ])("in a cluster of %i", (count, expected) => {
    const names = [..."abcdefghi"].slice(0, count);
    const members = names.map((name) => healthyMember(name));
    const listed = names.map((name) => ({ id: `1${name}`, name, isLearner: false, started: true }));
    expect(reported({ ...healthyCluster(), members, listed })).toEqual(expected);
  });

  it("that never started, and unexpected members, are reported", () => {
    const { listed = [], ...cluster } = healthyCluster();
    const more = [
      { id: "f00", name: "", isLearner: false, started: false },
      { id: "f01", name: "z", isLearner: true, started: true },
    ];
    expect(reported({ ...cluster, listed: [...listed, ...more] })).toEqual([
      "critical unstarted-member f00",
      "warn even-size",
      "warn unexpected-member z",
    ]);
  });
});

describe("versions", () => {
  it.each([
    ["3.7.5", []],
    ["3.6.18", []],
    ["3.5.37", []],
    ["3.6.16", ["warn read-too-wide", "note defragment-unsynced"]],
    ["3.5.33", ["note defragment-unsynced", "note snapshot-unsynced"]],
    ["3.5.30", ["warn watch-too-wide", "warn alarm-drops-roles", "warn handshake-stall", "warn crl-bypass"]],
    ["3.6.4", ["critical first-3.6"]],
    ["3.5.2", ["critical data-inconsistency-3.5"]],
    ["3.4.23", ["warn line-3.4-ended", "warn stale-reads", "warn auth-bypass"]],
  ])("%s", (version, expected) => {
    const all = inVersion(version);
    expect(all.filter((one) => expected.includes(one))).toEqual(expected);
    if (expected.length === 0) expect(all).toEqual([]);
  });

  it("that differ between members are listed", () => {
    const mixed = advise(withStatus("b", { version: "3.7.5" }));
    expect(mixed.map(({ id, severity, what }) => `${severity} ${id}: ${what}`)).toEqual([
      "warn mixed-lines: members run 3.6.18, 3.7.5",
    ]);
  });
});

describe("properties of advice", () => {
  const anything = fc
    .record(
      {
        api: fc.constantFrom<AdvisedMember["api"]>("serving", "silent", "unknown"),
        alarms: fc.subarray(["NOSPACE", "CORRUPT", "UNKNOWN"]),
        asAsked: fc.boolean(),
        clockSkew: fc.integer({ min: -9_000, max: 9_000 }),
        unreachable: fc.constantFrom("away", undefined),
      },
      { requiredKeys: ["api", "alarms"] },
    )
    .map((change): Partial<AdvisedMember> => change);

  it("is sorted by severity, and has a problem, a reason, a next step and a source", async () => {
    await law(fc.tuple(anything, anything, anything), (changes) => {
      const names = ["a", "b", "c"];
      const all = advise(healthyCluster((one) => ({ ...one, ...changes[names.indexOf(one.name)] })));
      const grades = all.map(({ severity }) => ["critical", "warn", "note"].indexOf(severity));
      expect(grades).toEqual([...grades].sort((a, b) => a - b));
      for (const one of all) for (const words of [one.what, one.why, one.do, one.source]) expect(words).not.toBe("");
      expect(JSON.parse(JSON.stringify(all))).toEqual(all);
    });
  });

  it("does not report unknown facts as problems", () => {
    const blank = (name: string): AdvisedMember => ({ name, api: "serving", alarms: [], files: [] });
    expect(advise({ now: 0, listed: undefined, members: ["a", "b", "c"].map(blank) })).toEqual([]);
  });
});
