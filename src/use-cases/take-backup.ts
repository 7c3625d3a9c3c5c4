/** Takes a backup. It changes nothing in the cluster, so it needs neither a plan nor the lock. */
import type { Backup } from "../backup/backup.js";
import { readCatalogue } from "../backup/catalogue.js";
import { caKeysOf, contextOf } from "../backup/context.js";
import { errorOf, problemIn, stopIfAborted, type VaultProblem } from "../backup/failure.js";
import type { Transfer } from "../backup/fetch.js";
import { removeAttempt } from "../backup/leftovers.js";
import { newName, numberOf } from "../backup/names.js";
import { abandoned, lastStored, noteBegun, noteStored } from "../backup/notes.js";
import { sourcesAmong } from "../backup/source.js";
import { writeBackup } from "../backup/write-backup.js";
import type { Spec } from "../cluster-file/spec.js";
import { QuorateError } from "../errors/errors.js";
import { EtcdError } from "../etcd/cluster.js";
import { awaitedLater } from "../files/write-stream.js";
import type { World } from "../world/world.js";
import { demandClient } from "./health.js";
import { verifyBackup, type Verified } from "./verify-backup.js";

export interface TakeOptions extends Transfer {
  /** Whether to prove the backup. Default: as the cluster file says. */
  readonly verify?: boolean | undefined;
}

export interface Taken {
  /** With the copies that were stored, of which there is at least one. */
  readonly backup: Backup;
  /** Without the proof. */
  readonly tookMs: number;
  /** Vaults that did not get the backup. */
  readonly failed: readonly VaultProblem[];
  /** Vaults that did not show their last backup. The new backup hides this from later commands. */
  readonly setBack: readonly VaultProblem[];
  readonly verified: Verified | undefined;
}

type Needs = Pick<World, "cluster" | "authority" | "clock" | "backups" | "scratchEtcd">;

/** When the source fails, the backup starts again from another member. */
const attempts = 3;

/**
 * Stream a snapshot into every vault, and prove it. Retention is not applied.
 * @throws QuorateErrors when no vault has the backup; QuorateError E_NO_QUORUM, E_SNAPSHOT, E_BACKUP_KEY, E_INTERRUPTED
 */
export async function takeBackup(spec: Spec, world: Needs, options: TakeOptions = {}): Promise<Taken> {
  const begun = world.clock.elapsed();
  await demandClient(spec, world);
  const { backup, ...problems } = await stored(spec, world, options);
  const tookMs = Math.round(world.clock.elapsed() - begun);
  const proves = options.verify ?? (await world.backups()).settings.verify;
  const verified = proves ? await verifyBackup(world, backup, options) : undefined;
  const copies = backup.copies.map((copy) => ({
    ...copy,
    proof: verified?.proven.find(({ vault }) => vault === copy.vault.url),
  }));
  return { backup: { ...backup, copies, proof: verified?.proven[0] }, tookMs, ...problems, verified };
}

async function stored(spec: Spec, world: Needs, transfer: Transfer): Promise<Omit<Taken, "tookMs" | "verified">> {
  const store = await world.backups();
  await store.keys.signer();
  const caKeys = store.settings.caKey ? await caKeysOf(spec) : undefined;
  const { backups, unreachable, refused } = await readCatalogue(store, { recent: true });
  const failures = new Map(
    store.vaults.flatMap((vault) =>
      unreachable.filter((one) => one.vault === vault.url).map((one) => [vault, errorOf(one)] as const),
    ),
  );
  const setBack = refused.filter(({ code }) => code === "E_BACKUP_MISSING");
  const reachable = store.vaults.filter((vault) => !failures.has(vault));
  for (const name of await abandoned(store)) await removeAttempt(store, reachable, name);
  const earlier = [backups[0]?.name, ...(await Promise.all(store.vaults.map((vault) => lastStored(store, vault))))];
  const number = 1 + Math.max(...earlier.map((name) => numberOf(name ?? "0")));
  const members = spec.members.map(({ name, client }) => ({ name, member: world.cluster.member(client.url) }));
  for (const tried: string[] = []; ;) {
    const sources = await sourcesAmong(members);
    const source = sources.find(({ name }) => !tried.includes(name)) ?? sources[0];
    const [name, takenAt] = [newName(number, world.clock.now()), new Date(world.clock.now()).toISOString()];
    const context = awaitedLater(contextOf(spec, world.authority, source.member, sources));
    let unfinished = reachable;
    await noteBegun(store, name);
    try {
      const manifest = await writeBackup(
        store,
        { ...transfer, cluster: spec.name, name, takenAt, source, context, caKeys },
        failures,
      );
      const vaults = reachable.filter((vault) => !failures.has(vault));
      unfinished = reachable.filter((vault) => failures.has(vault));
      for (const vault of vaults) await noteStored(store, vault, name);
      const copies = vaults.map((vault) => ({ vault, objects: [], proof: undefined, damage: undefined }));
      const failed = [...failures].map(([vault, error]) => problemIn(vault, error));
      return { backup: { name, manifest, signed: true, copies, proof: undefined }, failed, setBack };
    } catch (cause) {
      stopIfAborted(transfer.signal);
      if (!(cause instanceof EtcdError || cause instanceof RangeError)) throw cause;
      if (tried.push(source.name) === attempts)
        throw new QuorateError("E_SNAPSHOT", `the snapshot failed: ${cause.message}`, { where: source.name, cause });
    } finally {
      await removeAttempt(store, unfinished, name);
    }
  }
}
