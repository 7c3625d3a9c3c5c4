/** Which facts a watcher observes again, and which earlier ones it keeps. */
import { beforeEach, describe, expect, it, vi } from "vitest";
import { changedSources, Watcher } from "../../src/apply/watcher.js";
import type { MemberFacts } from "../../src/observe/facts.js";
import { survey } from "../../src/use-cases/survey.js";
import { attempt } from "../fake/attempt.js";
import { FakeHost } from "../fake/fake-host.js";
import { FakeWorld } from "../fake/fake-world.js";
import { sampleSpec } from "../fake/sample-spec.js";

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

beforeEach(async () => {
  world = new FakeWorld(sampleSpec());
  await attempt(world);
  const session = world.session();
  watcher = new Watcher({ ...(await survey(world.spec, session)), world: session });
});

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
