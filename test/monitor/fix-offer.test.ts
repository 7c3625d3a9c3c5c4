/**
 * The real loops on fake timers: when the monitor examines a cluster for Fix.
 * @module-tag mocks
 * @module-tag slow
 */
import { afterEach, expect, test, vi } from "vitest";
import * as doctor from "../../src/jobs/doctor/doctor.ts";
import { freshExaminationMs } from "../../src/jobs/heal/policy.ts";
import * as evidence from "../../src/jobs/watch/evidence.ts";
import { pacesOf } from "../../src/serve/monitor/settings.ts";
import { fileWith, Site } from "../heal/site.ts";

const paces = pacesOf({});
let site: Site;
afterEach(() => site.close());

/** The cause for which Fix is offered. */
const offered = (): string | undefined =>
  site.state.unavailable?.fix === undefined ? site.monitor.examination?.("one")?.diagnosis?.findings[0]?.id : undefined;

async function serving(): Promise<void> {
  site = await Site.create(fileWith("mode: off"));
  await site.serve();
}

test("the observation that finds a member down also starts its examination", async () => {
  await serving();
  site.world.machine("b").loseData();
  await site.until(() => site.state.health === "degraded");
  const { at } = site.state.observed.api;
  await site.until(() => site.monitor.examination?.("one")?.isRunning === true);
  expect(site.state.observed.api.at).toBe(at);
  await site.until(() => offered() === "data-missing");
});

test("a change by hand is examined without the pause that has grown meanwhile", async () => {
  await serving();
  const b = site.world.machine("b");
  b.loseData();
  b.powerOff();
  await site.pass(10 * paces.examinations);
  expect(site.state.unavailable?.fix).toBe("no-repair");
  b.powerOn();
  await site.pass(2 * paces.api);
  expect(offered()).toBe("data-missing");
});

/** @returns the digest of the plan that the page shows */
async function shownFix(): Promise<string> {
  await serving();
  site.world.machine("b").loseData();
  await site.until(() => offered() === "data-missing");
  return (await site.during(site.monitor.prepare("one", "fix"))).digest;
}

test.each([
  ["soon after its plan is not examined again", 0, 0],
  ["long after its plan is examined again", freshExaminationMs + 1, 1],
])("a Fix that is confirmed %s", async (_, afterMs, times) => {
  const digest = await shownFix();
  await site.pass(afterMs);
  const examining = vi.spyOn(doctor, "examineForRepair");
  await site.during(site.monitor.perform("one", "fix", digest, "me"));
  await site.until(() => site.state.health === "healthy");
  expect(examining).toHaveBeenCalledTimes(times);
});

test("after a run the members are observed at once, and what was seen before it is not examined", async () => {
  site = await Site.create(fileWith("mode: off"));
  site.world.machine("b").loseData();
  await site.serve(".serve", { pace: { api: "1h" } });
  await site.until(() => offered() === "data-missing");
  const { digest } = await site.during(site.monitor.prepare("one", "fix"));
  const examining = vi.spyOn(evidence, "collectEvidence");
  await site.during(site.monitor.perform("one", "fix", digest, "me"));
  await site.until(() => site.state.health === "healthy");
  expect(examining).not.toHaveBeenCalled();
});

test("a Fix does not start when the host has died since its plan, although no observation has shown that", async () => {
  const digest = await shownFix();
  site.world.machine("b").powerOff();
  await expect(site.during(site.monitor.perform("one", "fix", digest, "me"))).rejects.toMatchObject({
    code: "E_CHANGED",
  });
  expect(await site.changes()).toEqual([]);
});
