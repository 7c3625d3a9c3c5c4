/** Takes a backup. It changes nothing in the cluster, so it needs neither a plan nor the lock. */
import type { Backup, UnknownKey } from "../../data/backup/backup.ts";
import { readCatalogue } from "../../data/backup/catalogue.ts";
import { collectCaKeys } from "../../data/backup/context.ts";
import { prepareDestination } from "../../data/backup/destination.ts";
import { problemIn, type VaultProblem } from "../../data/backup/failure.ts";
import type { Transfer } from "../../data/backup/fetch.ts";
import { demandLabel } from "../../data/backup/label.ts";
import { noteLastTaken } from "../../data/backup/last-taken.ts";
import { writePin } from "../../data/backup/pins.ts";
import { scheduleOf } from "../../data/backup/schedule.ts";
import type { PassedOver } from "../../data/backup/source.ts";
import { QuorateError } from "../../base/errors/errors.ts";
import { specBehind, type Connection } from "../../cluster-file/connection.ts";
import { withAdviceFor } from "../../platforms/of-cluster.ts";
import type { BackupWorld, ConnectionWorld } from "../../world/world.ts";
import { explainSilence } from "../connect/explain-no-quorum.ts";
import { demandClient } from "../connect/ask-health.ts";
import type { Records } from "./backup-lineage.ts";
import { demandFreeLabel } from "./pin-backup.ts";
import { storeBackup, type BackupJob } from "./store-backup.ts";
import { verifyBackup, type Verified } from "./verify-backup.ts";
import type { SharedForBackup } from "./shared-for-backup.ts";

export interface TakeOptions extends Transfer {
  /** Whether to prove the backup. Default: as the cluster file says. */
  readonly verify?: boolean | undefined;
  /** When no member is known to have the cluster's data, copy one anyway. The manifest then has `stale`. */
  readonly allowStale?: boolean | undefined;
  /** The same, only for a member of kubeadm that lists only itself while no other answers. */
  readonly allowLone?: boolean | undefined;
  /**
   * For data that does not continue the last backup. true: the backup counts, and begins a new history. false: none is
   * taken. By default it is stored, and its manifest has `stale`.
   */
  readonly acceptBreak?: boolean | undefined;
  /** Pin the backup under this label. */
  readonly pin?: string | undefined;
  /** The schedule has asked for this backup. Where the file has a schedule, any other backup is an extra one. */
  readonly scheduled?: boolean | undefined;
  /** Store it as this machine's file says: in clear after an encrypted backup, or for a recipient who was taken out. */
  readonly acceptRevert?: boolean | undefined;
  /** Reads the shared records beside the locations. It never rejects. */
  readonly readShared?: (() => Promise<SharedForBackup>) | undefined;
  /** Called before each attempt writes to these vaults, unless the cluster does not continue its last backup. */
  readonly makeRoom?: BackupJob["makeRoom"];
}

export interface Taken {
  /** With the copies that were stored, of which there is at least one. */
  readonly backup: Backup;
  /** Without the proof. */
  readonly tookMs: number;
  /** Vaults that did not get the backup, or its pin. */
  readonly failed: readonly VaultProblem[];
  /** Vaults that did not show their last backup. The new backup hides this from later commands. */
  readonly setBack: readonly VaultProblem[];
  /** Keys that have signed recent backups of this cluster, and that this machine does not trust. */
  readonly unknownKeys?: readonly UnknownKey[];
  /** Breaks between earlier backups that nobody has accepted, not with this backup either. */
  readonly breaks?: readonly VaultProblem[];
  /** Why it is encrypted for other recipients than this machine names; absent when it is not. */
  readonly deviation?: string | undefined;
  /** Members that were unfit as the source, such as one whose data differs. */
  readonly passedOver?: readonly PassedOver[];
  /** Without a cluster file: the names of the voters that no endpoint has led to. */
  readonly unseen?: readonly string[] | undefined;
  readonly verified: Verified | undefined;
}

type Needs = Pick<ConnectionWorld, "cluster" | "authority" | "openNode"> & BackupWorld & Records;

/**
 * Stream a snapshot from a member of the majority into every vault, and prove it. Retention is not applied.
 * @throws QuorateErrors when no vault has the backup; QuorateError E_NO_QUORUM, E_CORRUPT, E_HASH_SPLIT, E_SNAPSHOT,
 * E_BACKUP_KEY, E_BACKUP_BREAK, E_BACKUP_POLICY, E_INTERRUPTED
 */
export async function takeBackup(connection: Connection, world: Needs, options: TakeOptions = {}): Promise<Taken> {
  const begun = world.clock.elapsed();
  const label = options.pin === undefined ? undefined : demandLabel(options.pin);
  await demandClient(connection, world);
  const store = await world.backups();
  if (store.connected?.failure !== undefined) throw await explainUnknown(store.connected.failure, connection, world);
  if (label !== undefined) demandFreeLabel(await readCatalogue(store), label);
  const caKeys = store.settings.caKey ? await collectCaKeys(connection) : undefined;
  const reading = options.readShared?.();
  const destination = await prepareDestination(store, { ...options, applied: reading?.then(({ policy }) => policy) });
  const { line, clusterFile, members = connection.members } = (await reading) ?? {};
  const everyone = await withEveryMember({ ...connection, members }, world);
  const { allowLone, acceptBreak, makeRoom } = options;
  const job = {
    connection: everyone,
    world,
    destination,
    caKeys,
    shared: line,
    clusterFile,
    transfer: options,
    extra: takesExtra(connection, options),
    allowLone,
    acceptBreak,
    makeRoom,
  };
  const { backup, passedOver, unseen } = await storeBackup(job, options.allowStale === true).catch(
    async (error: unknown) => {
      throw await explainSilence(withAdviceFor(connection, error), connection, world);
    },
  );
  await noteLastTaken(store, backup);
  const failed = [...destination.failures].map(([vault, error]) => problemIn(vault, error));
  const pinned = label === undefined ? undefined : await writePin(store, backup, { label }, world.clock.now());
  const tookMs = Math.round(world.clock.elapsed() - begun);
  const verified = (options.verify ?? store.settings.verify) ? await verifyBackup(world, backup, options) : undefined;
  return {
    backup: withProofs(pinned?.vaults.length ? { ...backup, pin: { label } } : backup, verified),
    tookMs,
    failed: [...failed, ...(pinned?.problems ?? [])],
    setBack: destination.setBack,
    unknownKeys: destination.unknownKeys,
    breaks: backup.manifest.lineage?.after === destination.last?.name ? [] : destination.breaks,
    deviation: destination.deviation,
    passedOver,
    unseen,
    verified,
  };
}

function takesExtra({ backup }: Connection, { pin, allowStale, scheduled }: TakeOptions): boolean {
  if (pin !== undefined) return true;
  return scheduled !== true && (allowStale === true || scheduleOf(backup) !== undefined);
}

/** With `everyMember`, the members that answer at the URLs which they advertise are compared too. */
async function withEveryMember(connection: Connection, world: Needs): Promise<Connection> {
  if (connection.everyMember !== true || specBehind(connection) !== undefined) return connection;
  const { observeMembers } = await import("../../engine/observe/observe-members.ts");
  const seen = await observeMembers(connection, world);
  const members = seen.connection.members.filter(({ name }) => seen.observation.etcd[name] !== undefined);
  return members.length === 0 ? connection : { ...connection, members };
}

/** A cluster whose ID is unknown may have refused the login or the certificate. */
async function explainUnknown(failure: QuorateError, connection: Connection, world: Needs): Promise<unknown> {
  if (failure.code !== "E_NOT_SERVING") return failure;
  const silence = new QuorateError("E_NO_QUORUM", "no endpoint reports its status");
  const explained = await explainSilence(silence, connection, world);
  return explained === silence ? failure : explained;
}

function withProofs(backup: Backup, verified: Verified | undefined): Backup {
  const copies = backup.copies.map((copy) => ({
    ...copy,
    proof: verified?.proven.find(({ vault }) => vault === copy.vault.url),
  }));
  return { ...backup, copies, proof: verified?.proven[0] };
}
