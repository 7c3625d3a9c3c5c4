/** Members that run but are unhealthy are reported, unless the plan restarts them. */
import { expect, it } from "vitest";
import type { EndpointObservation } from "../../src/engine/observe/observation.ts";
import { converge } from "../../src/engine/plan/converge.ts";
import { crashLoopingMembers } from "../../src/engine/plan/crash-looping.ts";
import { disconnectedMembers } from "../../src/engine/plan/disconnected.ts";
import type { Problem } from "../../src/engine/plan/plan.ts";
import { observationOf, problemLine, type Situation } from "./observed.ts";
import { otherwise } from "./world-of.ts";

const refusal: Problem = { code: "E_MEMBERSHIP", member: undefined, message: "", severity: "refuse" };
const warning: Problem = { ...refusal, severity: "warn" };
const serving = {
  state: "serving",
  status: { memberId: "1" },
  listing: { members: [{ id: "2", name: "b", peerUrls: ["https://10.64.3.8:2380"] }] },
  links: [],
} as unknown as EndpointObservation;
const disconnected = { of: { a: { connected: "no" } }, observation: { etcd: { a: serving } } } as const;
/** Another member needs certificates, so the plan has a stage. */
const withStage = { ...disconnected, of: { ...disconnected.of, c: { trust: "renewal-due" } } } as const;

it.each<[string, Situation, readonly Problem[], string[]]>([
  ["the plan is empty", disconnected, [], []],
  ["the plan has a stage", withStage, [], ["degraded"]],
  ["the plan is refused", disconnected, [refusal, warning], ["refuse"]],
  ["the plan is empty except for a warning", disconnected, [warning], []],
  ["the plan has a stage and a warning", withStage, [warning], ["degraded"]],
  ["the cluster is to be stopped", { ...withStage, request: { goal: "stopped" } }, [], []],
  ["it is connected", { ...withStage, of: { c: withStage.of.c } }, [], []],
  ["its API was not observed", { ...withStage, observation: { etcd: {} } }, [], []],
  [
    "it is to be removed",
    { ...withStage, of: { ...withStage.of, a: { connected: "no", membership: "former" } } },
    [],
    [],
  ],
  ["it is restarted", { ...withStage, of: { ...withStage.of, a: { connected: "no", config: "old" } } }, [], []],
])("checks a member without connections while %s", (_, situation, problems, expected) => {
  const { request, facts } = otherwise(situation);
  const found = disconnectedMembers(observationOf(situation), converge(request, facts, problems));
  expect(found.map(({ severity }) => severity)).toEqual(expected);
  for (const problem of found)
    expect(problemLine(problem)).toContain(
      "E_NOT_CONNECTED a: a serves, and is not known to be connected with the other members in both directions: a → b (https://10.64.3.8:2380): not connected; may pass",
    );
});

const service = (restarts: number, logTail: readonly string[] = []): Situation["hosts"] => ({
  a: { service: { state: "running", restarts, logTail, pid: 7 } as never },
});
const failing = { members: "hung; level (leads); level" };
const looping = { ...failing, hosts: service(3) };

it.each<[string, Situation, readonly Problem[], number]>([
  ["has failed three times", looping, [], 1],
  ["has failed twice", { ...failing, hosts: service(2) }, [], 0],
  ["has failed, and serves now", { hosts: service(9) }, [], 0],
  ["has failed, and is stopped now", { members: "stopped; level (leads); level", hosts: service(9) }, [], 0],
  ["has failed, and the plan is refused", looping, [warning, refusal], 0],
  ["has failed, and there is a warning", looping, [warning], 1],
  ["has failed, and is restarted", { ...looping, change: "settings" }, [], 0],
  ["has failed, and gets files only", { ...looping, of: { a: { trust: "renewal-due" } } }, [], 1],
  ["has failed, and another is started", { ...looping, members: "hung; stopped; level; level" }, [], 1],

  ["cannot be reached", { ...failing, hosts: { a: { reach: "unreachable" } as never } }, [], 0],
])("checks a member that %s", (_, situation, problems, count) => {
  const { request, facts } = otherwise(situation);
  const found = crashLoopingMembers(request.spec, observationOf(situation), converge(request, facts, problems));
  expect(found).toHaveLength(count);
  const next = "read its log, resolve the cause, and run the same command again";
  for (const one of found) expect([one.next, "found" in one, one.passing]).toEqual([next, false, true]);
});
