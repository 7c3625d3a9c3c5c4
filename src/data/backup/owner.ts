/**
 * Whose backups are whose, since clusters may share a vault. Without a cluster file, a backup belongs to a name and an
 * ID, so retention never touches another cluster's. Those of another ID are chosen only for a recorded predecessor,
 * or where the manifests show that they have the cluster's history. Pure.
 */
import { QuorateError } from "../../base/errors/errors.ts";
import { again, byHand } from "../../base/errors/advice.ts";
import type { Catalogue } from "./backup.ts";
import type { Manifest } from "./manifest.ts";
import { inOrder } from "./order.ts";
import type { Store } from "./store.ts";

type Named = Pick<Manifest, "cluster" | "clusterId">;

/** Without a cluster file, many clusters have the same name. So their name in a manifest ends with their ID. */
export const nameWithId = (name: string, clusterId: string): string => `${name}-${clusterId}`;

/** Whether a backup was taken without a cluster file. */
export const isOfConnection = ({ cluster, clusterId }: Named): boolean => cluster.endsWith(`-${clusterId}`);

/** Of a cluster that does not answer, only the name is known. That is enough in vaults that are meant for it. */
export function isOwn({ cluster, connected, namedBy, isOfOnePlace }: Store, manifest: Named): boolean {
  if (cluster !== undefined) return manifest.cluster === cluster;
  if (connected === undefined) return true;
  return (namedBy ?? isOfOnePlace) !== undefined && manifest.cluster === nameWithId(connected.name, manifest.clusterId);
}

/** Whether a backup that is not the cluster's own is known to be of its past. */
export function isOfPredecessor({ connected, isOfOnePlace }: Store, { clusterId, takenAt }: Manifest): boolean {
  if (isOfOnePlace === true) return true;
  return (connected?.predecessors ?? []).some(
    (one) => one.clusterId === clusterId && takenAt <= (one.until ?? takenAt),
  );
}

/** Whether it has another name, or the cluster at the endpoints has another ID, and no record links the two. */
export function isOfOtherCluster(store: Store, manifest: Manifest): boolean {
  const { connected, target } = store;
  if (connected === undefined) return !isOwn(store, manifest);
  if (connected.clusterId === undefined) return target?.isNamed === true && !isOwn(store, manifest);
  return connected.clusterId !== manifest.clusterId && !isOfPredecessor(store, manifest);
}

/** What is read unless a backup is named: the backups of the cluster's successor, its own, and its predecessors'. */
export function ownAndEarlier(catalogue: Catalogue): Catalogue {
  const recorded = ownAndRecorded(catalogue);
  if (catalogue.successors?.present === undefined) return recorded;
  const { backups, refused } = ofCluster(catalogue, catalogue.successors.present);
  return {
    backups: [...new Set([...backups, ...recorded.backups])],
    refused: [...new Set([...refused, ...recorded.refused])],
    unreachable: recorded.unreachable,
  };
}

/** @param cluster as in its manifests */
export function ofCluster(catalogue: Catalogue, cluster: string): Pick<Catalogue, "backups" | "refused"> {
  const { backups, refused } = ownAndOthers(catalogue);
  return {
    backups: backups.filter(({ manifest }) => manifest.cluster === cluster),
    refused: refused.filter(({ claim }) => claim?.manifest.cluster === cluster),
  };
}

/** When there are none, vaults that the caller has named are taken to have the right cluster's. */
function ownAndRecorded({ backups, refused, unreachable, others, earlier, namedBy }: Catalogue): Catalogue {
  const known = {
    backups: earlier?.backups.length ? inOrder([...backups, ...earlier.backups]) : backups,
    refused: [...refused, ...(earlier?.refused ?? [])],
  };
  const takesOthers = others !== undefined && namedBy === "caller" && known.backups.length + known.refused.length === 0;
  return { ...(takesOthers ? others : known), unreachable };
}

/** The backups of all clusters, the own ones first. */
export function ownAndOthers({ backups, refused, others, unreachable }: Catalogue): Catalogue {
  return {
    backups: [...backups, ...(others?.backups ?? [])],
    refused: [...refused, ...(others?.refused ?? [])],
    unreachable,
  };
}

/** For work that writes or removes. @throws why the cluster's ID is unknown */
export function demandKnownCluster({ connected }: Store): void {
  if (connected?.failure !== undefined) throw connected.failure;
}

/** A forwarded port may lead to another cluster at any time. @throws QuorateError E_CHANGED */
export function demandSameCluster({ connected }: Store, clusterId: string): void {
  if (connected?.clusterId === undefined || connected.clusterId === clusterId) return;
  throw new QuorateError("E_CHANGED", "the endpoints lead to another cluster than at the start", {
    expected: `the cluster ID ${connected.clusterId}`,
    found: `the cluster ID ${clusterId}`,
    remedies: [byHand`check that all endpoints belong to one cluster`, again],
  });
}

/** Adds to a backup with the key of its own cluster, which every reader of that backup trusts. */
export function signingFor(store: Store, manifest: Named): Store {
  if (!isOfConnection(manifest)) return store;
  return { ...store, keys: { ...store.keys, signer: () => store.keys.signer(manifest.clusterId) } };
}
