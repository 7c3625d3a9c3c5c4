/** Advice without a cluster file. */
import { expect, it } from "vitest";
import { hazards } from "../../src/base/versions/hazards.ts";
import { advise, type Advice } from "../../src/engine/diagnosis/advice/advise.ts";
import type { AdvisedMember } from "../../src/engine/diagnosis/advice/input.ts";
import { healthyCluster } from "./healthy-cluster.ts";

const flags = " --endpoints 127.0.0.1:1";
const mebibyte = 1n << 20n;

type Change = Partial<Omit<AdvisedMember, "status">> & { readonly status?: Partial<AdvisedMember["status"]> };

/** The advice when member a has this change. */
function adviceWith(change: Change): Advice[] {
  const cluster = healthyCluster(({ name, api, alarms, status }) => {
    const own = name === "a" ? change : {};
    return { name, api, alarms, files: [], ...own, status: status && { ...status, ...own.status } };
  });
  return advise({ ...cluster, site: { access: "connection", quorateWords: flags.trim().split(" "), members: [] } });
}

const idsWith = (change: Change): string[] => adviceWith(change).map(({ id }) => id);

it("a healthy cluster gets only the note about its hosts", () => {
  expect(idsWith({})).toEqual(["hosts-not-checked"]);
});

it("every advised command works without hosts, and repeats the flags", () => {
  const ranges = hazards.flatMap(({ version = [], running = [] }) => [...version, ...running]);
  const changes: Change[] = [
    { alarms: ["NOSPACE", "CORRUPT"] },
    { api: "silent", silence: "refused" },
    { status: { dbSize: 2000n * mebibyte, downgradeTarget: "3.5" } },
    ...ranges.map(({ from = "3.1.6" }) => ({ status: { version: from } })),
  ];
  const steps = changes.flatMap(adviceWith).map((advice) => advice.do);
  const commands = new Set(steps.flatMap((step) => step.match(/(?<=`quorate )[^`]*/g) ?? []));
  expect([...commands].sort()).toEqual(
    ["compact", "defrag", "hash-check", "recover-space", "upgrade --check"].map((verb) => verb + flags),
  );
  expect(steps.filter((step) => step.includes("cluster file"))).toEqual([]);
});

const full = { dbSize: 2040n * mebibyte, dbSizeInUse: 900n * mebibyte };
const verbsIn = (advice: readonly Advice[]): string[] => [
  ...new Set(advice.flatMap(({ commands = [] }) => commands.map((argv) => argv.join(" ").replace(flags, "")))),
];

it("under the alarm NOSPACE, all advice about the size has one command", () => {
  expect(verbsIn(adviceWith({ alarms: ["NOSPACE"], status: full }))).toEqual(["quorate recover-space"]);
});

it.each([
  [1, [], ["quorate compact", "quorate defrag --accept-downtime"]],
  [1, ["NOSPACE"], ["quorate recover-space"]],
  [2, ["NOSPACE"], ["quorate recover-space --accept-downtime"]],
])("%i voters with the alarms %j get the flag that their pause needs", (count, alarms, commands) => {
  const cluster = healthyCluster((one) => ({ ...one, alarms, status: one.status && { ...one.status, ...full } }));
  const advice = advise({
    ...cluster,
    members: cluster.members.slice(0, count),
    listed: cluster.listed?.slice(0, count),
  });
  expect(verbsIn(advice.filter(({ id }) => /quota-near|fragmented|nospace/.test(id)))).toEqual(commands);
});

it.each([
  ["unknown", 0n, "quota-unknown"],
  ["disabled", -1n, "quota-high"],
])("a quota that is %s is not taken for etcd's default", (_, dbSizeQuota, id) => {
  const size = 2040n * mebibyte;
  expect(idsWith({ status: { dbSize: size, dbSizeInUse: size, dbSizeQuota } })).toEqual([id, "hosts-not-checked"]);
});

it("what etcd 3.1 does not report is neither lag nor free space", () => {
  const status = {
    version: "3.1.6",
    raftIndex: 5_900n,
    raftAppliedIndex: 0n,
    dbSize: 500n * mebibyte,
    dbSizeInUse: 0n,
  };
  expect(idsWith({ status }).filter((id) => /lags|fragmented/.test(id))).toEqual([]);
});
