/**
 * No command brings a CA back because the operator's records are from before a rotation.
 * @module-tag slow
 */
import { describe, expect, test } from "vitest";
import { formatQuorum, observedQuorum } from "../../src/engine/observe/quorum.ts";
import { attempt, type Attempt } from "../fake/attempt.ts";
import { fakeOperator, type FakeOperator, type FakeWorld } from "../fake/fake-world.ts";
import { killedIn, restore, running } from "../fake/restoring.ts";

const problemsOf = ({ plan }: Attempt): string[] =>
  plan?.problems.map(({ severity, code }) => `${severity} ${code}`) ?? [];

const refusals = Array.from({ length: 3 }, () => "refuse E_TRUST_REPLACED");

/** @returns a cluster with its second CA, and a colleague who has only the first */
async function rotated(): Promise<{ world: FakeWorld; colleague: FakeOperator }> {
  const world = await running();
  const colleague = fakeOperator();
  await colleague.authority.client();
  await colleague.ledger.recordFormed((await world.operator.ledger.formed())!);
  world.operator.authority.changeCa();
  expect((await attempt(world)).report?.outcome).toBe("done");
  return { world, colleague };
}

const stop = async (world: FakeWorld): Promise<void> =>
  expect((await attempt(world, { goal: "stopped" })).report?.outcome).toBe("done");

describe("with records from before a rotation of the CA", () => {
  test("a restore is refused while the members run, and the plan does not say that none serves", async () => {
    const { world, colleague } = await rotated();
    const ended = await restore(world, { operator: colleague });
    expect([problemsOf(ended), ended.report]).toEqual([refusals, undefined]);
    expect(ended.plan?.problems[0]?.next).toContain("quorate state import FILE --replace");
    expect(formatQuorum(observedQuorum(ended.plan!.before))).not.toContain("none of them serves");
  });

  test.each([
    ["a restore", restore],
    ["up", attempt],
  ])("%s is refused while the members are stopped, and the newest records still work", async (_, run) => {
    const { world, colleague } = await rotated();
    await stop(world);
    const ended = await run(world, { operator: colleague });
    expect([problemsOf(ended), ended.report]).toEqual([refusals, undefined]);
    const next = await run(world);
    expect([problemsOf(next), next.report?.outcome]).toEqual([[], "done"]);
  });

  test("another operator's unfinished restore is not continued", async () => {
    const { world, colleague } = await rotated();
    await restore(world, killedIn("replace the old data with the restored data"));
    expect(problemsOf(await restore(world, { operator: colleague }))).toEqual(refusals);
  });
});

describe("a restore from a machine without records", () => {
  test.each([
    { stops: false, hasCa: false },
    { stops: true, hasCa: false },
    { stops: false, hasCa: true },
  ])("names the change of the CA, and makes it: %j", async ({ stops, hasCa }) => {
    const world = await running();
    const operator = fakeOperator("clean");
    // As the CA of a backup is.
    if (hasCa) await operator.authority.client();
    if (stops) await stop(world);
    const ended = await restore(world, { operator });
    expect([problemsOf(ended), ended.report?.outcome]).toEqual([["warn E_TRUST_REPLACED"], "done"]);
    expect(ended.plan?.problems[0]?.message).toMatch(/^this changes the CA: a, b and c /);
  });

  test.each([
    "stop the old members",
    "install certificates",
    "replace the old data with the restored data",
    "start the members",
  ])("continues after a kill in: %s", async (title) => {
    const world = await running();
    const operator = fakeOperator("clean");
    expect((await restore(world, { operator, ...killedIn(title) })).killed).toBe(true);
    expect((await restore(world, { operator })).report?.outcome).toBe("done");
  });
});
