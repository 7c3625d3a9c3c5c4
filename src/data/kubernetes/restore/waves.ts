/**
 * The order of the writes. The garbage collector examines an owner that it first learns of from a dependent, and deletes
 * it if it remembers that owner's own owner as absent. Where UIDs stay, such dependents wait for a later wave.
 * The Namespace comes last: until then the API server lets no controller create what is about to be written.
 * Each object has its own transaction, since Kubernetes takes a revision for the version of one object.
 */
import { isRestored, type Item } from "./item.ts";
import { isGone, restoredOwner, type Owner, type Owners } from "./ownership.ts";
import { accountOf } from "./tokens.ts";
import type { UidChanges } from "./uids.ts";

interface Place {
  readonly wave: number;
  /** Within a wave, owners come first. */
  readonly depth: number;
}

const last = 1_000;

/** The owners of an encrypted object are unknown, so its kind has to tell how deep it usually is. */
function depthOfEncrypted({ resource }: Item): number {
  if (resource.includes(".")) return 1;
  if (["deployments", "statefulsets", "daemonsets", "cronjobs"].includes(resource)) return 2;
  return ["replicasets", "jobs"].includes(resource) ? 3 : last;
}

/** Controllers create these as soon as the Namespace is there. */
const isCreatedAtOnce = ({ resource, name }: Item): boolean =>
  ["serviceaccounts default", "configmaps kube-root-ca.crt"].includes(`${resource} ${name}`);

/**
 * @param isOpen the Namespace cannot wait, since it owns objects
 * @returns for each wave its groups, in order. No object needs another one of its group
 */
export function wavesOf(owners: Owners, changes: UidChanges, isOpen: boolean): Item[][][] {
  const restored = [...owners.keys()].filter(isRestored);
  const accounts = restored.filter(({ resource }) => resource === "serviceaccounts");
  const isRenewed = (owner: Owner): boolean => restoredOwner(owner, owners) !== undefined && changes.has(owner.uid);
  const isExposed = (item: Item): boolean =>
    item.encryption === undefined
      ? (owners.get(item) ?? []).some((owner) => !isGone(owner, owners) && !isRenewed(owner))
      : depthOfEncrypted(item) < last;
  const needsWaves = restored.some(isExposed);
  const places = new Map<Item, Place>();
  function placeOf(item: Item): Place {
    const known = places.get(item);
    if (known !== undefined) return known;
    // Objects can own each other.
    places.set(item, { wave: 0, depth: 0 });
    const place = findPlace(item);
    places.set(item, place);
    return place;
  }
  function findPlace(item: Item): Place {
    if (item.resource === "namespaces") return { wave: isOpen ? 0 : Infinity, depth: -2 };
    // Until the API server serves a definition, it answers "not found" for the owners of that kind.
    if (item.namespace === undefined) return { wave: -1, depth: 0 };
    if (item.encryption !== undefined) {
      const depth = depthOfEncrypted(item);
      // A Secret may be the token of an account that is encrypted too.
      return { wave: needsWaves ? depth : 0, depth: item.resource === "secrets" ? depth + 1 : depth };
    }
    const account = accountOf(item, accounts);
    const above = (owners.get(item) ?? []).flatMap((owner) => restoredOwner(owner, owners) ?? []);
    const before = account === undefined ? above : [account, ...above];
    return {
      wave: Math.max(
        account === undefined ? 0 : placeOf(account).wave,
        ...above.map((owner) => placeOf(owner).wave + Number(isExposed(owner))),
      ),
      depth: Math.max(isCreatedAtOnce(item) ? -1 : 0, ...before.map((other) => placeOf(other).depth + 1)),
    };
  }
  const waves = groupsOf(restored, (item) => placeOf(item).wave);
  return waves.map((wave) => groupsOf(wave, (item) => placeOf(item).depth));
}

/** The items of each rank, from the lowest. */
function groupsOf(items: readonly Item[], rankOf: (item: Item) => number): Item[][] {
  const ranks = [...new Set(items.map(rankOf))].sort((one, other) => one - other);
  return ranks.map((rank) => items.filter((item) => rankOf(item) === rank));
}
