/**
 * The replacement of an expired CA, in the fake world.
 * @module-tag slow
 */
import { expect, it } from "vitest";
import type { Plan } from "../../src/engine/plan/plan.ts";
import { attempt, factsNow } from "../fake/attempt.ts";
import { FakeWorld } from "../fake/fake-world.ts";
import { Killed } from "../fake/killed.ts";
import { sampleSpec } from "../fake/sample-spec.ts";
import { withAnyLeader } from "../scenarios/reference.ts";
import { spreadPoints } from "../support/matrix.ts";

const hour = 3_600_000;

async function expired({ replaced = true, ago = hour } = {}) {
  const world = new FakeWorld(sampleSpec());
  await attempt(world);
  world.operator.authority.expireCa(world.clock.now() - ago);
  if (replaced) world.operator.authority.changeCa();
  return world;
}

const kindsIn = (plan: Plan | undefined) => plan?.stages.map(({ steps }) => steps.map(({ kind }) => kind).join(" "));

it("installs certificates of the new CA before it stops any member, and starts each member once", async () => {
  const world = await expired();
  const { plan, report } = await attempt(world);
  expect(report?.outcome).toBe("done");
  expect(kindsIn(plan)).toEqual([
    "trust-cas renew-trust trust-cas renew-trust trust-cas renew-trust",
    "stop-member stop-member stop-member",
    "install-unit install-unit install-unit",
    "start-member",
    "start-member start-member",
    "prove-trust",
    "forget-ca",
  ]);
  expect((await attempt(world)).plan).toMatchObject({ stages: [], problems: [] });
});

it.each([
  ["running", false],
  ["renewed", false],
  ["renewed", true],
  ["restarted", true],
] as const)("refuses the goal %s (there is a new CA: %s), and names the command", async (goal, replaced) => {
  const { plan } = await attempt(await expired({ replaced }), { goal });
  expect(plan?.problems).toMatchObject([
    { code: "E_CERT_EXPIRED", severity: "refuse", next: expect.stringContaining("quorate certs rotate-ca") },
  ]);
});

it("stops no member when the CA has not expired by the clocks of the hosts", async () => {
  const { plan } = await attempt(await expired({ ago: -hour }));
  expect(plan).toMatchObject({ stages: [], problems: [{ code: "E_CLOCK_SKEW", severity: "refuse" }] });
});

it("has the same result when it is killed at any step boundary and run again", async () => {
  const uninterrupted = await expired();
  const { boundaries } = await attempt(uninterrupted);
  const expected = withAnyLeader(await factsNow(uninterrupted));
  for (const at of spreadPoints("trust/expired", boundaries, 8)) {
    const world = await expired();
    const first = await attempt(world, {
      atBoundary(n, session) {
        if (n !== at) return;
        session.kill();
        throw new Killed();
      },
    });
    expect(first.killed).toBe(true);
    await world.clock.sleep(10_000);
    await attempt(world);
    expect(withAnyLeader(await factsNow(world)), `killed at boundary ${at}`).toEqual(expected);
  }
});
