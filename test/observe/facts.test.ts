/**
 * Facts from an observation. Something unknown never counts as absent.
 * @module-tag slow
 */
import { describe, expect, it } from "vitest";
import type { DataFact, HostObservation } from "../../src/adapters/host/host.ts";
import { EtcdError } from "../../src/adapters/etcd/cluster.ts";
import { memberIdOf } from "../../src/adapters/etcd/identity.ts";
import { equal, factsAbout, type Facts, type MemberFacts } from "../../src/engine/observe/facts.ts";
import { factsOf, plannedClusterId } from "../../src/engine/observe/facts-of.ts";
import { markerText, readMarker } from "../../src/engine/observe/member-marker.ts";
import type { Observation } from "../../src/engine/observe/observation.ts";
import { quorum, formatQuorum } from "../../src/engine/observe/quorum.ts";
import { survey, type Survey } from "../../src/jobs/run/survey/survey.ts";
import { attempt } from "../fake/attempt.ts";
import { FakeWorld } from "../fake/fake-world.ts";
import { sampleSpec } from "../fake/sample-spec.ts";

const spec = sampleSpec();

async function formedSurvey(): Promise<{ readonly world: FakeWorld; readonly surveyed: Survey }> {
  const world = new FakeWorld(spec);
  await attempt(world);
  return { world, surveyed: await survey(spec, world.session()) };
}

const facts = (observation: Observation): Facts => factsOf(spec, observation, ["3.5.30"], undefined);

function withHost(
  observation: Observation,
  name: string,
  change: (host: Extract<HostObservation, { reach: "reachable" }>) => Partial<HostObservation>,
): Observation {
  const host = observation.hosts[name];
  if (host?.reach !== "reachable") throw new Error(`${name} was not observed`);
  return { ...observation, hosts: { ...observation.hosts, [name]: { ...host, ...change(host) } as HostObservation } };
}

const silent = (observation: Observation): Observation => ({
  ...observation,
  etcd: Object.fromEntries(
    Object.keys(observation.etcd).map((name) => [name, { state: "silent" as const, why: "refused", kind: "refused" }]),
  ),
});

describe("facts", () => {
  it("about an unreachable host are unknown", async () => {
    const { world } = await formedSurvey();
    world.machine("b").powerOff();
    const { observation } = await survey(spec, world.session());
    expect(facts(observation).members["b"]).toMatchObject({
      reachable: "no",
      user: "unknown",
      data: "unknown",
      process: "unknown",
      marker: "unknown",
      trust: "unknown",
    });
  });

  it("distinguish an API that was not asked from one that did not answer", async () => {
    const world = new FakeWorld(spec);
    const { observation } = await survey(spec, world.session());
    expect(facts(observation).members["a"]?.serving).toBe("unknown");
    await world.operator.authority.client();
    expect(facts((await survey(spec, world.session())).observation).members["a"]?.serving).toBe("no");
  });

  it("report a member as started after it has published its client URLs", async () => {
    const { surveyed } = await formedSurvey();
    const a = surveyed.observation.etcd["a"];
    if (a?.state !== "serving" || a.listing === undefined) throw new Error("a serves");
    const members = a.listing.members.map((member) => (member.name === "c" ? { ...member, clientUrls: [] } : member));
    const etcd = { ...silent(surveyed.observation).etcd, a: { ...a, listing: { ...a.listing, members } } };
    const listed = Object.values(facts({ ...surveyed.observation, etcd }).members).map((member) => member.listed);
    expect(listed).toEqual(["started", "started", "unstarted"]);
    const without = { ...a.listing, members: members.slice(0, 2) };
    expect(
      facts({ ...surveyed.observation, etcd: { ...etcd, a: { ...a, listing: without } } }).members["c"]?.listed,
    ).toBe("absent");
  });

  it.each<[DataFact, boolean, MemberFacts["data"]]>([
    [{ kind: "absent" }, false, "absent"],
    [{ kind: "empty" }, false, "absent"],
    [{ kind: "foreign", found: ["member"] }, false, "foreign"],
    [{ kind: "foreign", found: ["member"] }, true, "unknown"],
    [
      {
        kind: "member",
        clusterId: plannedClusterId(spec),
        memberId: memberIdOf(["https://10.64.3.7:2380"], "tutorial"),
      },
      false,
      "ours",
    ],
    [{ kind: "member", clusterId: plannedClusterId(spec), memberId: "1" }, true, "ours"],
    [{ kind: "member", clusterId: plannedClusterId(spec), memberId: "1" }, false, "foreign"],
    [{ kind: "member", clusterId: "c0ffee", memberId: "1" }, false, "foreign"],
    [{ kind: "member", clusterId: "c0ffee", memberId: "1" }, true, "foreign"],
  ])("classify the data %j (running: %s) as %s", async (data, running, expected) => {
    const { surveyed } = await formedSurvey();
    const observation = withHost(surveyed.observation, "a", ({ service }) => ({
      data,
      service: { ...service, state: running ? "running" : "stopped" },
    }));
    expect(facts(observation).members["a"]?.data).toBe(expected);
  });

  it("report data of the cluster as the member's own while there is no member list", async () => {
    const { surveyed } = await formedSurvey();
    const data = { kind: "member", clusterId: plannedClusterId(spec), memberId: "1" } as const;
    const observation = withHost(surveyed.observation, "a", ({ service }) => ({
      data,
      service: { ...service, state: "stopped" },
    }));
    expect(facts(silent(observation)).members["a"]?.data).toBe("ours");
  });

  it("take the cluster ID from the members, else from the operator's records, else from member markers", async () => {
    const { surveyed } = await formedSurvey();
    const id = plannedClusterId(spec);
    const records = { clusterId: "ec0d", at: "" };
    expect(factsOf(spec, surveyed.observation, [], records).formed).toBe(id);
    expect(factsOf(spec, silent(surveyed.observation), [], records).formed).toBe("ec0d");
    expect(factsOf(spec, silent(surveyed.observation), [], undefined).formed).toBe(id);
    const bare = ["a", "b", "c"].reduce(
      (observation, name) => withHost(observation, name, () => ({ marker: undefined })),
      silent(surveyed.observation),
    );
    expect(factsOf(spec, bare, [], undefined).formed).toBe("no");
  });

  it("include unexpected members from the records while there is no member list", async () => {
    const { surveyed } = await formedSurvey();
    const unexpectedMember = {
      id: "7",
      name: "x",
      peerUrls: ["https://10.0.0.9:2380"],
      clientUrls: [],
      isLearner: false,
    };
    const known = factsOf({ ...spec, unexpected: [unexpectedMember] }, silent(surveyed.observation), [], undefined);
    expect(Object.keys(known.members)).toEqual(["a", "b", "c", "x@10.0.0.9:2380"]);
  });

  it("include the drop-ins that were disabled when the member was adopted", async () => {
    const { surveyed } = await formedSurvey();
    const adopted = { process: "1", unit: "u", config: "c", dropIns: ["/etc/x.conf"] };
    const marker = markerText({ member: "a", clusterId: plannedClusterId(spec), adopted });
    const { members } = facts(withHost(surveyed.observation, "a", () => ({ marker })));
    expect([members["a"]?.setAside, members["b"]?.setAside]).toEqual([["/etc/x.conf"], undefined]);
  });

  it("treat another cluster's data with the member's own unit as an earlier attempt until the cluster was created", async () => {
    const { surveyed } = await formedSurvey();
    const data = { kind: "member", clusterId: "c0ffee", memberId: "1" } as const;
    const before = ["a", "b", "c"].reduce(
      (observation, name) => withHost(observation, name, () => ({ marker: undefined, data })),
      silent(surveyed.observation),
    );
    expect(factsOf(spec, before, [], undefined).members["a"]?.occupied).toBeUndefined();
    expect(factsOf(spec, before, [], { clusterId: "ec0d", at: "" }).members["a"]?.occupied).toBe(true);
  });

  it("ignore the cluster ID of members that disagree about it", async () => {
    const { surveyed } = await formedSurvey();
    const b = surveyed.observation.etcd["b"];
    if (b?.state !== "serving") throw new Error("b serves");
    const observation = {
      ...surveyed.observation,
      etcd: { ...surveyed.observation.etcd, b: { ...b, status: { ...b.status, clusterId: "c0ffee" } } },
    };
    expect(factsOf(spec, observation, [], { clusterId: "ec0d", at: "" }).formed).toBe("ec0d");
  });

  it("report keys that other users can read, and an incomplete set of keys, as wrong", async () => {
    const { surveyed } = await formedSurvey();
    const key = "/etc/etcd/certificates/tutorial/live/server-key.pem";
    const open = withHost(
      surveyed.observation,
      "a",
      ({ stats }) => ({ stats: { ...stats, [key]: { ...stats[key], mode: "0640" } } }) as Partial<HostObservation>,
    );
    expect(facts(open).members["a"]?.trust).toBe("wrong");
    const half = withHost(surveyed.observation, "a", ({ stats }) => ({
      stats: Object.fromEntries(Object.entries(stats).filter(([path]) => path !== key)),
    }));
    expect(facts(half).members["a"]?.trust).toBe("wrong");
  });

  it("report a running process as up when its API does not answer", async () => {
    const { surveyed } = await formedSurvey();
    const member = facts(silent(surveyed.observation)).members["a"];
    expect([member?.process, member?.serving, member?.listed, member?.leader]).toEqual(["up", "no", "unknown", false]);
  });
});

describe("a member marker", () => {
  it.each([[undefined], [""], ["{"], ["null"], ["[]"], ['{"clusterId":7}'], ['{"member":"a"}']])(
    "that is invalid is ignored: %s",
    (text) => {
      expect(readMarker(text)).toBeUndefined();
    },
  );

  it("contains the cluster ID", () => {
    expect(readMarker('{"member":"a","clusterId":"abc"}\n')).toEqual({ clusterId: "abc" });
  });
});

describe("the quorum", () => {
  it("includes voters that run or serve, also on unreachable hosts, but no learners", async () => {
    const { surveyed } = await formedSurvey();
    const all = facts(surveyed.observation);
    const change = (name: string, member: Partial<MemberFacts>, from: Facts): Facts => ({
      ...from,
      members: { ...from.members, [name]: { ...from.members[name], ...member } as MemberFacts },
    });
    expect(quorum(all)).toEqual({ voters: 3, needed: 2, live: 3, spare: 1, connected: true });
    expect(quorum(change("a", { process: "unknown" }, all)).live).toBe(3);
    expect(quorum(change("a", { process: "unknown", serving: "no" }, all)).live).toBe(2);
    expect(quorum(change("a", { learner: true }, all))).toEqual({
      voters: 2,
      needed: 2,
      live: 2,
      spare: 0,
      connected: true,
    });
    expect(quorum(change("a", { connected: "no" }, all))).toMatchObject({ live: 2, spare: 0 });
    expect(quorum(change("a", { connected: "unknown" }, all))).toMatchObject({ live: 2, spare: 0 });
    expect(formatQuorum({ voters: 3, needed: 2, live: 3, spare: 1, connected: true })).toBe(
      "3 of 3 voters serve and are connected, 2 needed, 1 to spare",
    );
    expect(formatQuorum({ voters: 3, needed: 2, live: 1, spare: -1 })).toBe("1 of 3 voters run, 2 needed");
    expect(formatQuorum({ voters: 5, needed: 3, live: 5, spare: 2 })).toBe("5 of 5 voters run, 3 needed, 2 to spare");
  });
});

describe("equality of facts", () => {
  it("ignores undefined fields and the order of keys, as in JSON", () => {
    expect(equal({ a: 1, b: [1, { c: undefined }] }, { b: [1, {}], a: 1 })).toBe(true);
    expect(equal({ a: undefined }, {})).toBe(true);
    expect(equal([], {})).toBe(false);
    expect(equal([1], [1, undefined])).toBe(false);
    expect(equal(null, {})).toBe(false);
    expect(equal({ a: null }, {})).toBe(false);
  });
});

describe("a survey", () => {
  it("contains errors of etcd, and throws errors of quorate's code", async () => {
    const { world } = await formedSurvey();
    const session = world.session();
    const broken = {
      ...session,
      cluster: {
        ...session.cluster,
        member: () => ({ ...session.cluster.member(""), status: () => Promise.reject(new TypeError("ours")) }),
      },
    };
    await expect(survey(spec, broken)).rejects.toThrow("ours");
    const withoutMemberList = (failure: Error): typeof session => ({
      ...session,
      cluster: {
        ...session.cluster,
        member: (url) => ({ ...session.cluster.member(url), memberList: () => Promise.reject(failure) }),
      },
    });
    await expect(survey(spec, withoutMemberList(new TypeError("ours")))).rejects.toThrow("ours");
    const unlisted = await survey(spec, withoutMemberList(new EtcdError("deadline", "no answer")));
    expect(facts(unlisted.observation).members["a"]).toMatchObject({ serving: "yes", listed: "unknown" });
    const refusing = {
      ...session,
      cluster: {
        ...session.cluster,
        member: () => ({
          ...session.cluster.member(""),
          status: () => Promise.reject(new EtcdError("tls", "bad certificate")),
        }),
      },
    };
    expect((await survey(spec, refusing)).observation.etcd["a"]).toEqual({
      state: "silent",
      why: "bad certificate",
      kind: "tls",
    });
  });
});

it("factsAbout throws an error for a member that is not in the file", () => {
  const known = {} as MemberFacts;
  const facts = { members: { a: known } } as unknown as Facts;
  expect(factsAbout(facts, { name: "a" })).toBe(known);
  expect(() => factsAbout(facts, { name: "b" })).toThrow("there are no facts about b");
});
