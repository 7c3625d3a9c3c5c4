import { describe, expect, it } from "vitest";
import { EtcdError } from "../../src/adapters/etcd/cluster.js";
import { etcdErrorName } from "../../src/adapters/etcd/keys/error-names.js";
import { mayBeApplied } from "../../src/adapters/etcd/keys/may-be-applied.js";

const status = (code: number, message: string): EtcdError => new EtcdError("status", message, code);

describe("etcdErrorName", () => {
  it.each([
    [9, "etcdserver: not leader", "NotLeader"],
    [14, "etcdserver: rpc not supported for learner", "NotSupportedForLearner"],
    [9, "etcdserver: rpc not supported for learner", "NotSupportedForLearner"],
    [14, "etcdserver: request timed out", "Timeout"],
    [14, "etcdserver: request timed out, possibly due to previous leader failure", "TimeoutDueToLeaderFail"],
    [9, "etcdserver: can only promote a learner member", "MemberNotLearner"],
    [9, "etcdserver: can only promote a learner member which is in sync with leader", "LearnerNotReady"],
  ])("names status %d %j: %s", (code, message, name) => {
    expect(etcdErrorName(status(code, message))).toBe(name);
  });

  it.each(["not leader", "etcdserver: not leader, really", "etcdserver: ", ""])(
    "has no name for the message %j",
    (message) => {
      expect(etcdErrorName(status(9, message))).toBeUndefined();
    },
  );

  it("has no name for a connection error, even with a known message", () => {
    expect(etcdErrorName(new EtcdError("unreachable", "etcdserver: not leader"))).toBeUndefined();
  });
});

describe("mayBeApplied", () => {
  it.each([
    ["was not sent", new EtcdError("refused", "x", undefined, undefined, false), false],
    ["was refused as invalid", status(3, "etcdserver: duplicate key given in txn request"), false],
    ["was refused for lack of permission", status(7, "etcdserver: permission denied"), false],
    ["was refused because of too many requests", status(8, "etcdserver: too many requests"), false],
    ["exceeded its deadline", new EtcdError("deadline", "x"), true],
    ["lost its connection", new EtcdError("unreachable", "x"), true],
    ["was interrupted by a change of leader", status(14, "etcdserver: leader changed"), true],
    ["timed out in etcd", status(14, "etcdserver: request timed out"), true],
    ["exceeded the database quota", status(8, "etcdserver: mvcc: database space exceeded"), true],
    ["ended with an unknown error", status(2, "x"), true],
  ])("handles a write that %s", (_, error, expected) => {
    expect(mayBeApplied(error)).toBe(expected);
  });
});
