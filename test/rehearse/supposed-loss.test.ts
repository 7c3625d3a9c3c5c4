/**
 * What a rehearsal plans from the supposed loss, and asks of the members that serve.
 * @module-tag slow
 */
import { describe, expect, test } from "vitest";
import { EtcdError } from "../../src/adapters/etcd/cluster.ts";
import { surveyDatabase } from "../../src/jobs/run/survey/survey-database.ts";
import { planOf, survey } from "../../src/jobs/run/survey/survey.ts";
import { runTrials } from "../../src/jobs/run/preflight/trial.ts";
import { lossTrials } from "../../src/jobs/rehearse/try-loss.ts";
import { waitTrials } from "../../src/jobs/rehearse/try-waits.ts";
import { adoptedNodes } from "../fake/kubeadm/kubeadm-world.ts";
import { restoring, running, type CountingWorld } from "../fake/restoring.ts";

/** @param rebuild the member; without one, the repair is a restore */
async function plannedIn(world: CountingWorld, rebuild?: string) {
  const session = world.session();
  const goal = rebuild === undefined ? "restored" : "rebuilt";
  const found = await survey(world.spec, session, goal);
  const surveyed = await (rebuild === undefined
    ? restoring()(found, session)
    : surveyDatabase(found, session, { rebuild, force: true }));
  return { surveyed, plan: planOf(surveyed, { goal }) };
}

describe.each([
  ["quorate's units", () => running()],
  ["kubeadm's nodes", () => adoptedNodes()],
])("on %s", (_, create) => {
  test.each([undefined, "a", "b"])("the repair of a healthy cluster has no obstacle; rebuilt: %s", async (member) => {
    const world = await create();
    const planned = await plannedIn(world, member);
    const { obstacles, tried } = await runTrials([...lossTrials(planned, []), ...waitTrials(planned, world.session())]);
    expect([obstacles, tried.length]).toEqual([[], 3]);
  });
});

test("one of two members could not be rebuilt once its data is lost", async () => {
  const { obstacles } = await runTrials(lossTrials(await plannedIn(await adoptedNodes(2), "b"), []));
  expect(obstacles.map(({ code }) => code)).toEqual(["E_NO_SPARE"]);
});

test("a member whose answers the executor would miss is an obstacle", async () => {
  const world = await running();
  const planned = await plannedIn(world, "b");
  const { cluster, ...session } = world.session();
  const status = () => Promise.reject(new EtcdError("deadline", "no answer"));
  const member = (url: string) => ({
    ...cluster.member(url),
    ...(url === world.spec.members[1]?.client.url && { status }),
  });
  const { obstacles } = await runTrials(waitTrials(planned, { ...session, cluster: { ...cluster, member } }));
  expect(obstacles).toContainEqual(expect.objectContaining({ member: "b", code: "E_NO_EFFECT" }));
});
