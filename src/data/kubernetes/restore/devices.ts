/** The devices of a deleted ResourceClaim were released, and other claims may have them by now. */
import { objectAt } from "../json.ts";
import { giveUp, isRestored, type Item } from "./item.ts";

const ofAllocation: readonly string[] = ["allocation", "reservedFor", "devices"];

/** Makes the restored ResourceClaims pending, so that the scheduler allocates them again. */
export function releaseDevices(items: readonly Item[]): void {
  for (const claim of items.filter((item) => isRestored(item) && item.resource === "resourceclaims")) {
    if (claim.json === undefined) {
      giveUp(claim, "it is encrypted, so its devices cannot be released");
      continue;
    }
    const status = objectAt(claim.json, "status");
    const fields = ofAllocation.filter((name) => status[name] !== undefined);
    for (const name of fields) claim.edits.push({ path: ["status", name], value: undefined });
    if (fields.length > 0) claim.notes.push("to be allocated again");
  }
}
