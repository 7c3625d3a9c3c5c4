/** What is tried before consent, so that no member stops for a definition that cannot run. */
import { QuorateError } from "../../base/errors/errors.js";
import { lineOf } from "../../base/versions/versions.js";
import { containerIn, program } from "../../platforms/bitnami/migration/translate.js";
import type { SetObservation, SetSite } from "./observe-set.js";
import { targetOf, type MigrationRecord } from "./record.js";

/** Dry runs on the server. @returns the goal with the server's defaults, as later observations have them */
export async function tryDefinition(
  { editor }: SetSite,
  { set }: SetObservation,
  goal: MigrationRecord,
): Promise<MigrationRecord> {
  const held = { template: targetOf(goal), updateStrategy: { type: "OnDelete" } };
  const { template } = await editor.tryDefinition(set, held);
  return goal.direction === "forward" ? { ...goal, after: template } : goal;
}

/** @returns what has run; undefined when no pod is on a node @throws QuorateError E_MIGRATE */
export async function tryImage({ editor, container }: SetSite, goal: MigrationRecord): Promise<string | undefined> {
  const { image, command } = containerIn(targetOf(goal), container);
  // A migration that an earlier release has begun names the program by its path.
  const named = goal.direction === "forward" ? command?.[0] : undefined;
  const versions = await editor.tryImage(image, named ?? program);
  const other = versions.find((version) => lineOf(version) !== lineOf(goal.version));
  if (other !== undefined)
    throw new QuorateError("E_MIGRATE", `${image} has etcd ${other}, and the data is of ${lineOf(goal.version)}`, {
      next: "name an image of that minor version; no member was stopped",
    });
  return versions[0] && `etcd ${versions[0]} of the image starts on the members' nodes`;
}
