import { QuorateError, type ErrorDetails } from "../../base/errors/errors.ts";
import type { Reached } from "../../data/archive/events.ts";
import { findMoment } from "../../data/archive/moment.ts";
import { asFailure } from "../../data/backup/failure.ts";
import { withBackupKeys } from "../../data/archive/replayed.ts";
import type { Member } from "../../adapters/etcd/cluster.ts";
import type { Bytes } from "../../adapters/etcd/keys/bytes.ts";
import type { KeySet } from "../../data/keys/key-set.ts";
import { demandClient } from "../connect/ask-health.ts";
import { breakFromBackup, hasRevision } from "./cluster-past.ts";
import { clusterKeys, currentMember } from "../connect/cluster-keys.ts";
import type { ConnectedWorld } from "../../world/world.ts";
import type { Context } from "../connect/context.ts";
import { readKeysOfFile } from "./read-file.ts";
import { demandOneSource, type ReadingChoice } from "../connect/snapshot/source-choice.ts";

/** By default the latest backup. */
export interface ReadKeysOptions extends ReadingChoice {
  /** The keys that will be read, for a user of the running cluster who may read no others. */
  readonly prefix?: Bytes | undefined;
}

/** Call `work` with the keys at one revision. They can be read only until it ends. */
export const readKeys = <T>(
  context: Context,
  options: ReadKeysOptions,
  work: (keys: KeySet) => Promise<T>,
): Promise<T> => readKeysReached(context, options, (keys) => work(keys));

/** `work` also gets the backup, if the keys are from one. */
export async function readKeysReached<T>(
  context: Context,
  options: ReadKeysOptions,
  work: (keys: KeySet, reached?: Reached) => Promise<T>,
): Promise<T> {
  const { backup, revision, time, snapshot } = options;
  if (snapshot !== undefined) return readKeysOfFile(context, snapshot, options, work);
  demandOneSource(options);
  if (options.living !== true)
    return context.inVaults(async (world) =>
      withBackupKeys(await world.backups(), { name: backup, revision, time }, (keys, reached) => {
        options.onEvent?.({ type: "moment-reached", reached });
        return work({ ...keys, origin: { backup: reached.backup.name } }, reached);
      }),
    );
  return context.inConnection(async (connection, world) => {
    if (backup !== undefined) throw new QuorateError("E_USAGE", "name either a backup or the running cluster");
    if (time !== undefined)
      throw new QuorateError("E_USAGE", "a running cluster has revisions, but no times", {
        next: "add `--from latest` to read the backups and their archive of changes, which has times",
      });
    await demandClient(connection, world);
    const at = revision === "latest" ? undefined : revision || undefined;
    const keys = await clusterKeys(connection, world, at, options.prefix).catch(asFailure);
    if (!(keys instanceof QuorateError)) return work(keys);
    if (at === undefined || keys.code !== "E_KEYS_READ") throw keys;
    const member = await currentMember(connection, world);
    if ((await hasRevision(member, at, options.prefix)) !== false) throw keys;
    throw new QuorateError(keys.code, keys.message, await whereElse(member, world, at));
  });
}

export const namingBackup = (name: string, revision: bigint): string =>
  `for the backup's revision, name the backup: with \`--from ${name}\`, as NAME@${revision} in a diff, or as the argument of \`restore\``;

/** Advice for a revision that etcd does not have. */
async function whereElse(member: Member, world: ConnectedWorld, revision: bigint): Promise<ErrorDetails> {
  const moment = await world
    .backups()
    .then((store) => findMoment(store, { revision }))
    .catch(asFailure);
  if (moment instanceof QuorateError)
    return { found: moment.message, next: "choose another revision, or name a snapshot file that has this one" };
  const { backup } = moment.chain;
  const but = (await breakFromBackup(member, backup)) === undefined ? "" : ", but the cluster does not continue it";
  return {
    found: `backup ${backup.name} leads to revision ${revision}${but}`,
    next: namingBackup(backup.name, revision),
  };
}
