/** Proves a backup: reads every copy back from its vault, and restores it into a throw-away etcd. */
import { rm } from "node:fs/promises";
import { dirname, join } from "node:path";
import type { Backup, Copy } from "../../data/backup/backup.ts";
import { fetchControlPlane } from "../../data/backup/control-plane-part.ts";
import { problemIn, stopIfAborted, type VaultProblem } from "../../data/backup/failure.ts";
import { fetchSnapshot, readContext, type Transfer } from "../../data/backup/fetch.ts";
import type { Proof } from "../../data/backup/manifest.ts";
import { folderOf, partsOf } from "../../data/backup/names.ts";
import { checkPart } from "../../data/backup/parts.ts";
import { compareWithManifest } from "../../data/backup/proof.ts";
import { recordProof } from "../../data/backup/record-proof.ts";
import { demandScratchRoom, scratchWalBytes } from "../../data/backup/scratch-room.ts";
import { compareV2Keys, fetchV2Keys } from "../../data/backup/v2-part.ts";
import { QuorateError } from "../../base/errors/errors.ts";
import type { V2Key } from "../../adapters/etcd/cluster.ts";
import { inWorkFolder } from "../../base/files/work-folder.ts";
import type { BackupWorld } from "../../world/world.ts";

export interface Verified {
  readonly name: string;
  /** The copies that restore, each with its measured times. */
  readonly proven: readonly (Proof & { readonly vault: string })[];
  /** Copies that are damaged or could not be checked, and results that could not be added to the catalogue. */
  readonly problems: readonly VaultProblem[];
}

/**
 * Copies with the same digests are restored only once. A verdict is added to the catalogue; a proof that could not be
 * made, as without the key or without space, changes nothing there.
 * @throws QuorateError E_INTERRUPTED
 */
export async function verifyBackup(world: BackupWorld, backup: Backup, transfer: Transfer = {}): Promise<Verified> {
  const { clock } = world;
  const { name, manifest } = backup;
  const store = await world.backups();
  const proven: Verified["proven"][number][] = [];
  const problems: VaultProblem[] = [];
  let servedBy = manifest.version;
  let restoring: Promise<number> | undefined;
  async function restore(file: string, v2Keys: readonly V2Key[] | undefined): Promise<number> {
    transfer.progress?.(0, undefined, `restoring into a throw-away etcd ${manifest.version}`);
    const begun = clock.elapsed();
    const scratch = await world.scratchEtcd(file, manifest.version, [], [], v2Keys);
    const tookMs = clock.elapsed() - begun;
    servedBy = scratch.version ?? servedBy;
    try {
      await compareWithManifest(scratch.member, manifest, file);
      if (v2Keys !== undefined) await compareV2Keys(scratch.member, v2Keys, () => clock.elapsed() - begun);
    } finally {
      // Freeing a large file takes long, so both copies of the database go at once.
      await Promise.all([scratch.stop(), rm(file, { force: true })]);
    }
    return tookMs;
  }
  async function measure(copy: Copy, file: string): Promise<Omit<Proof, "at">> {
    const [objects, only] = [await copy.vault.list(folderOf(name)), { ...backup, copies: [copy] }];
    const lost = partsOf(manifest).find((part) => !objects.some((object) => object.name === part.name));
    if (lost !== undefined) throw new QuorateError("E_BACKUP_DAMAGED", `${lost.name} is missing`);
    if (manifest.parts.caKeys !== undefined) await checkPart(copy.vault, manifest.parts.caKeys);
    const { plainSize } = manifest.parts.snapshot;
    demandScratchRoom(dirname(file), restoring === undefined ? 2 * plainSize + scratchWalBytes : plainSize);
    const begun = clock.elapsed();
    await readContext(store, only);
    await fetchControlPlane(store, only);
    const v2Keys = await fetchV2Keys(store, only);
    await fetchSnapshot(store, only, file, transfer);
    const fetchMs = Math.round(clock.elapsed() - begun);
    const rtoMs = fetchMs + Math.round(await (restoring ??= restore(file, v2Keys)));
    return {
      fetchMs,
      rtoMs,
      ...(servedBy !== manifest.version && { servedBy }),
      ...(manifest.source.unhashed && { unhashed: true }),
    };
  }
  for (const copy of backup.copies) {
    stopIfAborted(transfer.signal);
    const result = await inWorkFolder((folder) => measure(copy, join(folder, "snapshot.db"))).catch((error: Error) => {
      const ofDisk =
        "syscall" in error && new QuorateError("E_SCRATCH_ETCD", `the work directory failed: ${error.message}`);
      const problem = problemIn(copy.vault, ofDisk || error);
      problems.push(problem);
      const isVerdict = problem.code === "E_BACKUP_DAMAGED" || problem.code === "E_BACKUP_PROOF";
      return isVerdict ? { failure: problem.message, fetchMs: 0, rtoMs: 0 } : undefined;
    });
    if (result === undefined) continue;
    const proof = { at: new Date(clock.now()).toISOString(), ...result };
    if (proof.failure === undefined) proven.push({ vault: copy.vault.url, ...proof });
    if (!backup.signed) continue;
    await recordProof(store, backup, copy.vault, proof).catch((error: unknown) => {
      const problem = problemIn(copy.vault, error);
      problems.push({ ...problem, message: `the result of the test restore was not recorded: ${problem.message}` });
    });
  }
  return { name, proven, problems };
}
