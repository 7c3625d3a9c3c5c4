/** Why no repair may move the data of a member in a container. Pure. */
import { namesText } from "../base/errors/advice.ts";
import type { UnsafeData } from "./unsafe-data.ts";
import type { WorkloadMember } from "./workload.ts";

export const unsafeDataOf = ({ obstacle }: WorkloadMember): UnsafeData | undefined =>
  obstacle?.kind === "no-volume" ? obstacle.unsafeData : undefined;

/** A clause about the member's data. */
export function whyUnshared({ obstacle }: WorkloadMember): string {
  switch (obstacle?.kind) {
    case "moved":
      return obstacle.what;
    case "shared-service":
      return `Swarm cannot stop one task of the service ${obstacle.service} alone`;
    case "unknown":
      return "neither its settings nor its log show the directory";
    case "no-volume":
      return `it is in ${namesText(obstacle.unsafeData.directories)}, which is on no volume`;
    default:
      return "it is on no volume that a helper can share";
  }
}

/** For a member whose next start would not find its data. */
export const afterMove = "make its settings name the directory that has its data, or move the data and start it";
