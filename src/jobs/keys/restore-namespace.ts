import { invariant } from "../../base/errors/errors.js";
import type { NamespaceChoice } from "../../data/kubernetes/restore/plan-namespace.js";
import type { RestoredObject } from "../../data/kubernetes/restore/restored-object.js";
import { rootOf } from "../../data/kubernetes/object-key.js";
import { demandNamespace } from "../../data/kubernetes/selection.js";
import { namespaceSubject } from "../../data/undo/namespace-deletions.js";
import { surveyNamespace } from "./compare-namespace.js";
import type { KeyWriter } from "../../world/world.js";
import { maintain } from "../run/maintain.js";
import type { ChangeOptions } from "../run/options.js";
import type { Context } from "../connect/context.js";
import type { ReadingChoice } from "../connect/snapshot/source-choice.js";
import type { RestoreKeysResult } from "./restore.js";
import { readKeysToRestore } from "./restore-source.js";
import type { DeletionChoice } from "./before-deletion.js";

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
