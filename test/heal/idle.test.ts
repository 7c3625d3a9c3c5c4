/**
 * A cluster with `heal: on` that nothing would heal, or that a person has left with a learner.
 * @module-tag mocks
 * @module-tag slow
 */
import { afterEach, expect, test } from "vitest";
import { advise } from "../../src/jobs/advise/advise.ts";
import { doctor } from "../../src/jobs/doctor/doctor.ts";
import { status } from "../../src/jobs/status/status.ts";
import type { Context } from "../../src/jobs/connect/context.ts";
import { fix } from "../../src/jobs/doctor/fix.ts";
import { worldContext } from "../../src/jobs/connect/world-context.ts";
import { troubleOf } from "../../src/serve/page/trouble.ts";
import { fileWith, graceMs, Site } from "./site.ts";

let site: Site;
afterEach(() => site.close());

async function inContext<T>(work: (context: Context) => Promise<T>): Promise<T> {
  const { spec } = site.world;
  const world = await site.open(spec);
  const context = { ...worldContext(spec, world, { command: "quorate" }), file: "cluster.yaml" };
  return site.during(work(context).finally(() => world.close()));
}

/** What status, doctor and advise say of healing. */
const said = (): Promise<(string | undefined)[]> =>
  inContext(async (context) => [
    (await status(context)).healing?.what,
    (await doctor(context, { sampleMs: 1 })).healing?.what,
    (await advise(context)).find(({ id }) => id === "healing-idle")?.what,
  ]);

const thrice = (what: string | undefined): (string | undefined)[] => [what, what, what];

test("status, doctor and advise say when no serve runs, and when healing is paused", async () => {
  site = await Site.create();
  expect(await said()).toEqual(thrice("healing is on, but no `quorate serve` runs"));
  await site.serve();
  await site.pass(graceMs);
  expect(await said()).toEqual(thrice(undefined));
  await site.during(site.monitor.pause!("one", "me"));
  expect(await said()).toEqual(thrice("healing was paused by me"));
});

test("they do not miss a serve where too few hosts answer", async () => {
  site = await Site.create();
  for (const name of ["b", "c"]) site.faults.withoutSsh.add(name);
  expect(await said()).toEqual(thrice(undefined));
});

test("they say nothing where healing is off", async () => {
  site = await Site.create(fileWith("mode: off"));
  expect(await said()).toEqual(thrice(undefined));
});

test("a member of the file that is still a learner makes the cluster degraded, and --fix promotes it", async () => {
  site = await Site.create();
  const b = site.world.machine("b");
  b.loseData();
  const stop = new AbortController();
  site.faults.afterChange = () => b.supervisor.process !== undefined && stop.abort();
  await inContext((context) => fix(context, { confirm: () => true, copy: false, sampleMs: 1, signal: stop.signal }));
  expect(site.listed).toEqual(["(b)", "a", "c"]);
  const { verdict } = await inContext(status);
  expect(verdict).toMatchObject({ state: "degraded", causes: [{ id: "learner-not-promoted", members: ["b"] }] });
  await site.serve();
  await site.decided("not-acting membership");
  const card = troubleOf(site.state, {});
  expect(card).toMatchObject({ cause: { id: "learner-not-promoted" }, next: expect.stringContaining("doctor --fix") });
  await site.stop();
  const { repairs, diagnosis } = await inContext((context) =>
    fix(context, { confirm: () => true, copy: false, sampleMs: 1 }),
  );
  const steps = repairs.flatMap(({ result }) => result.plan.stages.flatMap((stage) => stage.steps));
  expect([repairs.map(({ repair }) => repair.kind), steps.map(({ kind }) => kind)]).toEqual([
    ["promote"],
    ["promote-member"],
  ]);
  expect([diagnosis.state, site.listed]).toEqual(["healthy", ["a", "b", "c"]]);
});
