import { expect, test } from "vitest";
import { joinRoomHazards } from "../../src/engine/plan/hazards/join-room.js";
import { sampleSpec } from "../fake/sample-spec.js";

const mebibyte = 2 ** 20;

test.each([
  ["rebuilt", 500 + 128, []],
  ["rebuilt", 500 + 127, ["refuse"]],
  ["recovered", 500 + 127, ["warn"]],
  ["rebuilt", undefined, []],
])("a member that is %s joins a database of 500 MiB with %s MiB free: %j", (goal, free, severities) => {
  const spec = sampleSpec();
  const { name, paths } = spec.members[0]!;
  const disks = free === undefined ? {} : { [paths.data]: { freeBytes: free * mebibyte } };
  const observation = {
    hosts: { [name]: { reach: "reachable", disks } },
    etcd: { other: { state: "serving", status: { dbSize: BigInt(500 * mebibyte) } } },
  };
  const plan = { stages: [{ steps: [{ kind: "start-member", member: name, joinsByLog: true }] }] };
  const problems = joinRoomHazards({ spec, observation, request: {}, goal } as never, plan as never);
  expect(problems).toMatchObject(severities.map((severity) => ({ code: "E_NO_SPACE", member: name, severity })));
});
