import { describe, expect, it } from "vitest";
import { EtcdError } from "../../src/adapters/etcd/cluster.ts";
import { etcdErrorName } from "../../src/adapters/etcd/keys/error-names.ts";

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
