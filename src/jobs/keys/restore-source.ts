/** Where a restore into the running cluster gets its keys: from a backup or a file, or else from the history. */
import type { Member } from "../../adapters/etcd/cluster.ts";
import { covers, spanInName } from "../../adapters/records/history-span.ts";
import type { SavedHistories } from "../../adapters/records/saved-histories.ts";
import { QuorateError } from "../../base/errors/errors.ts";
import type { Reached } from "../../data/archive/events.ts";
import { readCatalogue } from "../../data/backup/catalogue.ts";
import { asFailure } from "../../data/backup/failure.ts";
import { ownAndOthers } from "../../data/backup/owner.ts";
import { endedLeaseTtl, type KeySet } from "../../data/keys/key-set.ts";
import { keyText } from "../../data/keys/key-text.ts";
import { storedKeys } from "../../data/keys/stored-keys.ts";
import type { Deletion } from "../../data/undo/deletion-report.ts";
import { isInside } from "../../data/undo/namespace-deletions.ts";
import { keyWithNewerValue } from "../../data/undo/newer-values.ts";
import { withSavedHistory } from "../../data/undo/snapshot-history.ts";
import { demandClient } from "../connect/ask-health.ts";
import { clusterKeys, currentMember } from "../connect/cluster-keys.ts";
import type { Context } from "../connect/context.ts";
import { demandOneSource } from "../connect/snapshot/source-choice.ts";
import { inTransfer, type JobOptions } from "../run/job.ts";
import { withKeysBeforeDeletion, type DeletionChoice, type Target } from "./before-deletion.ts";
import { breakFromKeys } from "./cluster-past.ts";
import { readKeys, type ReadKeysOptions } from "./read-keys.ts";
import { askCluster, breakFromSource, readCheckedKeys, revisionInCluster } from "./revision-source.ts";
import { saveClusterHistory, sealingHistories, withIdentity } from "./save-history.ts";

type Options = ReadKeysOptions & DeletionChoice & JobOptions & { readonly deleteExtra?: boolean | undefined };

/** undone: empty unless the keys are those from before a deletion. */
type Work<T> = (keys: KeySet, undone: readonly Deletion[]) => Promise<T>;

/** Like `readKeys`, but by default from the latest proven backup. The history serves where no backup can. */
export async function readKeysToRestore<T>(
  context: Context,
  options: Options,
  target: Target,
  work: Work<T>,
): Promise<T> {
  if (options.beforeDeletion === true || (options.deletions ?? []).length > 0) {
    demandFitForDeletion(options);
    return withKeysBeforeDeletion(context, options, target, work);
  }
  const live = await revisionInCluster(context, options);
  if (live !== undefined)
    return withKeysAt(context, options, live, (keys) => withEndedLeases(context, target, keys, work));
  const isChosen = options.living === true || (options.snapshot ?? options.revision ?? options.time) !== undefined;
  const backup = options.backup ?? (isChosen ? undefined : "proven");
  const stored = await trySource(work, (opened) =>
    readCheckedKeys(context, { ...options, backup }, async (keys, reached) => {
      if (options.living !== true) await reportNewerValues(context, options, target, keys, reached);
      return opened(keys, []);
    }),
  );
  if (stored.kind === "used") return stored.result;
  const { failure } = stored;
  if (!(await isForHistory(context, options, failure))) throw failure;
  const { revision } = options;
  const history = await trySource(work, (opened) =>
    typeof revision === "bigint"
      ? withKeysAt(context, options, revision, opened)
      : withKeysBeforeDeletion(context, options, target, opened),
  );
  if (history.kind === "used") return history.result;
  if (history.failure.code === "E_WHICH_DELETION" || history.failure.code === "E_BACKUP_KEY") throw history.failure;
  const { code, message, details } = history.failure;
  if (code === "E_NO_DELETION" && details.remedies !== undefined)
    throw new QuorateError(failure.code, failure.message, { found: details.found, remedies: details.remedies });
  throw new QuorateError(failure.code, failure.message, { ...failure.details, found: message });
}

type Tried<T> =
  | { readonly kind: "used"; readonly result: T }
  | { readonly kind: "no-keys"; readonly failure: QuorateError };

/** A source that gives no keys is a value. What fails once `work` has them is thrown, so no second source follows. */
async function trySource<T>(work: Work<T>, read: (opened: Work<T>) => Promise<T>): Promise<Tried<T>> {
  let isOpen = false;
  const opened: Work<T> = (keys, undone) => {
    isOpen = true;
    return work(keys, undone);
  };
  try {
    return { kind: "used", result: await read(opened) };
  } catch (error) {
    if (isOpen) throw error;
    return { kind: "no-keys", failure: asFailure(error) };
  }
}

/** @throws QuorateError E_USAGE */
function demandFitForDeletion(options: Options): void {
  demandOneSource(options);
  if ((options.revision ?? options.time) !== undefined || options.living === true)
    throw new QuorateError("E_USAGE", "--before-deletion finds the point in time itself", {
      next: "leave out --revision and --time, and do not name `live` as the source; to choose among several deletions, use --deletion",
    });
  if (options.deleteExtra === true)
    throw new QuorateError("E_USAGE", "--before-deletion writes only the deleted keys, and deletes none", {
      next: "leave out --delete-extra",
    });
}

/** Whether there is no backup at all, or those of this very cluster do not reach the revision. */
async function isForHistory(context: Context, options: Options, { code }: QuorateError): Promise<boolean> {
  const { backup, snapshot, time, revision, living, deleteExtra } = options;
  if (code !== "E_BACKUP_ABSENT" && code !== "E_NOT_ARCHIVED") return false;
  const named = backup === "latest" && revision !== undefined ? undefined : backup;
  if ((named ?? snapshot ?? time) !== undefined || living === true || revision === "latest" || revision === 0n)
    return false;
  if (revision === undefined && deleteExtra === true) return false;
  const answer = await context
    .inConnection(async (_, world) => {
      const { backups, refused, unreachable } = ownAndOthers(await readCatalogue(await world.backups()));
      if (backups.length + refused.length + unreachable.length === 0) return true;
      const clusterId = await world.clusterId();
      return revision !== undefined && backups.some(({ manifest }) => manifest.clusterId === clusterId);
    })
    .catch(asFailure);
  return answer === true;
}

/** The history is saved first, so that no compaction takes the values while the operator reads the plan. */
function withKeysAt<T>(context: Context, options: Options, revision: bigint, work: Work<T>): Promise<T> {
  return context.inConnection((connection, world) =>
    sealingHistories(world, async () => {
      await demandClient(connection, world);
      const saved = await inTransfer(options, (transfer) => saveClusterHistory(connection, world, transfer)).catch(
        asFailure,
      );
      if (saved instanceof QuorateError)
        return work(await clusterKeys(connection, world, revision, options.prefix), []);
      options.onEvent?.({ type: "history-saved", path: saved.newest });
      const path = await newestWith(await currentMember(connection, world), revision, saved);
      return withSavedHistory(path, (database) =>
        work(storedKeys({ ...database, source: "etcd's history" }, revision), []),
      );
    }),
  );
}

/** etcd's history lacks the TTL of a lease that has ended, and a backup or the archive may have it. */
async function withEndedLeases<T>(context: Context, target: Target, keys: KeySet, work: Work<T>): Promise<T> {
  if ((await hasEndedLease(keys, target).catch(asFailure)) !== true) return work(keys, []);
  const tried = await trySource(work, (opened) =>
    readKeys(context, { revision: keys.revision }, (stored) => {
      const ttlOf = async (lease: bigint): Promise<bigint> => {
        const ttl = await keys.ttlOf(lease);
        return ttl === endedLeaseTtl ? stored.ttlOf(lease) : ttl;
      };
      return opened({ ...keys, ttlOf }, []);
    }),
  );
  return tried.kind === "used" ? tried.result : work(keys, []);
}

async function hasEndedLease(keys: KeySet, { subject }: Target): Promise<boolean> {
  for await (const { lease } of keys.list(Buffer.from(subject.prefix, "latin1"), (key) => subject.has(key)))
    if (lease !== 0n && (await keys.ttlOf(lease)) === endedLeaseTtl) return true;
  return false;
}

/**
 * An earlier run may have saved a history that a restore has discarded since.
 * @throws QuorateError E_BACKUP_KEY when the revision is only in a history that this machine cannot decrypt
 */
async function newestWith(member: Member, revision: bigint, { newest, earlier }: SavedHistories): Promise<string> {
  let locked: string | undefined;
  for (const path of [newest, ...earlier]) {
    const fits = await withSavedHistory(path, async (database) => {
      const keys = storedKeys(database, revision);
      return path === newest || (await breakFromKeys(member, keys)) === undefined;
    }).catch(asFailure);
    if (fits === true) return path;
    const hasIt = covers(spanInName(path), { first: revision, last: revision });
    if (hasIt && fits !== false && fits.code === "E_BACKUP_KEY") locked ??= path;
  }
  if (locked === undefined) return newest;
  throw new QuorateError("E_BACKUP_KEY", `revision ${revision} is only in a saved history, which is encrypted`, {
    where: locked,
    remedies: [withIdentity],
  });
}

/** A cluster that cannot be read is reported by the plan. */
async function reportNewerValues(
  context: Context,
  options: Options,
  target: Target,
  keys: KeySet,
  reached: Reached | undefined,
): Promise<void> {
  const { subject, place } = target;
  const restored = place === undefined ? subject : { ...subject, has: (key: string) => isInside(place, key) };
  const key = await askCluster(context, async (member) => {
    const newer = await keyWithNewerValue(member, restored, keys.revision);
    return newer !== undefined && (await breakFromSource(member, keys, reached)) === undefined ? newer : undefined;
  });
  if (key !== undefined) options.onEvent?.({ type: "history-is-newer", key: keyText(key) });
}
