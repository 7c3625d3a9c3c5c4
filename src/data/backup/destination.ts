/** The vaults that a new backup goes to: its number there, and the notes and the cleaning around each attempt. */
import type { QuorateError } from "../../base/errors/errors.js";
import type { Vault } from "../../adapters/vault/vault.js";
import { isUsable, type Backup } from "./backup.js";
import { readCatalogue } from "./catalogue.js";
import { errorOf, type VaultProblem } from "./failure.js";
import { removeAttempt } from "./leftovers.js";
import type { Manifest } from "./manifest.js";
import { newName, numberOf } from "./names.js";
import { abandoned, lastStored, noteBegun, noteStored } from "./notes.js";
import { demandKnownCluster } from "./owner.js";
import type { Store } from "./store.js";

export interface Destination {
  readonly store: Store;
  /** The vaults that could be listed. */
  readonly reachable: readonly Vault[];
  /** Vaults that are left out. Those that fail later are added. */
  readonly failures: Map<Vault, QuorateError>;
  /** Vaults that did not show their last backup. */
  readonly setBack: readonly VaultProblem[];
  /** Higher than that of every earlier backup. */
  readonly number: number;
  /** The newest backup that counts, which a new one must continue. */
  readonly last: Backup | undefined;
}

/** Reads the vaults, and removes what killed backups have left in them. @throws QuorateError E_BACKUP_KEY */
export async function prepareDestination(store: Store): Promise<Destination> {
  demandKnownCluster(store);
  await store.keys.signer();
  const { backups, unreachable, refused, others } = await readCatalogue(store, { recent: true });
  const failures = new Map(
    store.vaults.flatMap((vault) =>
      unreachable.filter((one) => one.vault === vault.url).map((one) => [vault, errorOf(one)] as const),
    ),
  );
  const reachable = store.vaults.filter((vault) => !failures.has(vault));
  for (const name of await abandoned(store)) await removeAttempt(store, reachable, name);
  const noted = await Promise.all(store.vaults.map((vault) => lastStored(store, vault)));
  const number =
    1 + Math.max(...[backups[0]?.name, others?.backups[0]?.name, ...noted].map((name) => numberOf(name ?? "0")));
  const setBack = refused.filter(({ code }) => code === "E_BACKUP_MISSING");
  return { store, reachable, failures, setBack, number, last: backups.find(isUsable) };
}

/**
 * Gives an attempt a new name, and removes its objects from every vault in which it does not become a backup.
 * @param now milliseconds since the epoch
 * @throws what `write` throws
 */
export async function storeAttempt(
  { store, reachable, failures, number }: Destination,
  now: number,
  write: (name: string) => Promise<Manifest>,
): Promise<Backup> {
  const name = newName(number, now);
  let unfinished = reachable;
  await noteBegun(store, name);
  try {
    const manifest = await write(name);
    const vaults = reachable.filter((vault) => !failures.has(vault));
    unfinished = reachable.filter((vault) => failures.has(vault));
    for (const vault of vaults) await noteStored(store, vault, name);
    const copies = vaults.map((vault) => ({ vault, objects: [], proof: undefined, damage: undefined }));
    return { name, manifest, signed: true, copies, proof: undefined };
  } finally {
    await removeAttempt(store, unfinished, name);
  }
}
