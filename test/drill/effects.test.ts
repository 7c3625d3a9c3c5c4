/**
 * What the fault of a drill sets off beside etcd, on the fake world.
 * @module-tag slow
 */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import type { StopEffect } from "../../src/adapters/host/host.ts";
import { effectsOfProbe } from "../../src/adapters/host/places/liveness-probe.ts";
import { allDrills, type Fault } from "../../src/cluster-file/drill.ts";
import { disturbanceOf } from "../../src/engine/plan/rules/drill.ts";
import { kindOf } from "../../src/engine/steps/kinds.ts";
import { drillAll } from "../../src/jobs/drill/drill-all.ts";
import type { JobEvent } from "../../src/jobs/events.ts";
import { worldContext } from "../../src/jobs/connect/world-context.ts";
import { runTask } from "../../src/serve/monitor/runs/task.ts";
import { jobs } from "../../src/serve/monitor/schedule/jobs.ts";
import { dependentsLeftDown } from "../../src/jobs/drill/effects.ts";
import { planDrill } from "../../src/jobs/drill/plan-drill.ts";
import { attempt } from "../fake/attempt.ts";
import { FakeWorld } from "../fake/fake-world.ts";
import { sampleSpec } from "../fake/sample-spec.ts";
import { Simulated } from "../monitor/simulated.ts";

async function clusterWith(...effects: readonly StopEffect[]) {
  const fake = new FakeWorld(sampleSpec());
  await attempt(fake);
  for (const machine of fake.machines) machine.stopEffects = effects;
  return { fake, spec: fake.spec, world: fake.session() };
}

const patroni: StopEffect = { kind: "dependents", units: ["patroni.service"] };
const quickProbe = effectsOfProbe({ periodSeconds: 2 });
const localProbe = effectsOfProbe({ periodSeconds: 2, httpGet: { path: "/livez" } });

test.each<[string, Fault, string, StopEffect[]]>([
  ["--rm", "kill-follower", "refuse", [{ kind: "removal" }]],
  ["--rm", "lose-data", "refuse", [{ kind: "removal" }]],
  ["--rm", "freeze-leader", "", [{ kind: "removal" }]],
  ["a dependent", "kill-leader", "ask", [patroni]],
  ["a dependent", "lose-data", "warn", [patroni]],
  ["a dependent", "isolate-leader", "", [patroni]],
  ["a hook", "kill-leader", "", [{ kind: "hook" }]],
  ["a quick probe", "freeze-leader", "ask", quickProbe],
  ["a quick probe", "isolate-follower", "ask", quickProbe],
  ["a quick probe and a removing hook", "freeze-leader", "refuse", [...quickProbe, { kind: "removing-hook" }]],
  ["a probe of /livez", "freeze-leader", "ask", localProbe],
  ["a probe of /livez", "isolate-leader", "", localProbe],
  ["a probe with the defaults", "freeze-leader", "", effectsOfProbe({})],
  ["a probe of TCP", "freeze-leader", "", effectsOfProbe({ periodSeconds: 1, tcpSocket: {} })],
  [
    "a watchdog that is quicker than the host's undo",
    "freeze-leader",
    "refuse",
    [{ kind: "watchdog", by: "systemd", seconds: 7 }],
  ],
  ["a slow watchdog", "freeze-leader", "", [{ kind: "watchdog", by: "systemd", seconds: 30 }]],
  ["an SELinux level that only the running member tells", "lose-data", "warn", [{ kind: "drawn-level" }]],
  ["an unknown SELinux level", "lose-data", "refuse", [{ kind: "relabel" }]],
])("with %s, the answer to %s is '%s'", async (_, fault, expected, effects) => {
  const { spec, world } = await clusterWith(...effects);
  const { plan } = await planDrill(spec, world, { fault });
  expect(plan.problems.map(({ needsPerson, severity }) => (needsPerson ? "ask" : severity)).join()).toBe(expected);
  expect(plan.stages.length === 0).toBe(expected === "refuse");
});

test("the disturbance of each fault is the one that its steps declare", async () => {
  const { spec, world } = await clusterWith();
  for (const drill of allDrills) {
    const steps = (await planDrill(spec, world, drill)).plan.stages.flatMap((stage) => stage.steps);
    const [declared] = steps.flatMap((step) => kindOf(step).disturbs?.(step) ?? []);
    expect(disturbanceOf(drill.fault, spec)).toEqual(declared);
  }
});

test("all drills together name the dependents of every member before their one question", async () => {
  const { spec, world } = await clusterWith(patroni);
  const events: JobEvent[] = [];
  const options = { confirm: () => false, onEvent: (event: JobEvent) => void events.push(event) };
  const drilling = drillAll(worldContext(spec, world, { command: "quorate drill" }), options);
  await expect(drilling).rejects.toMatchObject({ code: "E_NOT_CONFIRMED" });
  const effects = events.flatMap((event) => (event.type === "drills-planned" ? (event.effects ?? []) : []));
  expect(effects.filter(({ needsPerson }) => needsPerson).map(({ member }) => member)).toEqual(["a", "b", "c"]);
});

test("a schedule kills no member on which another unit depends", async () => {
  const site = new Simulated(mkdtempSync(join(tmpdir(), "quorate-effects-")));
  const fake = await site.add("one");
  for (const machine of fake.machines) machine.stopEffects = [patroni];
  const watched = site.watch(fake);
  onTestFinished(() => watched.close().then(() => rmSync(site.folder, { recursive: true })));
  const { task, command } = jobs.find(({ job }) => job === "drill")!;
  await expect(runTask(watched, task(watched), command, {})).rejects.toThrow(/not run on a schedule: .*patroni/);
  expect(await fake.operator.ledger.drills()).toEqual([]);
});

test("a dependent that has not come back is found", async () => {
  const site = await clusterWith(patroni);
  const { observation } = (await planDrill(site.spec, site.world)).surveyed;
  expect(await dependentsLeftDown(site, "b", observation)).toEqual([]);
  site.fake.machine("b").stopEffects = [];
  expect(await dependentsLeftDown(site, "b", observation)).toEqual(["patroni.service"]);
});

test("the question of all drills leaves out those that cannot run", async () => {
  const { spec, world } = await clusterWith({ kind: "removal" });
  const events: JobEvent[] = [];
  const options = { confirm: () => false, onEvent: (event: JobEvent) => void events.push(event) };
  const drilling = drillAll(worldContext(spec, world, { command: "quorate drill" }), options);
  await expect(drilling).rejects.toMatchObject({ code: "E_NOT_CONFIRMED" });
  const skipped = events.flatMap((event) => (event.type === "drill-left-out" ? [event.leftOut.fault] : []));
  const planned = events.flatMap((event) => (event.type === "drills-planned" ? event.drills : []));
  expect(skipped).toEqual(["kill-follower", "kill-leader", "lose-data"]);
  expect(planned).toEqual(allDrills.filter(({ fault }) => !skipped.includes(fault)));
});
