/** What the steps of a run share. */
import type { Connection } from "../../cluster-file/connection.ts";
import type { HostSite } from "../../world/upkeep-world.ts";
import type { Deviation } from "../conformance/deviation.ts";
import type { RequestContext } from "../steps/step.ts";
import type { Emit } from "./events.ts";
import type { Journal } from "./journal.ts";
import type { Waiting } from "./quorum-watch.ts";
import type { Replaced } from "./replaced-certificates.ts";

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
