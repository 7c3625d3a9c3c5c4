/** Whether a fault took place. A command that succeeded does not show it. Pure. */
import { isCut, isLoss, type Fault } from "../../cluster-file/drill.js";
import { reachableHost, type Observation } from "../../engine/observe/observation.js";
import { wasCutOff, wasFrozen, type Sighting, type Span } from "./sightings.js";

export interface Meanwhile {
  readonly sightings: readonly Sighting[];
  /** undefined: it has not begun. */
  readonly fault: Span | undefined;
}

export function wasInflicted(
  fault: Fault,
  member: string,
  before: Observation,
  after: Observation,
  { sightings, fault: span }: Meanwhile = { sightings: [], fault: undefined },
): boolean {
  if (fault === "transfer-leadership") {
    const [then, now] = [before.etcd[member], after.etcd[member]];
    return then?.state === "serving" && now?.state === "serving" && now.status.raftTerm > then.status.raftTerm;
  }
  // The steps of a loss have observed it.
  if (isLoss(fault)) return span !== undefined;
  if (isCut(fault)) return span !== undefined && wasCutOff(sightings, member, span);
  if (fault === "freeze-leader") return span !== undefined && wasFrozen(sightings, member, span);
  const [then, now] = [before, after].map((observation) => reachableHost(observation, member)?.service);
  // In a container, every process has the same ID.
  return then?.pid !== undefined && now !== undefined && (now.pid !== then.pid || now.invocation !== then.invocation);
}
