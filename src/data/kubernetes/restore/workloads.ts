/** What the deletion has ended outside of etcd: containers, and their hold on devices. */
import { listAt, objectAt, textAt, valueAt } from "../json.ts";
import { keyOf } from "../object-key.ts";
import { isRestored, leaveOut, readItem, type Item, type Sides } from "./item.ts";
import { controllerOf, endOfJob } from "./unwanted.ts";

const isUnfinishedPod = (item: Item): boolean =>
  item.resource === "pods" && !["Succeeded", "Failed"].includes(textAt(item.json, "status", "phase"));

/** The fields of a pod's status that tell of containers which ran, and of addresses that others may have by now. */
const ofFormerRun: readonly string[] = [
  "conditions",
  "hostIP",
  "hostIPs",
  "podIP",
  "podIPs",
  "startTime",
  "containerStatuses",
  "initContainerStatuses",
  "ephemeralContainerStatuses",
  "extendedResourceClaimStatus",
];

export async function fitWorkloads(items: readonly Item[], { root, living }: Sides): Promise<void> {
  const read = new Map<string, Item | undefined>();
  async function ofCluster(resource: string, name: string): Promise<Item | undefined> {
    const key = keyOf(root, { resource, namespace: undefined, name });
    if (!read.has(key)) read.set(key, await readItem(living, root, key));
    return read.get(key);
  }
  for (const item of items.filter((one) => isRestored(one) && one.json !== undefined)) {
    const node = item.resource === "pods" ? textAt(item.json, "spec", "nodeName") : "";
    if (node !== "" && (await ofCluster("nodes", node)) === undefined) unbind(item, node);
    else if (node !== "" && isUnfinishedPod(item) && claimsDevices(item))
      reschedule(item, "only the scheduler allocates its devices");
    if (isRestored(item) && isUnfinishedPod(item)) startAnew(item);
    if (item.resource === "jobs" && endOfJob(item) === undefined)
      item.notes.push("it had not finished, and runs again");
  }
}

/** Kubernetes deletes the pods of a node that does not exist. */
function unbind(pod: Item, node: string): void {
  if (controllerOf(pod) !== undefined || !isUnfinishedPod(pod)) return leaveOut(pod, `its node ${node} is gone`);
  reschedule(pod, `its node ${node} is gone`);
}

function reschedule(pod: Item, reason: string): void {
  pod.edits.push({ path: ["spec", "nodeName"], value: undefined });
  pod.notes.push(`to be scheduled again, since ${reason}`);
}

const claimsDevices = ({ json }: Item): boolean =>
  listAt(json, "spec", "resourceClaims").length > 0 ||
  valueAt(json, "status", "extendedResourceClaimStatus") !== undefined;

function startAnew(pod: Item): void {
  const status = objectAt(pod.json, "status");
  const fields = ofFormerRun.filter((name) => status[name] !== undefined);
  if (fields.length === 0) return;
  for (const name of fields) pod.edits.push({ path: ["status", name], value: undefined });
  pod.edits.push({ path: ["status", "phase"], value: "Pending" });
  pod.notes.push("Pending again");
}
