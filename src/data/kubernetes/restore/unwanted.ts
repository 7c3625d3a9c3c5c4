/** The missing objects that are better not written, whatever became of their owners. */
import { listAt, objectAt, textAt, valueAt, type Json } from "../json.ts";
import { deletionOf, type Item } from "./item.ts";

export interface Surroundings {
  /** The objects of the namespace at the chosen moment. */
  readonly items: readonly Item[];
  /** The controllers can create objects while the restore writes, since the Namespace is there. */
  readonly isOpen: boolean;
  /** Milliseconds since the epoch. */
  readonly now: number;
}

const madeByControllers: readonly string[] = ["pods", "replicasets", "controllerrevisions", "jobs"];

/** The owner reference with `controller: true`. */
export const controllerOf = ({ json }: Item): Json | undefined =>
  listAt(json, "metadata", "ownerReferences").find((owner) => valueAt(owner, "controller") === true);

/** Endpoints that follow a selector have the addresses of pods, which other pods may have by now. */
export function isDerived(item: Item, items: readonly Item[]): boolean {
  if (item.resource === "endpointslices") {
    const manager = textAt(item.json, "metadata", "labels", "endpointslice.kubernetes.io/managed-by");
    return /^endpointslice(mirroring)?-controller\.k8s\.io$/.test(manager);
  }
  if (item.resource !== "endpoints") return false;
  const service = items.find(({ resource, name }) => resource === "services" && name === item.name);
  return Object.keys(objectAt(service?.json, "spec", "selector")).length > 0;
}

/** @returns undefined for an object that is wanted */
export function whyUnwanted(item: Item, { items, isOpen, now }: Surroundings): string | undefined {
  if (deletionOf(item) !== "") return `it was being deleted, since ${deletionOf(item)}`;
  if (isDerived(item, items)) return "Kubernetes makes it again";
  if (item.resource === "jobs" && expiryOf(item) <= now) return "its ttlSecondsAfterFinished is over";
  const controller = controllerOf(item);
  const isBuiltIn = /^(apps|batch)\/|^v1$/.test(textAt(controller, "apiVersion"));
  if (isOpen && isBuiltIn && madeByControllers.includes(item.resource))
    return `left to its ${textAt(controller, "kind")}`;
  return undefined;
}

/** The condition with which a Job has ended. */
export const endOfJob = ({ json }: Item): Json | undefined =>
  listAt(json, "status", "conditions").find(
    (one) => ["Complete", "Failed"].includes(textAt(one, "type")) && textAt(one, "status") === "True",
  );

function expiryOf(job: Item): number {
  const seconds = valueAt(job.json, "spec", "ttlSecondsAfterFinished");
  const end = endOfJob(job);
  if (typeof seconds !== "number" || end === undefined) return Infinity;
  return Date.parse(textAt(end, "lastTransitionTime")) + 1000 * seconds;
}
