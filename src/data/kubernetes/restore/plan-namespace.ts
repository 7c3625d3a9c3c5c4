/** What it takes to bring the missing objects of one namespace back. Only reads. */
import { KeyValue } from "../../../adapters/etcd/proto/kv.ts";
import type { KeySet } from "../../keys/key-set.ts";
import { editedValue } from "../decode/edit-value.ts";
import { pathText, textAt } from "../json.ts";
import { rootOf } from "../object-key.ts";
import { fitCronJobs } from "./cron-jobs.ts";
import { missingDefinitions } from "./definitions.ts";
import { releaseDevices } from "./devices.ts";
import { demandKeysInUse } from "./encryption-keys.ts";
import { giveUp, isRestored, leaveOut, shortfallsOf, type Item, type Shortfall, type Sides } from "./item.ts";
import { leaveOutOrphans, ownersOf, referencesOf } from "./ownership.ts";
import type { PlannedKey } from "./planned-key.ts";
import { outerOwners, readNamespace } from "./read-namespace.ts";
import type { NamespaceReport, RestoredObject } from "./restored-object.ts";
import { fitServices } from "./services.ts";
import { leaveOutVoidTokens } from "./tokens.ts";
import { editOwnership, uidChangesOf } from "./uids.ts";
import { isDerived, whyUnwanted } from "./unwanted.ts";
import { checkVolumes } from "./volumes.ts";
import { wavesOf } from "./waves.ts";
import { fitWorkloads } from "./workloads.ts";

export interface NamespaceChoice {
  readonly namespace: string;
  /** kube-apiserver's `--etcd-prefix`; "/registry" by default. */
  readonly etcdPrefix?: string | undefined;
  /** Give no owner a new UID. That is so anyway in a namespace with encrypted values, whose owners cannot be read. */
  readonly keepUids?: boolean | undefined;
  /** Keys that the API servers have although no value of the cluster shows it: "aescbc:key1", or "identity". */
  readonly acceptKeys?: readonly string[] | undefined;
  /** Let CronJobs make up for their last run since the backup, although it may have taken place. */
  readonly catchUp?: boolean | undefined;
}

export interface NamespacePlan {
  readonly report: NamespaceReport;
  /** Kubernetes needs time to see one wave before the next. A wave has groups, within which no order matters. */
  readonly waves: readonly (readonly (readonly PlannedKey[])[])[];
  readonly shortfalls: readonly Shortfall[];
}

/** @param now milliseconds since the epoch @throws QuorateError E_NO_KEY, E_NAMESPACE; the errors of the keys */
export async function planNamespace(
  source: KeySet,
  living: KeySet,
  choice: NamespaceChoice,
  now: number,
): Promise<NamespacePlan> {
  const root = rootOf(choice.etcdPrefix);
  const sides: Sides = { root, source, living };
  const { items, present } = await readNamespace(sides, choice.namespace);
  const isOpen =
    present.some(({ resource }) => resource === "namespaces") ||
    items
      .flatMap(referencesOf)
      .some((owner) => textAt(owner, "kind") === "Namespace" && textAt(owner, "name") === choice.namespace);
  for (const item of items.filter(isRestored)) {
    const reason = whyUnwanted(item, { items, isOpen, now });
    if (item.json === undefined && item.encryption === undefined) giveUp(item, `not decoded: ${item.problem}`);
    else if (reason !== undefined) leaveOut(item, reason);
  }
  const all = [...(await missingDefinitions(items, sides)), ...items];
  if (choice.catchUp !== true) fitCronJobs(items, now);
  await fitWorkloads(items, sides);
  releaseDevices(items);

  const stored = [...all, ...(await outerOwners(source, root, all))];
  const owners = ownersOf(all, stored, [...present, ...(await outerOwners(living, root, all))]);
  leaveOutOrphans(owners);
  const reservations = await fitServices(items, sides, now);
  leaveOutVoidTokens(items, present);
  // What was left out since may be an owner too.
  leaveOutOrphans(owners);
  await checkVolumes(items, present, sides);
  await demandKeysInUse(all.filter(isRestored), sides, choice.acceptKeys ?? []);

  const keepsUids = choice.keepUids === true || items.some(({ encryption }) => encryption !== undefined);
  const dependents = keepsUids ? [] : items.filter((item) => !isDerived(item, items));
  const changes = uidChangesOf(owners, dependents, present);
  editOwnership(owners, changes);
  const waves = wavesOf(owners, changes, isOpen).map((wave, index) => [
    ...(index === 0 ? [reservations] : []),
    ...wave.map((group) => group.map(writeOf)),
  ]);
  const allocations = reservations.map(({ kv }) => Buffer.from(kv.key).toString());
  const shortfalls = await shortfallsOf(all, source);
  return { report: { objects: all.map(reportOf), allocations, keepsUids }, waves, shortfalls };
}

const writeOf = ({ kv, edits }: Item): PlannedKey => ({
  kv: KeyValue.create({ key: kv.key, value: editedValue(kv.value, edits) }),
  before: undefined,
});

function reportOf(item: Item): RestoredObject {
  const { key, resource, namespace, name, action, encryption } = item;
  if (!isRestored(item))
    return { key, resource, namespace, name, action, notes: item.notes.slice(-1), changedFields: [] };
  const notes = encryption === undefined ? item.notes : [...item.notes, `encrypted with the key ${encryption.keyName}`];
  return { key, resource, namespace, name, action, notes, changedFields: item.edits.map(({ path }) => pathText(path)) };
}
