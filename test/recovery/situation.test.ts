/** Whether a recovery believes the one member that answers, and names a leader. */
import { beforeAll, expect, it } from "vitest";
import type { HostObservation } from "../../src/adapters/host/host.js";
import { QuorateError } from "../../src/base/errors/errors.js";
import { reachableHost, servingIn } from "../../src/engine/observe/observation.js";
import { survey, type Survey } from "../../src/use-cases/change/survey.js";
import { situationOf } from "../../src/use-cases/recover/situation-of.js";
import { attempt } from "../fake/attempt.js";
import { FakeWorld } from "../fake/fake-world.js";
import { sampleSpec } from "../fake/sample-spec.js";

type State = "running" | "stopped" | "failed" | "unreachable";

let healthy: Survey;
beforeAll(async () => {
  const world = new FakeWorld(sampleSpec());
  await attempt(world);
  healthy = await survey(world.spec, world.session());
});

const answerOf = (member: string) => servingIn(healthy.observation.etcd).find(({ name }) => name === member)!;

function hostOf(name: string, state: State): HostObservation {
  if (state === "unreachable") return { reach: state, error: new QuorateError("E_HOST_UNREACHABLE", "no route") };
  const host = reachableHost(healthy.observation, name)!;
  return { ...host, service: { ...host.service, state } };
}

it.each<[string, State, State, boolean]>([
  ["b", "stopped", "failed", false],
  ["b", "running", "stopped", true],
  ["b", "stopped", "running", true],
  ["b", "unreachable", "stopped", true],
  ["a", "stopped", "stopped", true],
])("a names the leader %s while b is %s and c is %s: believed is %s", (leader, ofB, ofC, isBelieved) => {
  const a = { ...answerOf("a"), status: { ...answerOf("a").status, leaderId: answerOf(leader).status.memberId } };
  const silent = { state: "silent", why: "refused", kind: "unreachable" } as const;
  const observation = {
    ...healthy.observation,
    etcd: { a, b: silent, c: silent },
    hosts: { ...healthy.observation.hosts, b: hostOf("b", ofB), c: hostOf("c", ofC) },
  };
  expect(situationOf({ ...healthy, observation }, {}).hasQuorum).toBe(isBelieved);
});
