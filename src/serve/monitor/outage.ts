/** When the monitor raises its alarm for the whole cluster. */
import type { ClusterState } from "./state.ts";

/** No member serves the monitor. A cluster that does not respond at all needs a person as much as one that is down. */
export const isOutage = ({ health, verdict }: Pick<ClusterState, "health" | "verdict">): boolean =>
  health === "down" || verdict?.unreachable === true;
