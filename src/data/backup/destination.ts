/** The vaults that a new backup goes to: its number there, and the notes and the cleaning around each attempt. */
import type { QuorateError } from "../../base/errors/errors.ts";
import type { Vault } from "../../adapters/vault/vault.ts";
import { isStale, isUsable, type Backup, type Catalogue, type UnknownKey } from "./backup.ts";
import { readCatalogue } from "./catalogue.ts";
import { errorOf, type VaultProblem } from "./failure.ts";
import { rivalProblems, rivalsIn } from "./histories.ts";
import { removeAttempt } from "./leftovers.ts";
import type { Manifest } from "./manifest.ts";
import { newName } from "./names.ts";
import { namesakesIn } from "./namesakes.ts";
import { abandoned, lastStored, noteBegun, noteStored } from "./notes.ts";
import { numberingAfter, type Numbering } from "./numbering.ts";
import { inOrder } from "./order.ts";
import { demandKnownCluster, isOfConnection } from "./owner.ts";
import type { Store } from "./store.ts";
import type { Described } from "./succession.ts";
import { choosePolicy, encryptingAs, policiesIn, type ChosenPolicy, type LaterPolicy } from "./policy.ts";

export interface Destination extends Numbering, ChosenPolicy {
  /** It encrypts as `policy` says. */
  readonly store: Store;
  /** The vaults that could be listed. */
  readonly reachable: readonly Vault[];
  /** Vaults that are left out. Those that fail later are added. */
  readonly failures: Map<Vault, QuorateError>;
  /** Vaults that did not show their last backup. */
  readonly setBack: readonly VaultProblem[];
  /** The backup that a new one must continue: the newest that counts, or else the newest under an unknown key. */
  readonly last: Described | undefined;
  /** Under the name of a connection file: the last backup of each other ID that was read, the newest first. */
  readonly namesakes: readonly Described[];
  /** The backups have a break that nobody has accepted. */
  readonly breaks: readonly VaultProblem[];
  /** The newest backup of this cluster under each of the last keys that this machine does not trust. */
  readonly unknownKeys: readonly UnknownKey[];
}

export interface DestinationOptions {
  /** Every manifest is read then, since the backup accepts all breaks before it. */
  readonly acceptBreak?: boolean | undefined;
  readonly acceptRevert?: boolean | undefined;
  /** The policy of the applied file, where this machine's is older. */
  readonly applied?: Promise<LaterPolicy | undefined> | undefined;
}

/**
 * Reads the vaults, and removes what killed backups have left in them.
 * @throws QuorateError E_BACKUP_KEY, E_BACKUP_POLICY
 */
export async function prepareDestination(own: Store, options: DestinationOptions = {}): Promise<Destination> {
  demandKnownCluster(own);
  await own.keys.signer();
  const catalogue = await readForBackup(own, options.acceptBreak === true);
  const applied = await options.applied;
  const later = [...(applied === undefined ? [] : [applied]), ...policiesIn(catalogue)];
  const chosen = choosePolicy(own.keys.recipients, later, options.acceptRevert);
  const store = encryptingAs(own, () => chosen);
  const { backups, unreachable, refused, earlier, highest } = catalogue;
  const failures = new Map(
    store.vaults.flatMap((vault) =>
      unreachable.filter((one) => one.vault === vault.url).map((one) => [vault, errorOf(one)] as const),
    ),
  );
  const reachable = store.vaults.filter((vault) => !failures.has(vault));
  for (const name of await abandoned(store)) await removeAttempt(store, reachable, name);
  const noted = await Promise.all(store.vaults.map((vault) => lastStored(store, vault)));
  const claimed = inOrder(refused.flatMap(({ claim }) => claim ?? []));
  const last = backups.find(isUsable) ?? claimed.find((one) => !isStale(one));
  const trusted = [...backups, ...(earlier?.backups ?? [])];
  const rivals = rivalsIn(catalogue);
  const names = [highest, ...noted].filter((name) => name !== undefined);
  return {
    ...numberingAfter({ last, trusted, claimed, rivals: rivals.map(({ backup }) => backup), names }),
    ...chosen,
    store,
    reachable,
    failures,
    last,
    namesakes: lastOfNamesakes(catalogue, store),
    setBack: refused.filter(({ code }) => code === "E_BACKUP_MISSING"),
    breaks: rivalProblems(rivals),
    unknownKeys: unknownKeysIn(catalogue),
  };
}

function lastOfNamesakes({ others }: Catalogue, { target }: Store): Backup[] {
  if (target?.isNamed !== true || others === undefined) return [];
  const ofEndpoints = others.backups.filter(({ manifest }) => isOfConnection(manifest));
  return namesakesIn(ofEndpoints, target.name).map(({ last }) => last);
}

/** The first backup after those of an earlier release reads all, since theirs name no other series. */
async function readForBackup(store: Store, whole: boolean): Promise<Catalogue> {
  const catalogue = await readCatalogue(store, { recent: !whole });
  const newest = catalogue.backups.find(isUsable);
  return whole || newest === undefined || newest.manifest.series !== undefined ? catalogue : readCatalogue(store);
}

/** Each gets a warning. */
const mostUnknownKeys = 5;

function unknownKeysIn({ refused }: Catalogue): UnknownKey[] {
  const found = new Map<string, UnknownKey>();
  for (const { vault, name, claim } of refused) {
    const key = claim?.signedBy;
    if (key !== undefined && !found.has(key)) found.set(key, { vault, backup: name, key });
  }
  return [...found.values()].slice(0, mostUnknownKeys);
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
