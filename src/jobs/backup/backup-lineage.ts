/** Whether a new backup continues the last one, and what its manifest records of that. */
import type { Ledger } from "../../adapters/records/ledger.ts";
import type { Destination } from "../../data/backup/destination.ts";
import { liveIdentity } from "../../data/backup/live-lineage.ts";
import type { Manifest } from "../../data/backup/manifest.ts";
import { numberOf } from "../../data/backup/names.ts";
import { succeeds, wasTakenAt } from "../../data/backup/namesakes.ts";
import type { Source } from "../../data/backup/source.ts";
import { identityInManifest, type Described } from "../../data/backup/succession.ts";
import { compareLineage, compareRestored, reasonText, type Reason } from "../../data/lineage/compare.ts";
import { storedEvidence } from "../../data/lineage/identity.ts";

/** Where quorate's own restores and recoveries are recorded. Without a cluster file, nothing is. */
export interface Records {
  readonly ledger?: Partial<Ledger> | undefined;
}

export interface Succession extends Pick<Destination, "store" | "last" | "namesakes" | "follows" | "breaks"> {
  readonly records: Records;
  readonly source: Source;
  /** The operator has accepted a break. */
  readonly acceptBreak: boolean;
}

/** Half of the revisions that a restore skips at the least, unless the operator chooses the number. */
const skippedByRestore = 500_000_000n;

/** A manifest must stay small. */
const mostPredecessors = 16;

/** @returns `stale` says why the backup does not count; `lineage.breaksFrom` is set with it */
export async function lineageOfBackup(succession: Succession): Promise<Pick<Manifest, "lineage" | "stale">> {
  const { store, source, last, follows, breaks, acceptBreak } = succession;
  const present = await liveIdentity(source, last?.manifest);
  const stored = storedEvidence(present);
  const reason = last && compareLineage(identityInManifest(last.manifest), present).reason;
  const other = await compareOtherId(succession);
  const broken = acceptBreak ? undefined : await unorderedBreak(succession, reason, other);
  if (broken !== undefined)
    return {
      lineage: { ...stored, breaksFrom: broken.from.name },
      stale: `the cluster's data does not continue backup ${broken.from.name}: ${reasonText(broken.reason)}`,
    };
  const { endpoints = [] } = store.target ?? {};
  const goesOn = last !== undefined && reason === undefined;
  const lineage = {
    ...stored,
    ...(endpoints.length > 0 && { endpoints }),
    ...predecessorsOf(succession, other, goesOn),
  };
  if (last === undefined) return { lineage };
  const { after, accepts, since = last.name } = last.manifest.lineage ?? {};
  const isSameHistory = goesOn && !(acceptBreak && breaks.length > 0);
  return {
    lineage: { ...lineage, since, ...(isSameHistory ? { after, accepts } : { after: last.name, accepts: follows }) },
  };
}

/** The last backup of the cluster under another ID. */
interface OtherId {
  readonly backup: Described;
  /** The source is shown to have its data. */
  readonly isContinued: boolean;
}

/** It matters for a new ID, and for an old one that has returned, as after a start with the first token. */
async function compareOtherId({ store, source, last, namesakes }: Succession): Promise<OtherId | undefined> {
  const atEndpoints = namesakes.filter((one) => wasTakenAt(one, store.target?.endpoints));
  const backup = last === undefined ? (atEndpoints[0] ?? namesakes[0]) : atEndpoints.find((one) => succeeds(one, last));
  if (backup === undefined) return undefined;
  const { relation } = compareRestored(
    identityInManifest(backup.manifest),
    await liveIdentity(source, backup.manifest),
  );
  return { backup, isContinued: relation === "continues" };
}

/** @param reason why the source does not continue the last backup of its own ID */
async function unorderedBreak(
  succession: Succession,
  reason: Reason | undefined,
  other: OtherId | undefined,
): Promise<{ from: Described; reason: Reason } | undefined> {
  const { source, last } = succession;
  if (last !== undefined) {
    if (reason === undefined || (await wasOrdered(succession, last.manifest, reason))) return undefined;
    if (other === undefined) return { from: last, reason };
  }
  if (other === undefined || other.isContinued || hasSkippedRevisions(source)) return undefined;
  const expected = other.backup.manifest.clusterId;
  return { from: other.backup, reason: { kind: "cluster-id", expected, found: source.status.clusterId } };
}

/**
 * A cluster with other data and other endpoints only shares the name, also when its break is accepted.
 * @param goesOn the source continues the last backup of its own ID
 */
function predecessorsOf(
  { store, source, last, namesakes, acceptBreak }: Succession,
  other: OtherId | undefined,
  goesOn: boolean,
): Pick<NonNullable<Manifest["lineage"]>, "succeeds"> {
  const isAtEndpoints = (backup: Described): boolean => wasTakenAt(backup, store.target?.endpoints);
  const found = acceptBreak ? namesakes.filter(isAtEndpoints) : [];
  if (other !== undefined && (other.isContinued || (!goesOn && isAtEndpoints(other.backup)))) found.push(other.backup);
  const numbers = new Map<string, number>();
  const add = (id: string, number: number): void => void numbers.set(id, Math.max(number, numbers.get(id) ?? 0));
  for (const { name, manifest } of found) add(manifest.clusterId, numberOf(name));
  for (const backup of [...found, last])
    for (const [id, number] of Object.entries(backup?.manifest.lineage?.succeeds ?? {})) add(id, number);
  numbers.delete(source.status.clusterId);
  const newest = [...numbers].sort(([, one], [, next]) => next - one).slice(0, mostPredecessors);
  return newest.length === 0 ? {} : { succeeds: Object.fromEntries(newest) };
}

/** This shows a restore to a machine that has no record of it. */
const hasSkippedRevisions = ({ status }: Source): boolean => status.revision - status.raftIndex > skippedByRestore;

/** Whether a recovery, a restore or its undoing has made the break. Only the last two change the cluster's ID. */
async function wasOrdered({ records, source }: Succession, last: Manifest, reason: Reason): Promise<boolean> {
  if (reason.kind === "recovered") return true;
  const { clusterId } = source.status;
  if (clusterId === last.clusterId) return false;
  if (hasSkippedRevisions(source)) return true;
  const formed = await records.ledger?.formed?.();
  if (formed?.clusterId !== clusterId) return false;
  const isRestored = formed.bumpedTo !== undefined && formed.recovery === undefined;
  const isUndone = reason.kind === "cluster-id" && formed.at < last.takenAt;
  return isRestored || isUndone;
}
