import type { ClusterState } from "../../web/protocol.ts";
import type { Live } from "../live.ts";

/** What each view of a cluster gets. */
export interface ViewProps {
  readonly cluster: ClusterState;
  readonly live: Live;
  /** The member or the run that the address names. */
  readonly item: string | undefined;
}
