/**
 * Which facts a watcher observes again, and which earlier ones it keeps.
 * @module-tag slow
 */
import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import { changedSources } from "../../src/engine/apply/changed-sources.ts";
import { Watcher } from "../../src/engine/apply/watcher.ts";
import type { MemberFacts } from "../../src/engine/observe/facts.ts";
import type { Observation } from "../../src/engine/observe/observation.ts";
import { survey } from "../../src/jobs/run/survey/survey.ts";
import { attempt } from "../fake/attempt.ts";
import { FakeHost } from "../fake/fake-host.ts";
import { FakeWorld } from "../fake/fake-world.ts";
import { sampleSpec } from "../fake/sample-spec.ts";

let world: FakeWorld;
let watcher: Watcher;
const member = (name: string): MemberFacts => watcher.facts().members[name] as MemberFacts;
const restart = (name: string): void => {
  const { supervisor } = world.machine(name);
  supervisor.stop();
  supervisor.start(supervisor.unit.name);
  world.etcd.settle();
  world.clock.advance(5_000);
};

/** These members stop, and are started as a run would start them. */
async function startAfter(names: readonly string[]): Promise<void> {
  for (const name of names) world.machine(name).supervisor.stop();
  for (const name of names) await watcher.look(name, "host");
  await watcher.observeCluster();
  for (const name of names) watcher.expectStart(name);
  for (const name of names) restart(name);
  for (const name of names) watcher.forget(name);
  await watcher.observeCluster();
}

beforeEach(async () => {
  world = new FakeWorld(sampleSpec());
  await attempt(world);
  // These tests are about the timer, which the members' logs would replace.
  world.etcd.logsStreams = false;
  const session = world.session();
  watcher = new Watcher({ ...(await survey(world.spec, session)), world: session });
});

afterEach(() => vi.restoreAllMocks());

describe("a watcher", () => {
  it("reports a change after it has observed the source that shows it", async () => {
    const observed = (): unknown[] => [member("b").serving, member("b").reachable, member("a").serving];
    world.machine("b").powerOff();
    expect(observed()).toEqual(["yes", "yes", "yes"]);
    await watcher.look("b", "client");
    expect(observed()).toEqual(["no", "yes", "yes"]);
    await watcher.look("b", "host");
    expect(observed()).toEqual(["no", "no", "yes"]);
    world.machine("a").powerOff();
    await watcher.observeCluster();
    expect(observed()).toEqual(["no", "no", "no"]);
  });

  it("keeps what it observed of a host while it waited for the connections", async () => {
    const session = world.session();
    watcher = new Watcher({ ...(await survey(world.spec, session)), world: session });
    const hostObserved = Promise.resolve().then(() => {
      world.machine("b").powerOff();
      return watcher.look("b", "host");
    });
    vi.spyOn(session.cluster, "peerLinks").mockImplementation(() => hostObserved.then(() => undefined));
    await watcher.observeConnections();
    expect(member("b").reachable).toBe("no");
  });

  it("keeps an open peer listener until the member is restarted", async () => {
    vi.spyOn(world.etcd, "serves").mockReturnValue(false);
    await watcher.observeCluster();
    expect([member("b").peer, member("b").serving]).toEqual(["unknown", "no"]);
    await watcher.look("b", "peer");
    expect([member("b").peer, member("b").serving]).toEqual(["yes", "no"]);
    watcher.forget("b");
    expect(member("b").peer).toBe("unknown");
  });

  it("ignores the state of the service before the expected start", async () => {
    expect(watcher.service("b")?.state).toBe("running");
    watcher.expectStart("b");
    await watcher.look("b", "host");
    expect(watcher.service("b")).toBeUndefined();
    expect(watcher.service("a")?.state).toBe("running");
    restart("b");
    await watcher.look("b", "host");
    expect(watcher.service("b")?.state).toBe("running");
    world.machine("b").powerOff();
    await watcher.look("b", "host");
    expect(watcher.service("b")).toBeUndefined();
    watcher.expectStart("b");
    world.machine("b").powerOn();
    await watcher.look("b", "host");
    expect(watcher.service("b")).toBeDefined();
  });

  it("keeps connections until they are observed again, but not after a restart", async () => {
    expect(member("b").connected).toBe("yes");
    await watcher.look("b", "client");
    expect(member("b").connected).toBe("yes");
    restart("b");
    watcher.forget("b");
    expect([member("b").serving, member("b").connected]).not.toContain("yes");
    await watcher.look("b", "client");
    expect([member("b").serving, member("b").connected]).toEqual(["yes", "unknown"]);
    await watcher.look("b", "connections");
    expect(member("b").connected).toBe("no");
    world.clock.advance(8_000);
    await watcher.look("b", "cluster");
    expect(member("b").connected).toBe("yes");
  });

  it.each([
    { after: "start", connected: "yes" },
    { after: "interruption", connected: "no" },
  ] as const)(
    "takes no connection from lines that may be older than an interruption: %j",
    async ({ after, connected }) => {
      world.etcd.logsStreams = true;
      restart("b");
      watcher.forget("b", after);
      await watcher.look("b", "cluster");
      expect(member("b").connected).toBe(connected);
      world.clock.advance(8_000);
      await watcher.look("b", "cluster");
      expect(member("b").connected).toBe("yes");
    },
  );

  it.each(["cluster", "connections"] as const)(
    "does not trust a new connection that a step relies on, even if the member started without a quorum: %s",
    async (source) => {
      await startAfter(["b", "c"]);
      await watcher.observeConnections();
      expect(member("b").connected).toBe("yes");
      await watcher.look("b", source);
      expect(member("b").connected).toBe("no");
    },
  );

  it("does not trust a new connection of a member that joins a quorum without a voter to spare", async () => {
    await startAfter(["b"]);
    await watcher.observeConnections();
    expect(member("b").connected).toBe("no");
  });

  it("takes the connections of a local member from its log too", async () => {
    world.etcd.logsStreams = true;
    const session = world.session();
    const members = world.spec.members.map((one) => ({ ...one, host: { kind: "local" } as const }));
    watcher = new Watcher({ ...(await survey(world.spec, session)), spec: { ...world.spec, members }, world: session });
    await startAfter(["b"]);
    await watcher.look("b", "connections");
    expect(member("b").connected).toBe("yes");
  });

  it.each(["ssh", "local"] as const)("waits for new connections at the end only on hosts: %s", async (kind) => {
    const session = world.session();
    const surveyed = await survey(world.spec, session);
    const members = world.spec.members.map((one) => (kind === "local" ? { ...one, host: { kind } } : one));
    const spec = { ...world.spec, members };
    watcher = new Watcher({ ...surveyed, spec, world: session });
    await startAfter(["b", "c"]);
    const { b } = watcher.proven(surveyed.observation.etcd);
    expect(b?.state === "serving" && b.links?.every(({ active }) => active)).toBe(kind === "local");
    expect(watcher.awaitsProof()).toBe(kind === "ssh");
  });

  it("does not keep the connections of another member at the same address", async () => {
    const { b } = watcher.observation().etcd;
    if (b?.state === "serving") Object.assign(b, { status: { ...b.status, memberId: "0" } });
    await watcher.look("b", "client");
    expect(watcher.observation().etcd["b"]).not.toHaveProperty("links");
  });

  it("has no connections of a member whose metrics cannot be read", () => {
    const etcd = { b: { ...watcher.observation().etcd["b"], links: undefined } } as Observation["etcd"];
    expect(watcher.proven(etcd)).toEqual(etcd);
  });

  it("reports a service whose supervisor does not tell its starts apart", () => {
    Object.assign(watcher.service("b") ?? {}, { invocation: undefined });
    watcher.expectStart("b");
    expect(watcher.service("b")?.state).toBe("running");
  });

  it("observes users and roles again", async () => {
    Object.assign(watcher.observation(), { auth: "outdated" });
    await watcher.look("b", "auth");
    expect(watcher.observation().auth).not.toBe("outdated");
  });

  it("does not observe unknown members", async () => {
    const before = watcher.observation();
    for (const source of ["host", "peer", "client"] as const) await watcher.look("x", source);
    expect(watcher.observation()).toBe(before);
    expect(await watcher.readLog("x")).toBeUndefined();
    expect(await watcher.readLog("b")).toMatchObject({ reach: "reachable" });
  });

  it("requests the log only in readLog", async () => {
    const observe = vi.spyOn(FakeHost.prototype, "observe");
    await watcher.readLog("b");
    await watcher.look("b", "host");
    expect(observe.mock.calls.map(([question]) => question.log)).toEqual([true, undefined]);
  });
});

it("changedSources names the sources that show the differences", () => {
  const now = member("b");
  const sources = (change: Partial<MemberFacts>): string[] => [...changedSources(now, { ...now, ...change })].sort();
  expect(sources({})).toEqual([]);
  expect(sources({ serving: "no", process: "stopped", leader: true, peer: "no" })).toEqual(
    now.leader ? ["client", "host", "peer"] : ["client", "cluster", "host", "peer"],
  );
  expect([...changedSources(undefined, now), ...changedSources(now, undefined)]).toEqual([]);
});
