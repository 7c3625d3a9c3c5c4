/** A started member's log replaces the wait for a dial to fail, but only when it shows both dials. */
import { describe, expect, it } from "vitest";
import { Restarts } from "../../src/engine/apply/restarts.ts";
import { connectedMembers } from "../../src/engine/observe/connections.ts";
import type { Observation } from "../../src/engine/observe/observation.ts";
import { peersDialledBothWays } from "../../src/engine/observe/peer-streams.ts";

const line = (event: string, side: "reader" | "writer", peer: string, stream = "stream Message") =>
  JSON.stringify({
    level: "info",
    msg: `${event} TCP streaming connection with remote peer`,
    [`stream-${side}-type`]: stream,
    "remote-peer-id": peer,
  });
const both = (...peers: string[]) =>
  peers.flatMap((peer) => [line("established", "reader", peer), line("established", "writer", peer)]);

describe("a peer counts as dialled both ways", () => {
  it.each([
    ["after a reader and a writer", both("b"), ["b"]],
    ["not after the member's own dial alone", [line("established", "reader", "b")], []],
    ["not after the peer's dial alone", [line("established", "writer", "b")], []],
    ["not after dials of two peers", [line("established", "reader", "b"), line("established", "writer", "c")], []],
    ["not after a stream was lost", [...both("b", "c"), line("lost", "reader", "b")], ["c"]],
    ["after a stream was replaced", [...both("b"), line("closed", "writer", "b"), ...both("b")], ["b"]],
    ["whatever happens to the other stream", [...both("b"), line("lost", "reader", "b", "stream MsgApp v2")], ["b"]],
    ["not when a client's key quotes the lines", both("b").map((key) => JSON.stringify({ msg: "slow", key })), []],
    ["not after cut lines and other text", [...both("b").map((text) => text.slice(0, -1)), "null", "7", "x"], []],
  ])("%s", (_, log, expected) => {
    expect(peersDialledBothWays(log)).toEqual(expected);
  });
});

const names = ["a", "b", "c"];
const answers = (disconnects = 0, active = true) =>
  Object.fromEntries(
    names.map((from) => {
      const links = names.filter((to) => to !== from).map((to) => ({ from, to, active, disconnects }));
      return [from, { state: "serving", status: { memberId: from, isLearner: false }, links }];
    }),
  ) as unknown as Observation["etcd"];
const logOf = (name: string, streamLog: string[]) =>
  ({ [name]: { reach: "reachable", streamLog } }) as unknown as Observation["hosts"];
const connected = (etcd: Observation["etcd"]) =>
  [...connectedMembers(etcd)].flatMap(([name, state]) => (state === "yes" ? [name] : []));

function restarted(...members: string[]) {
  const restarts = new Restarts(8_000);
  for (const name of members) restarts.note(name, answers());
  return restarts;
}

describe("the connections of a restarted member", () => {
  it("count at once when its log shows them, and stay so", () => {
    const restarts = restarted("a");
    expect(connected(restarts.proven(answers(), 0, true, logOf("a", both("b", "c"))))).toEqual(names);
    expect(connected(restarts.proven(answers(), 1))).toEqual(names);
    expect(restarts.unproven(1).size).toBe(0);
  });

  it("wait for the timer where the log lacks a peer", () => {
    const restarts = restarted("a");
    expect(connected(restarts.proven(answers(), 0, true, logOf("a", both("b"))))).toEqual(["b"]);
    expect([...restarts.unproven(500)]).toEqual([["a", 500]]);
    expect(connected(restarts.proven(answers(), 8_000))).toEqual(names);
  });

  it("do not count while etcd reports them as inactive", () => {
    expect(connected(restarted("a").proven(answers(0, false), 0, true, logOf("a", both("b", "c"))))).toEqual([]);
  });

  it("need new evidence after a failure", () => {
    const restarts = restarted("a");
    restarts.proven(answers(), 0, true, logOf("a", both("b", "c")));
    expect(connected(restarts.proven(answers(1), 1))).toEqual(["b", "c"]);
  });

  it("are not shown by the log of a member that was started earlier", () => {
    const restarts = restarted("a", "b");
    expect(connected(restarts.proven(answers(), 0, true, logOf("a", both("b", "c"))))).toEqual(["a", "c"]);
    expect(connected(restarts.proven(answers(), 1, true, logOf("b", both("a", "c"))))).toEqual(names);
  });
});

describe("the connections of a member that was cut off", () => {
  const end = Date.parse("2027-01-04T10:00:30Z");

  it.each([
    ["count at once by dials after the cut", "2027-01-04T10:00:31.123456Z", 0, names],
    ["count by such dials in the form of etcd 3.4", "2027-01-04T18:00:31.123+0800", 0, names],
    ["do not count by dials from before the cut", "2027-01-04T10:00:00.123456Z", 0, ["b", "c"]],
    ["do not count by those if the host's clock is ahead", "2027-01-04T10:01:00.123456Z", 60_000, ["b", "c"]],
    ["do not count by dials if the host's clock is unknown", "2027-01-04T10:00:31.123456Z", undefined, ["b", "c"]],
    ["do not count by dials without a time", undefined, 0, ["b", "c"]],
  ])("%s", (_, ts, clockSkew, expected) => {
    const restarts = new Restarts(8_000);
    restarts.noteInterruption("a", answers(), end);
    const streamLog = both("b", "c").map((text) => JSON.stringify({ ts, ...(JSON.parse(text) as object) }));
    const hosts = { a: { reach: "reachable", streamLog, clockSkew } } as unknown as Observation["hosts"];
    expect(connected(restarts.proven(answers(), 0, true, hosts))).toEqual(expected);
    expect(connected(restarts.proven(answers(), 8_000))).toEqual(names);
  });
});
