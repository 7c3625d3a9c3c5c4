import { expect, test } from "vitest";
import type { DrillReport } from "../../src/adapters/records/drill-report.ts";
import type { Step } from "../../src/engine/steps/kinds.ts";
import { planDrill } from "../../src/jobs/drill/plan-drill.ts";
import { unfinishedReport } from "../../src/jobs/drill/report.ts";
import { memberToTakeOver, takeOverLostMember } from "../../src/jobs/run/take-over-drill.ts";
import { attempt } from "../fake/attempt.ts";
import { FakeWorld } from "../fake/fake-world.ts";
import { sampleSpec } from "../fake/sample-spec.ts";

const at = "2026-01-01T00:00:00.000Z";
const soon = Date.parse("2026-01-01T00:01:00.000Z");
const ended = unfinishedReport({ run: "1", cluster: "x", at, fault: "lose-data", member: "b", version: "3.5.30" });
const killed: DrillReport = { ...ended, openLoss: { member: "b", memberId: "b1", moves: [] } };

const planWith = (kind: string, member: string) => [{ kind, member } as Step];

test.each(["remove-member", "start-member", "stop-member", "exchange-data"])(
  "a plan with %s takes the lost member over",
  (kind) => {
    expect(memberToTakeOver(killed, planWith(kind, "b"), soon)).toBe("b");
  },
);

test("its host still puts it back after a plan that only writes files there, or acts on others", () => {
  expect(memberToTakeOver(killed, planWith("install-trust", "b"), soon)).toBeUndefined();
  expect(memberToTakeOver(killed, planWith("stop-member", "a"), soon)).toBeUndefined();
});

test("no host is asked without an open loss, or days after one", () => {
  const plan = planWith("remove-member", "b");
  expect(memberToTakeOver(undefined, plan, soon)).toBeUndefined();
  expect(memberToTakeOver(ended, plan, soon)).toBeUndefined();
  expect(memberToTakeOver(killed, plan, Date.parse("2026-01-03T00:00:00.000Z"))).toBeUndefined();
});

test("a host that cannot be told is reported, and one that was told is not", async () => {
  const fake = new FakeWorld(sampleSpec());
  await attempt(fake);
  const site = { spec: fake.spec, world: fake.session() };
  const { plan } = await planDrill(site.spec, site.world, { member: "b" });
  await site.world.ledger.recordDrills([{ ...killed, at: new Date(fake.clock.now()).toISOString() }]);
  expect(await takeOverLostMember(site, plan, "quorate recover")).toBeUndefined();
  fake.machine("b").powered = false;
  expect(await takeOverLostMember(site, plan, "quorate recover")).toMatch(/not cancelled: .*E_HOST_UNREACHABLE/);
});
