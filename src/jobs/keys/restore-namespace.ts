import { invariant } from "../../base/errors/errors.ts";
import type { NamespaceChoice } from "../../data/kubernetes/restore/plan-namespace.ts";
import type { RestoredObject } from "../../data/kubernetes/restore/restored-object.ts";
import { rootOf } from "../../data/kubernetes/object-key.ts";
import { demandNamespace } from "../../data/kubernetes/selection.ts";
import { namespaceSubject } from "../../data/undo/namespace-deletions.ts";
import { surveyNamespace } from "./compare-namespace.ts";
import type { KeyWriter } from "../../world/world.ts";
import { maintain } from "../run/maintain.ts";
import type { ChangeOptions } from "../run/options.ts";
import type { Context } from "../connect/context.ts";
import type { ReadingChoice } from "../connect/snapshot/source-choice.ts";
import type { RestoreKeysResult } from "./restore.ts";
import { readKeysToRestore } from "./restore-source.ts";
import type { DeletionChoice } from "./before-deletion.ts";

/** By default from the latest proven backup, and without any backup as with `beforeDeletion`. */
export interface RestoreNamespaceOptions
  extends NamespaceChoice, DeletionChoice, ChangeOptions, Omit<ReadingChoice, "onEvent"> {}

export interface RestoreNamespaceResult extends RestoreKeysResult {
  /** What the plan does about each object. */
  readonly objects: readonly RestoredObject[];
}

/** Put the missing objects of one namespace of Kubernetes back into the running cluster. Nothing restarts. */
export function restoreNamespace(context: Context, options: RestoreNamespaceOptions): Promise<RestoreNamespaceResult> {
  const { namespace } = options;
  demandNamespace(namespace ?? "");
  const place = { root: rootOf(options.etcdPrefix), namespace };
  return readKeysToRestore(context, options, { subject: namespaceSubject(place), place }, async (keys, deletions) => {
    let objects: readonly RestoredObject[] = [];
    let writer: KeyWriter | undefined;
    const result = await maintain(context, options, {
      planning: { goal: "keys-written" },
      question: (cluster) => `Write these objects of the namespace ${namespace} to ${cluster}?`,
      async closer(surveyed, world) {
        const { survey, plan, keyWriter } = await surveyNamespace(surveyed, world, keys, options);
        objects = plan.report.objects;
        writer = keyWriter;
        options.onEvent?.({ type: "namespace-compared", report: plan.report });
        return survey;
      },
      keyWriter() {
        invariant(writer !== undefined, "objects are compared before they are written");
        return writer;
      },
    });
    return { ...result, objects, ...(deletions.length > 0 && { deletions }) };
  });
}
