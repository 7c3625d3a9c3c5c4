/** What drills set off beside etcd: named before one consent covers several, and looked for after each. */
import { dependentsIn } from "../../adapters/host/set-off.ts";
import type { Drill } from "../../cluster-file/drill.ts";
import { reachableHost, type Observation } from "../../engine/observe/observation.ts";
import { questionFor } from "../../engine/observe/question.ts";
import { effectProblems } from "../../engine/plan/hazards/stop-effects.ts";
import type { Problem } from "../../engine/plan/plan.ts";
import { disturbanceOf } from "../../engine/plan/rules/drill.ts";
import type { HostSite } from "../../world/upkeep-world.ts";
import { planDrill } from "./plan-drill.ts";

/** Any member may get any fault, since the leader changes. A refusal is reported when its drill is left out. */
export async function effectsOfDrills({ spec, world }: HostSite, drills: readonly Drill[]): Promise<Problem[]> {
  const { surveyed } = await planDrill(spec, world);
  const disturbed = drills
    .flatMap(({ fault }) => disturbanceOf(fault, surveyed.spec) ?? [])
    .flatMap((disturbance) => spec.members.map(({ name }) => ({ member: name, disturbance })));
  return effectProblems(surveyed.observation, disturbed).filter(({ severity }) => severity === "warn");
}

/** A unit may still be stopping when its member serves again. systemd gives it 90 s for that by default. */
const returnMs = 100_000;

/** @returns the units that ran with the member before its fault, and are not seen to run or to start again */
export async function dependentsLeftDown(
  { spec, world, signal }: HostSite & { readonly signal?: AbortSignal | undefined },
  name: string,
  before: Observation,
): Promise<string[]> {
  const ran = dependentsIn(reachableHost(before, name)?.stopEffects ?? []);
  const member = spec.members.find((one) => one.name === name);
  if (member === undefined || ran.length === 0) return [];
  const end = world.clock.elapsed() + returnMs;
  for (;;) {
    const host = await world.host(name).observe(questionFor(spec, member, []));
    const running = host.reach === "reachable" ? dependentsIn(host.stopEffects ?? []) : [];
    const down = ran.filter((unit) => !running.includes(unit));
    if (down.length === 0 || world.clock.elapsed() >= end || signal?.aborted === true) return down;
    await world.clock.sleep(1_000, signal);
  }
}
