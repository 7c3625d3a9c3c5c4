/** Plans for a cluster of which one host records sudo's input. */
import { expect, test } from "vitest";
import { Secret } from "../../src/adapters/pki/secret.ts";
import type { Spec } from "../../src/cluster-file/spec.ts";
import type { Plan } from "../../src/engine/plan/plan.ts";
import { planOf, survey, type PlanOptions } from "../../src/jobs/run/survey/survey.ts";
import { attempt } from "../fake/attempt.ts";
import { FakeWorld } from "../fake/fake-world.ts";
import { sampleSpec } from "../fake/sample-spec.ts";

async function planWithLog(
  world: FakeWorld,
  spec: Spec,
  options: PlanOptions & { accepts?: true } = {},
): Promise<Plan> {
  const session = Object.assign(world.session(undefined, spec), { acceptsLoggedInput: options.accepts === true });
  const surveyed = await survey(spec, session, options.goal);
  const { hosts } = surveyed.observation;
  const observation = { ...surveyed.observation, hosts: { ...hosts, b: { ...hosts["b"]!, logsInput: true as const } } };
  return planOf({ ...surveyed, observation }, options);
}

const ofLog = ({ problems }: Plan): string[] =>
  problems.filter(({ code }) => code === "E_SUDO_LOGS_INPUT").map(({ severity, message }) => `${severity}: ${message}`);

test("a plan that sends the members' keys is refused, until that is accepted", async () => {
  const world = new FakeWorld(sampleSpec());
  const plan = await planWithLog(world, world.spec);
  expect([plan.stages, ofLog(plan)]).toEqual([[], [expect.stringMatching(/^refuse: .* on b, .* private keys/)]]);
  expect(plan.problems.at(-1)?.next).toMatch(/tls.keys: host.*--accept-logged-input/);
  const accepted = await planWithLog(world, world.spec, { accepts: true });
  expect([accepted.stages.length > 0, ofLog(accepted)]).toEqual([true, [expect.stringMatching(/^warn: /)]]);
});

test("secret variables are refused too, in a new unit and in a restart", async () => {
  const plain = sampleSpec({ keysOn: "host" });
  const spec = { ...plain, service: { ...plain.service, environment: { TOKEN: new Secret("hidden") } } };
  const world = new FakeWorld(plain);
  const refusal = [expect.stringMatching(/^refuse: .* secret variables/)];
  expect([ofLog(await planWithLog(world, plain)), ofLog(await planWithLog(world, spec))]).toEqual([[], refusal]);
  await attempt(world);
  expect(ofLog(await planWithLog(world, spec))).toEqual(refusal);
});

test("a renewal needs no acceptance", async () => {
  const world = new FakeWorld(sampleSpec());
  world.operator.authority.shortLived = true;
  await attempt(world);
  const plan = await planWithLog(world, world.spec, { goal: "renewed" });
  expect([plan.stages.length, plan.problems]).toEqual([3, []]);
});
