/**
 * What the manifests show of clusters that have one name: a disaster gives a cluster a new ID, and a container a new
 * host. A clone for staging has the same data too, so only the endpoints tell a replacement from a copy. Pure.
 */
import { digestOf } from "../../base/files/digest.ts";
import { compareRestored, wasBroughtIn } from "../lineage/compare.ts";
import { isStale, type Backup } from "./backup.ts";
import type { Manifest } from "./manifest.ts";
import { highestFirst, minuteOf, numberOf } from "./names.ts";
import { identityInManifest, type Described } from "./succession.ts";

/** The backups of one cluster ID, or of one workload on one host. Stale copies and breaks are not among them. */
export interface Namesake {
  /** The name of its first backup, which retention may have removed. */
  readonly first: string;
  readonly last: Backup;
}

/** Manifests are not encrypted, so they have no addresses. */
export const endpointDigest = (url: string): string => digestOf(url).slice(0, 12);

/** A workload's key ends with a digest of its host or Kubernetes cluster. */
export const nameInKey = (key: string): string => key.replace(/-[0-9a-f]{8}$/, "");

/** The name without the ID or the host. */
export const plainName = ({ cluster, clusterId }: Manifest): string =>
  cluster.endsWith(`-${clusterId}`) ? cluster.slice(0, -clusterId.length - 1) : nameInKey(cluster);

/** @param backups the newest first within each cluster @returns the highest number first */
export function namesakesIn(backups: readonly Backup[], name: string | undefined): Namesake[] {
  const found = new Map<string, Namesake>();
  for (const backup of backups) {
    const { manifest } = backup;
    if (isStale(backup) || (name !== undefined && plainName(manifest) !== name)) continue;
    const since = manifest.lineage?.since ?? backup.name;
    const { first, last } = found.get(manifest.cluster) ?? { first: since, last: backup };
    found.set(manifest.cluster, { first: numberOf(since) < numberOf(first) ? since : first, last });
  }
  return [...found.values()].sort((a, b) => highestFirst(a.last.name, b.last.name));
}

/** @param endpoints digests */
export const wasTakenAt = ({ manifest }: Described, endpoints: readonly string[] = []): boolean =>
  manifest.lineage?.endpoints?.some((digest) => endpoints.includes(digest)) === true;

export const shareEndpoint = (one: Described, other: Described): boolean =>
  wasTakenAt(one, other.manifest.lineage?.endpoints);

/** Whether the writer of a backup found its cluster to go on from another one, which has had no backup since. */
export const succeeds = ({ manifest }: Described, earlier: Described): boolean =>
  plainName(manifest) === plainName(earlier.manifest) &&
  numberOf(earlier.name) <= (manifest.lineage?.succeeds?.[earlier.manifest.clusterId] ?? 0);

/** @param endpoints the digests of those that the present command has */
export const hasReplaced = (later: Described, earlier: Described, endpoints?: readonly string[]): boolean =>
  succeeds(later, earlier) && (shareEndpoint(later, earlier) || wasTakenAt(later, endpoints));

/** @param isNamed the operator has chosen the name, so it says more than the default one, which all clusters have */
export function maySucceed({ first, last }: Namesake, earlier: Backup, isNamed: boolean): boolean {
  if (last.manifest.cluster === earlier.manifest.cluster || succeeds(earlier, last)) return false;
  if (succeeds(last, earlier) || hasComeBack(last, earlier)) return true;
  // Numbers begin again in a location that was empty, and clocks can be wrong. So either may show it.
  const beginsLater = numberOf(first) > numberOf(earlier.name) || minuteOf(first) > minuteOf(earlier.name);
  return beginsLater && (isNamed || shareEndpoint(last, earlier) || mayHaveDataOf(last, earlier));
}

/** A restore was undone. */
const hasComeBack = (old: Backup, restored: Backup): boolean =>
  restored.manifest.lineage?.succeeds?.[old.manifest.clusterId] !== undefined &&
  shareEndpoint(old, restored) &&
  numberOf(old.name) > numberOf(restored.name);

function mayHaveDataOf(later: Backup, earlier: Backup): boolean {
  const data = identityInManifest(later.manifest);
  const { relation } = compareRestored(identityInManifest(earlier.manifest), data);
  return relation === "continues" || (relation !== "unrelated" && wasBroughtIn(data, undefined));
}
