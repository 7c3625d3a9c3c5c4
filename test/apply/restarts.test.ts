import { describe, expect, it } from "vitest";
import { dialTimeoutOf, Restarts } from "../../src/engine/apply/restarts.ts";
import type { PeerLink } from "../../src/adapters/etcd/cluster.ts";
import { connectedMembers } from "../../src/engine/observe/connections.ts";
import type { EndpointObservation, Observation } from "../../src/engine/observe/observation.ts";
import { sampleSpec } from "../fake/sample-spec.ts";

const names = ["a", "b", "c"];
const link = (from: string, to: string, change: Partial<PeerLink> = {}): PeerLink => ({
  ...{ from, to, active: true, disconnects: 0 },
  ...change,
});

/** Observations of serving members, connected except for these changes; silent ones do not report connections. */
const observed = (changes: readonly PeerLink[] = [], silent: readonly string[] = []): Observation["etcd"] =>
  Object.fromEntries(
    names.map((name) => {
      const links = names.filter((to) => to !== name).map((to) => link(name, to));
      const changed = links.map((one) => changes.find(({ from, to }) => from === one.from && to === one.to) ?? one);
      const status = { memberId: name, isLearner: false };
      return [
        name,
        {
          state: "serving",
          status,
          links: silent.includes(name) ? undefined : changed,
        } as unknown as EndpointObservation,
      ];
    }),
  );
const connected = (etcd: Observation["etcd"]): Record<string, string> => Object.fromEntries(connectedMembers(etcd));

describe("connectedMembers", () => {
  it("includes members with connections in both directions", () => {
    expect(connected(observed())).toEqual({ a: "yes", b: "yes", c: "yes" });
  });
  it("excludes a member that cannot connect to any other", () => {
    const broken = [link("b", "a", { active: false }), link("b", "c", { active: false })];
    expect(connected(observed(broken))).toEqual({ a: "yes", b: "no", c: "yes" });
  });
  it("excludes both members of a broken connection when the cause is unknown", () => {
    expect(connected(observed([link("b", "c", { active: false })]))).toEqual({ a: "yes", b: "no", c: "no" });
  });
  it("excludes a learner rather than the voter that cannot connect to it", () => {
    const etcd = observed([link("b", "c", { active: false })]);
    const learner = { ...etcd["c"], status: { memberId: "c", isLearner: true } } as unknown as EndpointObservation;
    expect(connected({ ...etcd, c: learner })).toEqual({ a: "yes", b: "yes", c: "no" });
  });
  it("includes a member that is observed at its old and its new address", () => {
    const etcd = observed();
    expect(connected({ ...etcd, "b before": etcd["b"] as EndpointObservation })).toMatchObject({
      "b before": "yes",
      b: "yes",
    });
  });
  it("reports unknown for members that do not report their connections", () => {
    expect(connected(observed([], ["b"]))).toEqual({ a: "yes", b: "unknown", c: "yes" });
    expect(Object.values(connected(observed([], names)))).not.toContain("no");
  });
});

describe("the timeout of a connection attempt", () => {
  const unit = (text: string) =>
    ({
      b: { reach: "reachable", texts: { "/etc/systemd/system/etcd.service": `[Service]\nExecStart=${text}` } },
    }) as never;
  it.each([
    ["is 8 s by default", {}, "", 8_000],
    ["increases with the election timeout", { "election-timeout": "50000" }, "etcd --election-timeout=2000", 57_000],
    [
      "considers the election timeout in the units of running members",
      {},
      "etcd --name=b --election-timeout=20000\n",
      27_000,
    ],
  ])("%s", (_, settings, text, expected) => {
    expect(dialTimeoutOf(sampleSpec({ settings }), unit(text))).toBe(expected);
  });
  it("is 1 s on one machine, where attempts succeed or fail at once", () => {
    expect(dialTimeoutOf(sampleSpec({ kind: "process", settings: { "election-timeout": "50000" } }), {})).toBe(1_000);
  });
});

describe("a connection with a restarted member", () => {
  it("counts after it has been active for the timeout without a failure", () => {
    const restarts = new Restarts(8_000);
    expect(connected(restarts.proven(observed(), 0))).toEqual({ a: "yes", b: "yes", c: "yes" });
    restarts.note("b", observed());
    expect(connected(restarts.proven(observed(), 1_000))["b"]).toBe("no");
    expect(connected(restarts.proven(observed(), 8_999))["b"]).toBe("no");
    expect(connected(restarts.proven(observed(), 9_000))["b"]).toBe("yes");
  });
  it("does not count while it fails between observations, even if each observation shows it as active", () => {
    const restarts = new Restarts(8_000);
    restarts.note("b", observed());
    for (let at = 0; at < 60_000; at += 4_000) {
      const flapping = [link("b", "a", { disconnects: at / 4_000 }), link("b", "c", { disconnects: at / 4_000 })];
      expect(connected(restarts.proven(observed(flapping), at))["b"]).toBe("no");
    }
  });
  it("must be established again after each restart", () => {
    const restarts = new Restarts(8_000);
    restarts.note("b", observed());
    restarts.proven(observed(), 0);
    expect(connected(restarts.proven(observed(), 10_000))["b"]).toBe("yes");
    restarts.note("b", observed());
    expect(connected(restarts.proven(observed(), 11_000))["b"]).toBe("no");
  });
  it("must last for the timeout again after it was lost, independently of other connections", () => {
    const restarts = new Restarts(8_000);
    restarts.note("b", observed());
    restarts.proven(observed(), 0);
    restarts.proven(observed([link("b", "a", { active: false })]), 4_000);
    expect(connected(restarts.proven(observed(), 9_000))).toEqual({ a: "no", b: "no", c: "yes" });
    restarts.note("c", observed());
    expect(connected(restarts.proven(observed(), 17_000))).toEqual({ a: "yes", b: "yes", c: "no" });
    expect(connected(restarts.proven(observed(), 25_000))).toEqual({ a: "yes", b: "yes", c: "yes" });
  });
  it("must also last for the timeout when the member's ID was unknown at its start", () => {
    const restarts = new Restarts(1_000);
    const silence: EndpointObservation = { state: "silent", why: "", kind: "unreachable" };
    restarts.note("b", { ...observed(), b: silence });
    const now: Observation["etcd"] = { ...observed([], ["c"]), b: silence };
    expect(restarts.proven(now, 0)).toEqual(now);
    expect(connected(restarts.proven(observed(), 500))["b"]).toBe("no");
    expect(connected(restarts.proven(observed(), 1_499))["b"]).toBe("no");
    expect(connected(restarts.proven(observed(), 1_500))["b"]).toBe("yes");
  });
  it("counts at once among members that were started together, until a step depends on it", () => {
    const restarts = new Restarts(8_000);
    for (const name of names) restarts.note(name, {}, false);
    const all = { a: "yes", b: "yes", c: "yes" };
    expect(connected(restarts.proven(observed(), 0, false))).toEqual(all);
    expect(connected(restarts.proven(observed(), 1_000))).not.toEqual(all);
    expect(connected(restarts.proven(observed(), 8_000, true))).toEqual(all);
    restarts.note("b", observed());
    expect(connected(restarts.proven(observed(), 9_000, false))["b"]).toBe("no");
  });
});
