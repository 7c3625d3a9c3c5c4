/** Waits for a member that its host has put back. */
import { proveHealth } from "../../engine/observe/health.ts";
import type { HostSite } from "../../world/upkeep-world.ts";

/** A member reads its whole database at its start. */
const patienceMs = 120_000;
const pauseMs = 500;

/** @returns whether all members serve in the end */
export async function untilHealthy({ spec, world }: HostSite, signal?: AbortSignal): Promise<boolean> {
  const { cluster, clock } = world;
  const begun = clock.elapsed();
  while (!(await proveHealth(spec, cluster, 2_000)).healthy) {
    if (clock.elapsed() - begun > patienceMs || signal?.aborted === true) return false;
    await clock.sleep(pauseMs, signal);
  }
  return true;
}
