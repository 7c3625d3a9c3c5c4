/** The plan of a migration, and its end. */
import type { MigrateResult, MigrationPlan } from "../jobs/migrate/report.ts";
import { fitted, hanging } from "./wrap.ts";

/** @param isApplied false when only manifests are written */
export function migrationPlanLines(plan: MigrationPlan, isApplied: boolean, width: number): string[] {
  const verb = plan.direction === "forward" ? "migration" : "undo of the migration";
  const title = isApplied ? `${plan.continues ? "Rest of the" : "Plan for the"} ${verb} of` : "Manifests for";
  const lines = [
    ...fitted([`${title} the StatefulSet ${plan.statefulSet}`], width),
    `  from ${plan.from}`,
    `  to   ${plan.to}`,
  ];
  // The obstacles follow as errors.
  if (plan.obstacles.length > 0) return [...lines, ""];
  if (isApplied) lines.push("", ...actionsOf(plan).flatMap((text, index) => hanging(`${index + 1}. `, text, width)));
  if (plan.notes.length > 0) lines.push("", ...plan.notes.flatMap((note) => hanging("! ", note, width)));
  return [...lines, ""];
}

function actionsOf({ direction, secret, pods }: MigrationPlan): string[] {
  const change =
    direction === "forward"
      ? `Change the owner's definition of the StatefulSet. The Secret ${secret} keeps the old one.`
      : `Change the owner's definition of the StatefulSet back to that in the Secret ${secret}.`;
  const replace =
    pods.length === 1
      ? `Replace the pod ${pods.join()} on the same claim, and compare hashes.`
      : `Replace the pods ${pods.join(", ")} on the same claims, one at a time and the leader last, comparing hashes.`;
  return pods.length === 0 ? [change] : [change, replace];
}

export function migrationEndLines({ outcome, plan, files }: MigrateResult, width: number): string[] {
  if (outcome === "written")
    return ["Nothing in the cluster was changed. Written:", ...files.map((file) => `  ${file}`)];
  const texts = {
    planned: "Kubernetes accepts the change in a dry run. Nothing was changed, and the image was not tried.",
    unchanged: `Nothing to do: the StatefulSet ${plan.statefulSet} has ${plan.to}.`,
    done: `${plan.cluster} runs ${plan.to}.`,
  };
  return fitted([texts[outcome]], width);
}
