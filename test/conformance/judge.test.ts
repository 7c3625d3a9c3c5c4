import { beforeAll, describe, expect, it } from "vitest";
import type { Evidence, Expectation } from "../../src/engine/conformance/expectation.ts";
import { deviationsFrom } from "../../src/engine/conformance/judge.ts";
import { unexpectedMembersIn } from "../../src/engine/conformance/unexpected-members.ts";
import { QuorateError } from "../../src/base/errors/errors.ts";
import type { MemberStatus } from "../../src/adapters/etcd/cluster.ts";
import type { Reachable } from "../../src/adapters/host/host.ts";
import type { Observation } from "../../src/engine/observe/observation.ts";
import type { Goal } from "../../src/engine/plan/plan.ts";
import { expectationOf, survey, type Survey } from "../../src/jobs/run/survey/survey.ts";
import { attempt } from "../fake/attempt.ts";
import { FakeWorld } from "../fake/fake-world.ts";
import { sampleSpec } from "../fake/sample-spec.ts";

/** Each test changes one thing in the observation of a healthy cluster of three. */
describe("deviationsFrom", () => {
  let surveyed: Survey;
  beforeAll(async () => {
    const world = new FakeWorld(sampleSpec());
    const { report } = await attempt(world);
    expect([report?.outcome, report?.deviations]).toEqual(["done", []]);
    surveyed = await survey(world.spec, world.session());
  });

  const judge = (
    observation: Observation,
    goal: Goal = "running",
    rest: Partial<Expectation & Evidence> = {},
  ): string[] =>
    deviationsFrom(
      { ...expectationOf(surveyed, { goal }), ...rest },
      { observation, unexpectedMembers: unexpectedMembersIn(surveyed.spec, observation), ...rest },
    ).map(({ member, expected, found }) => `${member ?? "all"}: ${expected} / ${found}`);

  const withStatus = (change: Partial<MemberStatus>): Observation => {
    const endpoint = surveyed.observation.etcd["b"];
    if (endpoint?.state !== "serving") throw new Error("b serves");
    const status = { ...endpoint.status, ...change };
    return { ...surveyed.observation, etcd: { ...surveyed.observation.etcd, b: { ...endpoint, status } } };
  };
  const withHost = (change: (host: Reachable) => Partial<Reachable>): Observation => {
    const host = surveyed.observation.hosts["b"];
    if (host?.reach !== "reachable") throw new Error("b is reachable");
    return { ...surveyed.observation, hosts: { ...surveyed.observation.hosts, b: { ...host, ...change(host) } } };
  };
  const withEndpoint = (endpoint: Observation["etcd"][string]): Observation => ({
    ...surveyed.observation,
    etcd: { ...surveyed.observation.etcd, b: endpoint },
  });
  const serving = (): Extract<Observation["etcd"][string], { state: "serving" }> => {
    const endpoint = surveyed.observation.etcd["b"];
    if (endpoint?.state !== "serving") throw new Error("b serves");
    return endpoint;
  };
  const listed = (): NonNullable<ReturnType<typeof serving>["listing"]> => {
    const { listing } = serving();
    if (listing === undefined) throw new Error("b lists the members");
    return listing;
  };
  const away = { reach: "unreachable", error: new QuorateError("E_HOST_UNREACHABLE", "no route") } as const;

  it("returns nothing for a cluster that matches the file", () => {
    expect(judge(surveyed.observation)).toEqual([]);
  });

  it.each<Goal>(["running", "recovered"])(
    "names a learner once for the goal %s, although two checks find it",
    (goal) => {
      const members = listed().members.map((entry) => ({ ...entry, isLearner: entry.name === "b" }));
      const status = { ...serving().status, isLearner: true };
      const observation = withEndpoint({ ...serving(), status, listing: { ...listed(), members } });
      expect(judge(observation, goal)).toEqual(["b: a voter / a learner"]);
    },
  );

  it.each<[string, () => Observation, string]>([
    [
      "that does not answer",
      () => withEndpoint({ state: "silent", why: "deadline", kind: "deadline" }),
      "b: to serve clients / no answer",
    ],
    [
      "that was not asked",
      () => withEndpoint({ state: "not-asked" }),
      "b: to serve clients / unknown: it was not asked",
    ],
    [
      "that refuses its status",
      () => withEndpoint({ state: "denied", why: "" }),
      "b: to serve clients / unknown: it refuses to give its status",
    ],
    ["that is a learner", () => withStatus({ isLearner: true }), "b: a voter / a learner"],
    ["without a leader", () => withStatus({ leaderId: "0" }), "b: to know a leader / none"],
    ["with another leader", () => withStatus({ leaderId: "abc" }), "all: one leader / the leaders"],
    ["of another cluster", () => withStatus({ clusterId: "abc" }), "all: one cluster / the IDs"],
    ["that lags behind", () => withStatus({ raftIndex: 9_999n, raftAppliedIndex: 5n }), "entries behind"],
    ["of another version", () => withStatus({ version: "3.5.16" }), "b: etcd 3.5.30 / etcd 3.5.16"],
    [
      "with an enabled downgrade",
      () => withStatus({ downgradeTarget: "3.5" }),
      "all: no open downgrade / a downgrade to 3.5",
    ],
    [
      "with an alarm",
      () => withEndpoint({ ...serving(), alarms: [{ memberId: "1", kind: "CORRUPT" }] }),
      "all: no alarm / the alarm CORRUPT",
    ],
    [
      "with unknown alarms",
      () => withEndpoint({ ...serving(), alarms: "unknown" }),
      "b: no alarm / unknown: it did not list its alarms",
    ],
    [
      "without a member list",
      () => withEndpoint({ ...serving(), listing: undefined }),
      "b: its member list / unknown: it did not give it",
    ],
    [
      "that is not in a member list",
      () => withEndpoint({ ...serving(), listing: { ...listed(), members: listed().members.slice(1) } }),
      "a: a member at https://10.64.3.7:2380 / not on the member list",
    ],
    [
      "that is not started in a member list",
      () =>
        withEndpoint({
          ...serving(),
          listing: { ...listed(), members: listed().members.map((one) => ({ ...one, clientUrls: [] })) },
        }),
      "a: started / on the list, never started",
    ],
    [
      "whose member list has an unexpected member",
      () =>
        withEndpoint({
          ...serving(),
          listing: {
            ...listed(),
            members: [
              ...listed().members,
              { id: "9", name: "x", peerUrls: ["https://10.9.9.9:2380"], clientUrls: [], isLearner: false },
            ],
          },
        }),
      "all: only the desired members / x at https://10.9.9.9:2380 on the list",
    ],
    [
      "without connections",
      () => ({ ...surveyed.observation, peers: { ...surveyed.observation.peers, b: [] } }),
      "b: a connection to a / none",
    ],
    [
      "with unknown connections",
      () => ({ ...surveyed.observation, peers: { ...surveyed.observation.peers, b: undefined } }),
      "b: connections to the others / unknown",
    ],
    [
      "without a process",
      () => withHost(({ service }) => ({ service: { ...service, state: "failed" } })),
      "b: a running process / failed",
    ],
    [
      "that runs with other settings",
      () => withHost(({ service }) => ({ service: { ...service, config: "abc" } })),
      "b: a process with the settings of the file",
    ],
    [
      "with another unit",
      () => withHost(({ texts }) => ({ texts: { ...texts, "/etc/systemd/system/etcd.service": "[Unit]" } })),
      "b: the unit of the file / another one, or none",
    ],
    [
      "that does not start at boot",
      () => withHost(({ service }) => ({ service: { ...service, enabled: false } })),
      "b: a unit that starts at boot / none",
    ],
    ["without a marker", () => withHost(() => ({ marker: undefined })), "b: the member marker / none"],
    ["without certificates", () => ({ ...surveyed.observation, trust: {} }), "b: certificates / none"],
    [
      "on an unreachable host",
      () => ({ ...surveyed.observation, hosts: { ...surveyed.observation.hosts, b: away } }),
      "b: a host that is as the file says / unknown: it cannot be reached",
    ],
  ])("reports a member %s", (_what, observation, expected) => {
    expect(judge(observation()).join("\n")).toContain(expected);
  });

  it('reports members that run, serve or cannot be observed for the goal "stopped"', () => {
    expect(judge(surveyed.observation, "stopped").filter((line) => /no process \/ running/.test(line))).toHaveLength(3);
    const unreachable = { ...surveyed.observation, hosts: { ...surveyed.observation.hosts, b: away } };
    expect(judge({ ...unreachable, etcd: {} }, "stopped")).toContain(
      "b: no process / unknown: its host cannot be reached",
    );
    expect(judge(unreachable, "stopped")).toContain("b: no process / it serves, and its host cannot be reached");
  });

  it('reports remaining files and processes for the goal "absent"', () => {
    const lines = judge(surveyed.observation, "absent");
    expect(lines.filter((line) => line.includes("/var/lib/etcd"))).toHaveLength(3);
    expect(
      judge({ ...surveyed.observation, hosts: {} }, "absent").filter((line) => line.includes("unknown")),
    ).toHaveLength(0);
  });

  it('reports members with uncompacted or unknown history for the goal "compacted"', () => {
    const uncompacted = { a: "answers", b: "unknown" } as const;
    expect(judge(surveyed.observation, "compacted", { compactTo: "7", uncompacted })).toEqual([
      "a: no history before revision 7 / older revisions",
      "b: no history before revision 7 / unknown: it did not answer",
    ]);
  });

  it('reports a member with different data for the goal "rebuilt", with the command that repairs it', () => {
    const evidence = { observation: surveyed.observation, unexpectedMembers: [], differing: ["b"] };
    expect(deviationsFrom(expectationOf(surveyed, { goal: "rebuilt" }), evidence)).toEqual([
      expect.objectContaining({ member: "b", found: "other data", next: "run `quorate rebuild b`" }),
    ]);
  });

  it("reports certificates that are due for renewal, and fragmented database files", () => {
    const due = {
      ...surveyed.observation.trust,
      b: { state: "renewal-due", reasons: [], foreignCa: false, notAfter: undefined } as const,
    };
    expect(judge({ ...surveyed.observation, trust: due }, "renewed")).toEqual([
      "b: new certificates / certificates that are due for renewal",
    ]);
    expect(judge(withStatus({ dbSize: 300n << 20n, dbSizeInUse: 100n << 20n }), "defragmented").join()).toContain(
      "b: a database file that is mostly in use",
    );
  });

  it.each([
    [100n, 70, 0, 0],
    [100n, 50, 400, 0],
    [100n, 50, 200, 1],
    [290n, 1, 0, 0],
  ])("judges %s of 300 MiB in use by a threshold of %i per cent and %i MiB", (used, freePercent, size, count) => {
    const observation = withStatus({ dbSize: 300n << 20n, dbSizeInUse: used << 20n });
    const threshold = { freePercent, sizeBytes: size * 2 ** 20 };
    expect(judge(observation, "defragmented", { threshold })).toHaveLength(count);
  });

  it.each<Goal>(["compacted", "keys-written"])("does not wait for a member that is down for the goal %s", (goal) => {
    expect(judge(withEndpoint({ state: "silent", why: "deadline", kind: "deadline" }), goal)).toEqual([]);
  });

  it.each<Goal>(["renewed", "defragmented", "writable", "rebuilt"])(
    "reports a member that does not answer for the goal %s",
    (goal) => {
      const observation = withEndpoint({ state: "silent", why: "deadline", kind: "deadline" });
      expect(judge(observation, goal)).toContain("b: to serve clients / no answer");
    },
  );
});
