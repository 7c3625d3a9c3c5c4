/** The step of a drill, or the reason why there is none. The leader is b unless a case names another. */
import { expect, it } from "vitest";
import { converge } from "../../src/engine/plan/converge.ts";
import { problemsIn, type Situation } from "./observed.ts";
import { otherwise } from "./world-of.ts";

function planned(given: Situation): string {
  const situation = { ...given, request: { goal: "drilled", ...given.request } } as const;
  const { request, facts } = otherwise(situation);
  const units = request.spec.members.map(
    ({ name, paths }) => [name, { texts: { [paths.unit]: `QUORATE_CONFIG=${facts.members[name]?.config}` } }] as const,
  );
  const hosts = { ...Object.fromEntries(units), ...given.hosts };
  const { stages, problems } = converge(request, facts, problemsIn({ ...situation, hosts }));
  return [
    ...stages.flatMap(({ steps }) => steps.map((one) => `${one.kind} ${one.member}${"to" in one ? ` ${one.to}` : ""}`)),
    ...problems.flatMap(({ severity, code, message }) => (severity === "refuse" ? `${code} ${message}` : [])),
  ].join("; ");
}

const [follower, transfer] = [{ fault: "kill-follower" }, { fault: "transfer-leadership" }] as const;
const adopted = { unit: "old", adopted: { unit: "old", config: "" }, releases: {}, trust: "none" } as const;

it.each<[string, Situation, string]>([
  ["no fault is named", {}, "kill-member b"],
  ["a follower is to be killed", { request: follower }, "kill-member c"],
  ["the first member leads", { request: follower, members: "level (leads); level; level" }, "kill-member b"],
  ["the last member leads", { request: follower, members: "level; level; level (leads)" }, "kill-member a"],
  ["a follower is named", { request: { ...follower, only: ["a"] } }, "kill-member a"],
  ["leadership is to be transferred", { request: transfer, of: { b: { trust: "wrong" } } }, "move-leader b c"],
  ["only another member lacks its unit", { hosts: { a: { texts: {} } } }, "kill-member b"],
  ["there is no TLS", { spec: { tls: undefined }, of: { all: { trust: "none", listedPeerUrl: "" } } }, "kill-member b"],
  ["the member was adopted with its own files", { of: { b: adopted } }, "kill-member b"],
  ["a former member is left", { change: "remove 1", members: "level; level (leads); level; removed" }, "kill-member b"],
  ["the leader is to freeze", { request: { fault: "freeze-leader" } }, "freeze-member b"],
  ["the leader is to be isolated", { request: { fault: "isolate-leader" } }, "isolate-member b"],
  ["a follower is to be isolated", { request: { fault: "isolate-follower" } }, "isolate-member c"],
  ["data is to be lost", { request: { fault: "lose-data" } }, "schedule-return c; stop-member c; move-aside c"],
])("a drill is planned when %s", (_, situation, step) => expect(planned(situation)).toBe(step));

it.each<[string, Situation, RegExp]>([
  ["the leader is named as a follower", { request: { ...follower, only: ["b"] } }, /^E_DRILL b is not a follower/],
  ["a follower is named as the leader", { request: { only: ["a"] } }, /^E_DRILL a is not a leader/],
  ["no member leads", { request: follower, members: "level; level; level" }, /^E_DRILL .* no leader/],
  [
    "no member of the file can take over",
    { request: transfer, change: "remove 2", members: "level (leads); level; level" },
    /^E_DRILL/,
  ],
  ["one of five lags", { members: "level; level (leads); level; level; lagging" }, /^E_NO_SPARE e /],
  ["a member is a learner", { members: "level; level (leads); level; learner" }, /^E_NO_SPARE d /],
  ["a former voter hangs", { change: "remove 1", members: "level; level (leads); level; hung" }, /^E_NO_SPARE d /],
  ["there are two voters", { members: "level; level (leads)" }, /^E_NO_SPARE a drill needs a voter to spare/],
  ["there is an alarm", { facts: { alarms: ["CORRUPT a"] } }, /^E_DRILL the cluster has an alarm/],
  ["a database is full", { of: { a: { belowQuota: "no" } } }, /^E_DRILL the cluster has an alarm/],
  ["the unit has changed", { hosts: { b: { texts: {} } } }, /^E_NOT_AS_WANTED b runs with another unit/],
  ["the host is not observed", { of: { b: { process: "unknown", data: "unknown" } } }, /^E_NOT_SERVING b [^;]*$/],
  ["the certificates are wrong", { of: { b: { trust: "wrong" } } }, /^E_DRILL b .* certificates/],
  [
    "besides, the file has new settings",
    { change: "settings", of: { b: { trust: "wrong", config: "old" } } },
    /^E_DRILL b/,
  ],
  ["the binaries are missing", { of: { b: { releases: {} } } }, /^E_DRILL b .* binaries/],
  ["the data is missing", { of: { b: { ...adopted, data: "absent" } } }, /^E_DRILL b .* data files/],
  ["another cluster uses a member's paths", { of: { c: { occupied: true } } }, /^E_FOREIGN_ETCD/],
  ["a host is to be lost, and there is no spare", { request: { fault: "lose-host" } }, /^E_DRILL_PLACE no spare/],
  ["the leader is to lose its data", { request: { fault: "lose-data", only: ["b"] } }, /^E_DRILL b is not a follower/],
  [
    "two voters are to bear a freeze",
    { members: "level; level (leads)", request: { fault: "freeze-leader" } },
    /^E_NO_SPARE/,
  ],
])("a drill is refused when %s", (_, situation, refusal) => expect(planned(situation)).toMatch(refusal));
