/** A revision for which no source is named is the running cluster's. Backups stand in where they have its history. */
import type { Member } from "../../adapters/etcd/cluster.ts";
import { QuorateError } from "../../base/errors/errors.ts";
import type { Reached } from "../../data/archive/events.ts";
import { findMoment } from "../../data/archive/moment.ts";
import { readCatalogue } from "../../data/backup/catalogue.ts";
import { asFailure } from "../../data/backup/failure.ts";
import { ownAndOthers } from "../../data/backup/owner.ts";
import type { KeySet } from "../../data/keys/key-set.ts";
import { reasonText, type Reason } from "../../data/lineage/compare.ts";
import { demandClient } from "../connect/ask-health.ts";
import { currentMember } from "../connect/cluster-keys.ts";
import { breakFromBackup, breakFromKeys, hasRevision, mayHaveWritten } from "./cluster-past.ts";
import type { ConnectedWorld } from "../../world/world.ts";
import type { Context } from "../connect/context.ts";
import { namingBackup, readKeysReached, type ReadKeysOptions } from "./read-keys.ts";

/** @returns undefined when the cluster cannot be asked */
export async function askCluster<T>(
  context: Context,
  ask: (member: Member, world: ConnectedWorld) => Promise<T>,
): Promise<T | undefined> {
  const answer = await context
    .inConnection(async (connection, world) => {
      await demandClient(connection, world);
      return ask(await currentMember(connection, world), world);
    })
    .catch(asFailure);
  return answer instanceof QuorateError ? undefined : answer;
}

const bareRevision = ({ revision, backup, snapshot, time, living }: ReadKeysOptions): bigint | undefined =>
  typeof revision === "bigint" && revision > 0n && (backup ?? snapshot ?? time) === undefined && living !== true
    ? revision
    : undefined;

/** A location that the caller has named, and that has nothing of this cluster, is a named source. */
async function namesOtherCluster(world: ConnectedWorld): Promise<boolean> {
  const store = await world.backups();
  if (store.namedBy !== "caller") return false;
  const clusterId = await world.clusterId();
  return !ownAndOthers(await readCatalogue(store)).backups.some(({ manifest }) => manifest.clusterId === clusterId);
}

/** No comparison sees every fork, so etcd's own history comes first. @returns the revision, if it is to be read there */
export async function revisionInCluster(context: Context, options: ReadKeysOptions): Promise<bigint | undefined> {
  const revision = bareRevision(options);
  if (revision === undefined) return undefined;
  const isLive = await askCluster(context, async (member, world) => {
    if ((await hasRevision(member, revision, options.prefix)) !== true) return false;
    if ((await namesOtherCluster(world).catch(asFailure)) === true) return false;
    const found = await world
      .backups()
      .then((store) => findMoment(store, { revision }))
      .catch(asFailure);
    if (found instanceof QuorateError) return true;
    const { backup } = found.chain;
    const reason = await breakFromBackup(member, backup);
    if (reason !== undefined)
      options.onEvent?.({ type: "other-history", backup: backup.name, why: reasonText(reason), isUsed: false });
    return true;
  });
  return isLive === true ? revision : undefined;
}

/** A cluster that was restored from a backup continues that, but not the archive after it. */
export async function breakFromSource(
  member: Member,
  keys: KeySet,
  reached: Reached | undefined,
): Promise<Reason | undefined> {
  const reason = reached && (await breakFromBackup(member, reached.backup));
  return reason ?? (reached?.replayed === 0 ? undefined : breakFromKeys(member, keys));
}

/**
 * Like `readKeys`, and warns of a revision from another history than the cluster's.
 * @throws QuorateError E_NOT_ARCHIVED when the cluster's own revision of that number may be meant
 */
export const readCheckedKeys = <T>(
  context: Context,
  options: ReadKeysOptions,
  work: (keys: KeySet, reached?: Reached) => Promise<T>,
): Promise<T> =>
  readKeysReached(context, options, async (keys, reached) => {
    if (reached !== undefined && typeof options.revision === "bigint")
      await checkHistory(context, options, keys, reached);
    return work(keys, reached);
  });

async function checkHistory(context: Context, options: ReadKeysOptions, keys: KeySet, reached: Reached): Promise<void> {
  const { revision, backup } = reached;
  const broken = await askCluster(context, async (member, world) => {
    const reason = await breakFromSource(member, keys, reached);
    if (reason === undefined) return undefined;
    const isNamed = bareRevision(options) === undefined || (await namesOtherCluster(world));
    return { why: reasonText(reason), isAmbiguous: !isNamed && (await mayHaveWritten(member, revision)) };
  });
  if (broken === undefined) return;
  if (broken.isAmbiguous)
    throw new QuorateError(
      "E_NOT_ARCHIVED",
      `the cluster does not continue revision ${revision} of backup ${backup.name}: ${broken.why}`,
      {
        next: namingBackup(backup.name, revision),
      },
    );
  options.onEvent?.({ type: "other-history", backup: backup.name, why: broken.why, isUsed: true });
}
