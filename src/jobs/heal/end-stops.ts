/** Removes the records of stops that are over, before a later failure of the same host could pass for the old stop. */
import type { MemberSpec, Spec } from "../../cluster-file/spec.ts";
import { reachableHost, type Observation } from "../../engine/observe/observation.ts";
import { observe } from "../../engine/observe/observe.ts";
import { standingStop, stopsOn, stopsPath, type StopRecord } from "../../engine/observe/stop-record.ts";
import { canWriteState } from "../../engine/observe/writable-disks.ts";
import { stateOwnerOf } from "../../engine/plan/desired.ts";
import { putStops } from "../../engine/steps/note-stop.ts";
import type { World } from "../../world/world.ts";
import { whileLocked } from "../run/locking.ts";

interface OutdatedHost {
  readonly member: MemberSpec;
  readonly kept: readonly StopRecord[];
  readonly ended: readonly string[];
}

/** While `quorate stop MEMBER` runs, its record looks ended too, since the member still serves. */
export function hostsWithEndedStops(spec: Spec, observation: Observation): OutdatedHost[] {
  const stands = ({ member }: StopRecord): boolean => standingStop(observation, member) !== undefined;
  return spec.members.flatMap((member) => {
    const host = reachableHost(observation, member.name);
    const stops = host !== undefined && canWriteState(member, host) ? stopsOn(host) : [];
    const ended = stops.filter((stop) => !stands(stop)).map((stop) => stop.member);
    return ended.length === 0 ? [] : [{ member, kept: stops.filter(stands), ended }];
  });
}

/**
 * A stop holds the cluster's lock from before its record until its member is down. So whoever has the lock, and sees
 * the member run, knows that the stop is over or was killed.
 * @returns the members whose records were removed, or "locked" while a run has not ended
 * @throws QuorateError E_LOCKED when a run begins meanwhile; E_HOST_*
 */
export async function endStops(spec: Spec, world: World): Promise<readonly string[] | "locked"> {
  // The lock would make an operator's command fail, so it is taken only when there is something to remove.
  const before = await observe(spec, world, []);
  if (spec.members.some(({ name }) => reachableHost(before, name)?.lock !== undefined)) return "locked";
  if (hostsWithEndedStops(spec, before).length === 0) return [];
  return whileLocked(spec, world, "quorate serve (end of a stop)", async () => {
    const hosts = hostsWithEndedStops(spec, await observe(spec, world, []));
    for (const { member, kept } of hosts)
      await world.host(member.name).act([putStops({ path: stopsPath(member), ...stateOwnerOf(spec) }, kept)]);
    return [...new Set(hosts.flatMap(({ ended }) => ended))];
  });
}
