/** Writes the manifests that a migration would lead to. Nothing in the cluster changes. */
import { mkdir } from "node:fs/promises";
import { join } from "node:path";
import { stringify } from "yaml";
import { QuorateError } from "../../base/errors/errors.ts";
import { replaceFile } from "../../base/files/durable-file.ts";
import { manifestsOf } from "../../platforms/bitnami/migration/for-git.ts";
import { helmNotes, kubectlIn } from "../../platforms/bitnami/migration/owners.ts";
import { containerIn } from "../../platforms/bitnami/migration/translate.ts";
import { removalNote } from "../../platforms/bitnami/stop-hook.ts";
import type { SetObservation, SetSite } from "./observe-set.ts";
import { hasRemovingHook, planOf, translateSet } from "./plan-migration.ts";
import type { MigrationPlan } from "./report.ts";

export interface PlannedManifests {
  readonly plan: MigrationPlan;
  /** By the names of their files. */
  readonly manifests: Readonly<Record<string, object>>;
}

/** After a migration, they are what runs. */
export async function planManifests(site: SetSite, seen: SetObservation, image: string): Promise<PlannedManifests> {
  const { set, record, definition } = seen;
  const services = await site.editor.readServices();
  const plan = { ...planOf(site, seen, "forward"), to: image, notes: helmNotes(set) };
  if (record?.isFinished === true && containerIn(definition.template, site.container).image === image)
    return { plan, manifests: manifestsOf(set, definition, services) };
  const { template, obstacles, notes } = await translateSet(site, seen, image);
  notes.unshift(
    "Put the StatefulSet in place with `kubectl replace`. `kubectl apply` would merge it with Helm's, and keep the old " +
      "probes, hook and variables.",
  );
  const hasHook = hasRemovingHook(site, seen);
  if (hasHook)
    notes.unshift(
      "The old pods' stop hook would remove their members, so the StatefulSet has OnDelete. Before it is in place, " +
        `run \`${kubectlIn(set)} exec POD -- mkdir ${removalNote}\` for each pod. Then delete one pod at a time.`,
    );
  const updateStrategy = hasHook ? { type: "OnDelete" } : definition.updateStrategy;
  return {
    plan: { ...plan, notes: [...notes, ...plan.notes], obstacles },
    manifests: manifestsOf(set, { template, updateStrategy }, services),
  };
}

/** Files of the same names are replaced. @returns their paths @throws QuorateError E_USAGE */
export async function writeManifests(directory: string, { manifests }: PlannedManifests): Promise<string[]> {
  try {
    await mkdir(directory, { recursive: true });
    // Kubernetes reads YAML 1.1, in which `yes` is no text.
    const options = { version: "1.1", aliasDuplicateObjects: false, lineWidth: 0 } as const;
    for (const [name, manifest] of Object.entries(manifests))
      await replaceFile(join(directory, name), stringify(manifest, options));
  } catch (error) {
    const found = error instanceof Error ? error.message : String(error);
    throw new QuorateError("E_USAGE", `the manifests cannot be written to ${directory}`, {
      found,
      next: "name another directory with --out",
    });
  }
  return Object.keys(manifests).map((name) => join(directory, name));
}
