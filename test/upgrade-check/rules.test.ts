/** The verdict and the words of a check, from what was seen. The e2e files beside this one judge with real etcd. */
import { expect, test } from "vitest";
import { messageOf } from "../../src/adapters/etcd/wal/fields.ts";
import { cutOffEntry, isCutOffEntry } from "../../src/data/salvage/cut-off.ts";
import type { SeenMember, SeenUpgrade, Setting } from "../../src/engine/upgrade/check.ts";
import { judgeUpgrade } from "../../src/engine/upgrade/judge-upgrade.ts";
import { flagsToTry, unknownFlags } from "../../src/engine/upgrade/settings.ts";
import { askedVersion, targetAfter } from "../../src/engine/upgrade/target.ts";
import type { Site } from "../../src/platforms/site.ts";

const listed = [{ id: "a", name: "etcd-0", peerUrls: ["http://a:2380"], clientUrls: [], isLearner: false }];
const v2 = { keys: [], hiddenKeys: [], users: [], roles: [], isAuthEnabled: false };
const database = { members: listed, removed: [], clusterVersion: "3.5.0", revision: 9n, isAuthEnabled: false };

const whole: SeenMember = {
  name: "etcd-0",
  id: "a",
  version: "3.5.35",
  live: { errors: [], downgradeTarget: "", servesV2: false, v2Writes: 0, v2Watchers: 0 },
  settings: { flags: {}, isComplete: true },
  database,
  log: { v2, v2Requests: 0, oldEntries: 0 },
  trial: { kind: "started", memberIds: ["a"] },
};

const plain: Site = { access: "connection", quorateWords: [], members: [{ name: "etcd-0", id: "a" }] };

function judge(member: Partial<SeenMember>, more: Partial<SeenUpgrade> = {}, site = plain) {
  const seen = { asked: "3.6", to: "3.6.16", program: { version: "3.6.16" }, listed, accepted: [] };
  const members = [{ ...whole, ...member }];
  return judgeUpgrade({ ...seen, v2Access: { url: undefined, flags: [] }, members, ...more }, site);
}

const settings = (flags: Record<string, string>, source: Setting["source"] = "command line") => ({
  flags: Object.fromEntries(Object.entries(flags).map(([name, value]) => [name, { value, source }])),
  isComplete: true,
});

test("a member of which all was seen is ready", () => {
  expect(judge({}).verdict).toBe("ready");
});

test.each(["live", "settings", "database", "log", "trial"] as const)("without its %s, it is not", (part) => {
  expect(judge({ [part]: undefined }).verdict).toBe("not-fully-checked");
});

test("nor is it when another patch than the named one was tried, or none", () => {
  expect(judge({}, { asked: "3.6.14", to: "3.6.14" }).unseen[0]?.what).toContain("3.6.16 was tried in its place");
  const offline = judge({ trial: undefined }, { to: "3.6.999", program: { why: "no network", remedies: [] } });
  expect([offline.verdict, offline.to]).toEqual(["not-fully-checked", "3.6"]);
});

test.each([
  ["a new version with a known fault", {}, { asked: "3.6.4", to: "3.6.4" }, "first-3.6"],
  ["other members after the trial", { trial: { kind: "started", memberIds: ["a", "b"] } }, {}, "trial-failed"],
  ["a member that is recorded as removed", { database: { ...database, removed: ["a"] } }, {}, "stored-members"],
  ["an alarm", { live: { ...whole.live, errors: ["memberID:10 alarm:NOSPACE "] } }, {}, "unhealthy"],
  [
    "authentication on the way to 3.5",
    { version: "3.4.23", database: { ...database, isAuthEnabled: true } },
    { asked: "3.5", to: "3.5.35" },
    "auth-across-3.5",
  ],
])("%s blocks", (_, member, more, id) => {
  expect(judge(member as Partial<SeenMember>, more).obstacles.map((one) => one.id)).toEqual([id]);
});

test("a gate that the cluster file accepts only warns", () => {
  const { verdict, warnings } = judge({ version: "3.5.30" }, { accepted: ["gate-3.6"] });
  expect([verdict, warnings.map(({ id }) => id)]).toEqual(["ready", ["gate-3.6"]]);
});

test("a refused flag of a pod is changed in its StatefulSet, and in its chart's values", () => {
  const origin = { pod: "etcd-0", namespace: "shop", isFromRuntime: true, wrappers: ["kubectl"] } as const;
  const site = { ...plain, members: [{ name: "etcd-0", etcdName: "etcd-0", origin }] };
  const { next = "" } = judge({ isPod: true, settings: settings({ proxy: "off" }) }, {}, site).obstacles[0] ?? {};
  expect(next).toMatch(/kubectl .*edit .*etcd`, remove --proxy; .*the chart's values/);
});

test("the trial gets no path, listener or server of the member, and none of the flags that are refused", () => {
  const own = settings({
    "data-dir": "/d",
    "wal-dir": "/w",
    "log-outputs": "/l",
    "listen-metrics-urls": "http://0.0.0.0:2381",
    "peer-crl-file": "/c",
    "auth-token": "jwt,priv-key=/k",
    "discovery-srv": "example.com",
    "experimental-distributed-tracing-address": "example.com:4317",
    "force-new-cluster": "true",
    "enable-v2": "true",
    "max-txn-ops": "500",
  });
  expect(flagsToTry(own, "3.6.16")).toEqual(["--max-txn-ops=500"]);
  expect(unknownFlags(settings({ "audit-path": "/a", v: "2" }), "3.6.16")).toEqual(["--audit-path"]);
});

test("a peer URL that etcd would read, and that is not replaced, is noticed", () => {
  const isCutOff = (json: string) =>
    isCutOffEntry(cutOffEntry({ isChange: true, data: messageOf(1n, 0n, 10n, Buffer.from(json)) }));
  expect(isCutOff('{"id":10,"peerURLs":["http://10.0.0.1:2380"]}')).toBe(true);
  expect(isCutOff('{"id":10,"PEERURLS":["http://10.0.0.1:2380"]}')).toBe(false);
  expect(isCutOff('{"id":10,"peerURLs": ["http://10.0.0.1:2380"]}')).toBe(false);
});

test("the default is the next minor version, and a downgrade or a word is refused", () => {
  expect([targetAfter("3.5.30", undefined), targetAfter("3.5.30", askedVersion(" v3.6.5"))]).toEqual(["3.6", "3.6.5"]);
  expect(() => targetAfter("3.6.16", "3.5")).toThrow("--check is for upgrades");
  expect(() => targetAfter("3.7.3", undefined)).toThrow("no newer minor version");
  expect(() => askedVersion("latest")).toThrow("--to names no version");
});

const fault = { member: "etcd-0", flag: "peer-cert-file", path: "/p.crt", reason: "is odd", mend: "replace" } as const;
const connected = { kind: "connected", versions: ["3.5.35", "3.6.16"] } as const;
const leftOut = { kind: "left-out", reason: "no namespace" } as const;

test.each([
  ["real peers overrule a rule", { faults: [fault], peerTrial: connected }, "ready", []],
  [
    "real peers say nothing about clients",
    { faults: [{ ...fault, flag: "cert-file" }], peerTrial: connected },
    "blocked",
    [],
  ],
  [
    "peers without a result are not ready",
    { peerTrial: { kind: "undecided", reason: "late" } as const },
    "not-fully-checked",
    [],
  ],
  ["without a namespace, a rule blocks", { faults: [fault], peerTrial: leftOut }, "blocked", []],
  ["without a namespace, the check says so", { peerTrial: leftOut }, "ready", ["certificates-untried"]],
  [
    "so it does without the old version",
    { peerTrial: { ...connected, versions: ["3.6.16"] } },
    "ready",
    ["certificates-untried"],
  ],
  [
    "a certificate that was not read is not ready",
    { unread: [{ member: "etcd-0", paths: ["/p.crt"] }] },
    "not-fully-checked",
    [],
  ],
])("%s", (_, seen, verdict, warnings) => {
  const check = judge({}, { certificates: { faults: [], unread: [], ...seen } });
  expect([check.verdict, check.warnings.map(({ id }) => id)]).toEqual([verdict, warnings]);
});

test.each([
  ["true", "blocked"],
  ["false", "ready"],
])("an ignored variable for TLS with the value %s: %s", (value, verdict) => {
  const ignored = settings({ "experimental-peer-skip-client-san-verification": value }, "environment");
  const to = { asked: "3.7", to: "3.7.3", program: { version: "3.7.3" } };
  expect(judge({ version: "3.6.16", settings: ignored }, to).verdict).toBe(verdict);
});
