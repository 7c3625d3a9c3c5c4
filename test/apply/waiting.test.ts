/** A wait ends with the effect, a timeout, a failed process, a lost quorum, or missing connections. */
import { describe, expect, it } from "vitest";
import { QuorumWatch } from "../../src/engine/apply/quorum-watch.ts";
import { Connecting } from "../../src/engine/apply/wait-for-connections.ts";
import { missing, waitForEffect, waitForGuard } from "../../src/engine/apply/wait.ts";
import { QuorateError } from "../../src/base/errors/errors.ts";
import { withMember, type Facts, type MemberFacts } from "../../src/engine/observe/facts.ts";
import type { Step } from "../../src/engine/steps/kinds.ts";
import { sampleSpec } from "../fake/sample-spec.ts";
import { stepOf } from "../properties/arbitrary/step.ts";
import { otherwise, type Otherwise } from "../plan/world-of.ts";
import { stubs, type Lookup, type Stubs } from "./stub-watcher.ts";

const spec = sampleSpec();
const [, b] = spec.members;
if (b === undefined) throw new Error("the sample has three members");
/** A wait asks for the same facts thousands of times. */
const built: Record<string, Facts> = {};
const facts = (of: Otherwise["of"] = {}, more: Partial<Facts> = {}): Facts =>
  (built[JSON.stringify([of, more])] ??= otherwise({ members: "level (leads); level; level", of, facts: more }).facts);
const gone = { process: "stopped", serving: "no" } as const;

describe("a quorum", () => {
  const watched = async (of: NonNullable<Otherwise["of"]>, ...times: number[]): Promise<string[]> => {
    const all = stubs({ facts: () => facts(of) });
    const { clock, notes } = all;
    const watch = new QuorumWatch("a", all);
    for (const time of times) {
      clock.now = time;
      await watch.look();
    }
    return notes;
  };
  it("is observed once a second", async () => {
    expect(await watched({}, 999, 1_000, 1_999, 2_000)).toEqual(["around", "around"]);
  });
  it("is observed on the hosts only while too few members answer", async () => {
    const hung = { serving: "no" } as const;
    expect(await watched({ b: hung }, 1_000)).toEqual(["around"]);
    expect(await watched({ b: hung, c: hung }, 1_000)).toEqual(["around", "b host", "c host"]);
    expect(await watched({ b: hung, c: { ...hung, learner: true } }, 1_000)).toEqual(["around", "b host"]);
  });
  it("is reported once when it is lost and once when it is restored", async () => {
    let of: NonNullable<Otherwise["of"]> = { b: gone, c: gone };
    const all = stubs({ facts: () => facts(of) });
    const watches = [new QuorumWatch("a", all), new QuorumWatch("b", all)];
    const look = async (): Promise<void> => {
      all.clock.now += 1_000;
      for (const watch of watches) await watch.look();
    };
    await look();
    await look();
    expect(all.events).toEqual([{ type: "quorum-lost", members: ["b", "c"], waitsMilliseconds: 15_000 }]);
    of = { b: gone, c: { learner: true } };
    await look();
    expect(all.events).toHaveLength(1);
    of = { c: gone };
    await look();
    await look();
    expect(all.events.slice(1)).toEqual([{ type: "quorum-restored" }]);
  });
  it("ends the wait after it was lost for fifteen seconds, and the stopped members are named", async () => {
    const lost = { b: gone, c: { ...gone, process: "unknown", reachable: "no" } } as const;
    await expect(watched(lost, 1_000, 15_999)).resolves.toHaveLength(6);
    await expect(watched(lost, 1_000, 16_000)).rejects.toMatchObject({
      message: "the cluster has lost its quorum during this step: b does not run, the host of c cannot be reached",
    });
  });
});

describe("a started member", () => {
  const names = ["a", "b", "c"];
  const links = (from: string, dialled: boolean): object[] =>
    names.filter((to) => to !== from).map((to) => ({ from, to, active: dialled, disconnects: 0 }));
  const listing = { members: names.map((id) => ({ id, name: id, peerUrls: [`https://${id}`], clientUrls: [] })) };
  const serving = (id: string, dialled: boolean): object => ({
    ...{ state: "serving", status: { memberId: id }, listing, links: links(id, dialled) },
  });
  const cut = { a: serving("a", true), b: serving("b", false), c: serving("c", true) };
  const host = (logTail: string[], proxies: string[] = []): Lookup["hosts"] => ({
    b: { reach: "reachable", data: { kind: "member", memberId: "b" }, service: { logTail, proxies } },
  });
  const observed = async (lookup: Partial<Lookup>, of: Partial<MemberFacts>, ...times: number[]): Promise<Stubs> => {
    const all = stubs({ facts: () => facts({ b: { connected: "no", ...of } }), etcd: cut, hosts: host([]), ...lookup });
    const connecting = new Connecting("b", all.world, all.watcher);
    for (const time of times) {
      all.clock.now = time;
      await connecting.look(["connections"]);
    }
    return all;
  };
  const failure = async (lookup: Partial<Lookup>, of: Partial<MemberFacts> = {}): Promise<QuorateError> =>
    observed(lookup, of, 1_000, 31_000).then(
      () => new QuorateError("E_REFUSED", "nothing failed"),
      (error: unknown) => error as QuorateError,
    );
  const reason = async (lookup: Partial<Lookup>, of: Partial<MemberFacts> = {}): Promise<string> =>
    (await failure(lookup, of)).message.replace(/^.*?directions: /, "");

  it("is not asked about its connections unless a step waits for them", async () => {
    const { watcher, world, clock, notes } = stubs({ facts: () => facts() });
    const connecting = new Connecting("b", world, watcher);
    clock.now = 5_000;
    await connecting.look(["client"]);
    expect(notes).toEqual([]);
  });

  it("must be connected within thirty seconds after its first answer", async () => {
    expect((await observed({}, {}, 1_000, 30_999)).notes).toEqual(["connections", "connections"]);
    await expect(observed({}, {}, 1_000, 31_000)).rejects.toMatchObject({ code: "E_NOT_CONNECTED" });
    const silent = { serving: "no", peer: "no" } as const;
    expect((await failure({}, silent)).message).toBe("nothing failed");
    expect((await failure({}, { ...silent, peer: "yes" })).code).toBe("E_NOT_CONNECTED");
    expect((await failure({}, { serving: "yes", peer: "no" })).code).toBe("E_NOT_CONNECTED");
    expect((await failure({ tlsError: "expired" }, silent)).code).toBe("E_NOT_CONNECTED");
    const reached = { a: serving("a", true), b: { state: "silent" }, c: serving("c", true) };
    expect((await failure({ etcd: reached }, { ...silent, peer: "yes" })).message).toBe("nothing failed");
    const unreached = { ...reached, a: serving("a", false) };
    expect(await reason({ etcd: unreached }, { ...silent, peer: "yes" })).toMatch(
      /^a → b \(https:\/\/b\): not connected$/,
    );
    expect(await reason({ etcd: unreached, hosts: {} }, { ...silent, peer: "yes" })).toBe("nothing failed");
    expect(await reason({ etcd: { b: { ...serving("b", true), listing: undefined } } })).toMatch(
      /^its connections are unknown$/,
    );
  });

  it("fails with the pairs that are not connected", async () => {
    expect(await reason({})).toBe("b → a (https://a): not connected; b → c (https://c): not connected");
  });

  it("fails with the last relevant lines of its log", async () => {
    const found = async (...log: string[]): Promise<unknown> => (await failure({ hosts: host(log) })).details.found;
    const lines = ["1", "2", "3", "4", "5", "6"];
    expect(await found(...lines)).toBe("2\n3\n4\n5\n6");
    expect(await found(...lines, "tls: bad", "7", "i/o timeout", "8")).toBe("tls: bad\ni/o timeout");
  });
});

describe("an effect", () => {
  const step = (kind: Step["kind"], change: object = {}): Step => ({ ...stepOf(kind, spec, b), ...change });

  it("is checked in the source that shows it", () => {
    expect(missing(step("disarm-alarm"), facts({}, { alarms: ["NOSPACE c"] }))).toEqual(["cluster"]);
    expect(missing(step("cancel-downgrade"), facts({}, { downgrade: "3.5" }))).toEqual(["cluster"]);
    expect(missing(step("put-role"), facts())).toEqual(["auth"]);
    expect(missing(step("move-leader"), facts({ a: { leader: false }, b: { leader: false } }))).toEqual(["cluster"]);
    expect(missing(step("remove-member"), facts())).toEqual(["cluster"]);
    expect(missing(step("restart-member"), facts())).toEqual([]);
  });

  const start = step("start-member", { bootstrap: undefined });
  const stopped = { b: { ...gone, caughtUp: "no", connected: "no", config: "", peer: "no" } } as const;
  const failure = async (service: object, one = start, lookup: Partial<Lookup> = {}): Promise<QuorateError> => {
    const hosts = { b: { reach: "reachable", service: { state: "starting", restarts: 0, logTail: [], ...service } } };
    const { world, watcher, clock, emit } = stubs({ facts: () => facts(stopped), hosts, ...lookup });
    clock.now = 50_000;
    return waitForEffect(one, ["host", "peer", "client"], { world, watcher, emit, keepsQuorum: false }).then(
      () => new QuorateError("E_REFUSED", "the effect was observed"),
      (error: unknown) => error as QuorateError,
    );
  };

  it("fails at once when the process has failed", async () => {
    expect(await failure({ state: "failed" })).toMatchObject({
      message: "etcd on b exited right after its start",
      details: { found: "" },
    });
    expect((await failure({ restarts: 3 })).message).toBe("etcd on b was restarted 3 times");
    expect((await failure({ restarts: 2 })).code).toBe("E_NO_EFFECT");
    const full = await failure({ state: "failed", logTail: ["no space left on device"] });
    expect([full.message, full.next]).toEqual([
      "etcd on b exited right after its start: its disk is full",
      "free at least 512 MiB on the disk of b (see `df -h /var/lib/etcd`, and -i for inodes), without deleting etcd's files, and run the same command again",
    ]);
    expect((await failure({ state: "failed" })).details).not.toHaveProperty("next");
    expect((await failure({ state: "failed" }, step("trust-cas"))).code).toBe("E_NO_EFFECT");
  });

  it("fails after the timeout with the facts that differ", async () => {
    const late = await failure({ logTail: ["one", "two"] });
    expect(late.message).toBe('"start etcd" did not take full effect within 90 s: etcd is not seen to run');
    expect(late.details.found).toBe("one\ntwo");
    const error = new QuorateError("E_HOST_UNREACHABLE", "timed out");
    const away = await failure({}, start, { hosts: { b: { reach: "unreachable", error } } });
    expect([away.code, away.message, away.details.where]).toEqual(["E_HOST_UNREACHABLE", "timed out", "b"]);
  });

  describe("of a fault that lasts 28 s", () => {
    const connectedAfter = (kind: Step["kind"], milliseconds: number): Promise<string | undefined> => {
      const all: Stubs = stubs({ facts: () => facts(all.clock.now < milliseconds ? { b: { connected: "no" } } : {}) });
      return waitForEffect(step(kind, { seconds: 28 }), ["connections"], { ...all, keepsQuorum: false });
    };

    it("may come as much later after a cut, since TCP doubles its pauses", async () => {
      await expect(connectedAfter("isolate-member", 58_000)).resolves.toBeUndefined();
      await expect(connectedAfter("isolate-member", 65_000)).rejects.toMatchObject({ code: "E_NOT_CONNECTED" });
    });

    it("has the usual limit after a freeze, and the failure does not speak of a start", async () => {
      await expect(connectedAfter("freeze-member", 35_000)).rejects.toMatchObject({
        code: "E_NOT_CONNECTED",
        message: expect.stringMatching(/^b is still not connected/),
      });
    });
  });

  it("of a start that neither fails nor serves shows the log", async () => {
    const all = stubs({ facts: () => facts(stopped) });
    const host = { reach: "reachable", service: { logTail: ["ping: bad address"] } };
    const watcher = Object.assign(all.watcher, { readLog: async () => host });
    await expect(waitForEffect(start, ["peer"], { ...all, watcher, keepsQuorum: false })).rejects.toMatchObject({
      details: { found: "ping: bad address" },
    });
  });

  it("is checked ten times a second when only the host is observed", async () => {
    const { world, watcher, clock, notes, emit } = stubs({ facts: () => facts(clock.now > 200 ? {} : stopped) });
    await waitForEffect(start, ["host"], { world, watcher, emit, keepsQuorum: false });
    expect(notes).toEqual(["b host", "b host", "b host"]);
  });

  it("of a member that starts together with others is first checked after a delay", async () => {
    const looks = async (together: boolean): Promise<number> => {
      let now = facts(stopped);
      const { world, watcher, clock, notes, emit } = stubs({ facts: () => (clock.now < 150 ? now : facts()) });
      now = facts(stopped);
      await waitForEffect({ ...start, together } as never, ["peer"], { world, watcher, emit, keepsQuorum: false });
      return notes.length;
    };
    expect(await looks(true)).toBe(0);
    expect(await looks(false)).toBeGreaterThan(10);
  });
});

describe("a guard", () => {
  const start = stepOf("start-member", spec, b);
  const waiting = async (step: Step, until: number, keepsQuorum = false): Promise<[string[], number]> => {
    const before = withMember(facts({ b: { ...gone, data: "foreign", caughtUp: "no" } }), "b", {});
    const { world, watcher, clock, notes, emit } = stubs({ facts: () => (clock.now < until ? before : facts()) });
    await waitForGuard(step, before, { world, watcher, emit, keepsQuorum });
    return [notes, clock.now];
  };

  it("observes a host once a second", async () => {
    const [notes, took] = await waiting(start, 3_500);
    expect(notes.filter((one) => one === "b host")).toHaveLength(Math.floor(took / 1_000));
    expect(notes.filter((one) => one === "around")).toEqual([]);
  });
  it("also observes the cluster when the plan keeps the quorum", async () => {
    const [notes] = await waiting(start, 3_500, true);
    expect(notes.filter((one) => one === "around").length).toBeGreaterThan(1);
  });
  it("refuses after its timeout", async () => {
    await expect(waiting(start, Infinity)).rejects.toMatchObject({ code: "E_DATA_FOREIGN" });
  });
});
