/** What the steps of a run share. */
import type { Connection } from "../../cluster-file/connection.js";
import type { HostSite } from "../../world/upkeep-world.js";
import type { Deviation } from "../conformance/deviation.js";
import type { RequestContext } from "../steps/step.js";
import type { Emit } from "./events.js";
import type { Journal } from "./journal.js";
import type { Waiting } from "./quorum-watch.js";
import type { Replaced } from "./replaced-certificates.js";

export interface StageContext extends Waiting, Pick<RequestContext, "newData" | "laterAuth"> {
  readonly spec: Connection;
  readonly journal: Journal;
  readonly emit: Emit;
  /** The members whose certificates this run has replaced while they served, by name. */
  readonly replaced: Map<string, Replaced>;
  /** Receives the failures of optional steps. */
  readonly shortfalls?: Deviation[];
  /** As in `StepContext`. */
  readonly stopsMembers?: boolean | undefined;
}

export type HostStageContext = StageContext & HostSite;
