/** The real loops on fake timers: which observations make the monitor examine a cluster, and so offer Fix. */
import { afterEach, expect, test } from "vitest";
import { pacesOf } from "../../src/serve/monitor/settings.js";
import { fileWith, Site } from "../heal/site.js";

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
