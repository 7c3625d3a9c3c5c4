/** Applies the retention rules to each vault by itself, so that no vault relies on what another one holds. */
import pMap from "p-map";
import { keepIn } from "../../cluster-file/backup-spec.ts";
import { measureChains, objectsToAsk, removeChain, type ChainSize } from "../../data/archive/remove-chain.ts";
import { awaitedBy, heldFor } from "../../data/backup/awaited.ts";
import { readCatalogue } from "../../data/backup/catalogue.ts";
import type { Catalogue } from "../../data/backup/backup.ts";
import { problemIn, type VaultProblem } from "../../data/backup/failure.ts";
import { rivalProblems, rivalsIn } from "../../data/backup/histories.ts";
import { archiveFolder, backupsFolder, byBackup, manifestOf, numberOf } from "../../data/backup/names.ts";
import { lastStored } from "../../data/backup/notes.ts";
import { demandKnownCluster } from "../../data/backup/owner.ts";
import { restorePointsIn, underRetention, type StoredPoint } from "../../data/backup/restore-points.ts";
import { reasonsToKeep, type Decision } from "../../data/backup/retention.ts";
import type { Store } from "../../data/backup/store.ts";
import { concurrencyOf, removeInBatches } from "../../adapters/vault/in-bulk.ts";
import type { Vault, VaultObject } from "../../adapters/vault/vault.ts";
import type { World } from "../../world/world.ts";

export interface PruneOptions {
  /** Decide, and remove nothing. */
  readonly dryRun?: boolean | undefined;
  /** Apply the rules also to the last backups from before each break in the cluster's history. */
  readonly oldHistory?: boolean | undefined;
}

export interface Pruned {
  readonly decisions: readonly Decision[];
  readonly problems: readonly VaultProblem[];
}

/** No backup takes this long, so nobody still writes one whose objects are older. */
const unfinishedAfterMs = 86_400_000;

/**
 * Remove the backups that no rule keeps. Backups of other clusters and without a trusted signature are never touched.
 */
export async function pruneBackups(world: Pick<World, "backups">, choices: PruneOptions = {}): Promise<Pruned> {
  const store = await world.backups();
  demandKnownCluster(store);
  const catalogue = await readCatalogue(store);
  const own = underRetention(catalogue, store);
  const verdicts = await verdictsOn(store, own, { oldHistory: choices.oldHistory });
  const { decisions, problems } = await carryOut(verdicts, catalogue, choices.dryRun);
  return { decisions, problems: [...catalogue.unreachable, ...rivalProblems(rivalsIn(own)), ...problems] };
}

/**
 * Before a backup, which may need the room. Unless `keep` has changed, the last backup has left nothing to remove.
 * @param vaults those of the store to which the backup is about to be written
 * @returns what was removed
 */
export async function pruneAhead(store: Store, vaults: readonly Vault[]): Promise<readonly Decision[]> {
  const catalogue = await readCatalogue({ ...store, vaults });
  const verdicts = await verdictsOn(store, underRetention(catalogue, store), { written: vaults });
  const withSurplus = verdicts.filter(({ reasons }) => [...reasons.values()].some((keptFor) => keptFor.length === 0));
  const { decisions } = await carryOut(withSurplus, catalogue);
  return decisions.filter(({ keptFor }) => keptFor.length === 0);
}

/** @returns by name, why any location keeps each backup that is under retention. Archives and locks may keep more. */
export async function reasonsByBackup(store: Store, catalogue: Catalogue): Promise<Map<string, string[]>> {
  const all = new Map<string, string[]>();
  for (const { reasons } of await verdictsOn(store, underRetention(catalogue, store), {}))
    for (const [name, here] of reasons) all.set(name, [...new Set([...(all.get(name) ?? []), ...here])]);
  return all;
}

/** What the catalogue says of one vault. Its archives and locks may keep more. */
interface Verdict {
  readonly vault: Vault;
  readonly points: readonly StoredPoint[];
  readonly reasons: ReadonlyMap<string, string[]>;
}

/** @param written the vaults that are about to get a backup */
async function verdictsOn(
  store: Store,
  own: Pick<Catalogue, "backups" | "refused">,
  { oldHistory, written = [] }: Pick<PruneOptions, "oldHistory"> & { readonly written?: readonly Vault[] },
): Promise<Verdict[]> {
  const { vaults, settings } = store;
  const stored = new Map<Vault, number>();
  for (const to of vaults)
    stored.set(to, written.includes(to) ? Infinity : numberOf((await lastStored(store, to)) ?? "0"));
  return vaults.map((vault) => {
    const keep = keepIn(settings, vault.url);
    const points = restorePointsIn(vault, own, settings.zone);
    const reasons = reasonsToKeep(points, keep, oldHistory);
    const awaited = vaults
      .filter(({ url }) => keepIn(settings, url) !== keep)
      .map((to) => awaitedBy(to, own, settings, stored.get(to) ?? 0));
    for (const name of heldFor(awaited, reasons)) reasons.get(name)?.push("not yet copied");
    return { vault, points, reasons };
  });
}

async function carryOut(verdicts: readonly Verdict[], { unreachable }: Catalogue, dryRun = false): Promise<Pruned> {
  const decisions: Decision[] = [];
  const problems: VaultProblem[] = [];
  for (const verdict of verdicts.filter(({ vault }) => !unreachable.some((one) => one.vault === vault.url))) {
    try {
      for await (const decision of pruneVault(verdict, dryRun)) decisions.push(decision);
    } catch (error) {
      problems.push(problemIn(verdict.vault, error));
    }
  }
  return { decisions, problems };
}

async function* pruneVault({ vault, points, reasons }: Verdict, dryRun: boolean): AsyncGenerator<Decision> {
  async function settle(subject: Subject, keptFor: string[] = []): Promise<Decision> {
    const { kind, name, objects, chain } = subject;
    if (keptFor.length === 0 && (await hasLock(vault, subject))) keptFor.push("locked");
    if (keptFor.length === 0 && !dryRun) await remove(vault, subject);
    const bytes = objects.reduce((sum, { size }) => sum + size, chain?.bytes ?? 0);
    return { vault: vault.url, kind, name, bytes, keptFor };
  }
  const chains = await measureChains(vault);
  reasons.get(points.find(({ name }) => chains.has(name))?.name ?? "")?.push("start of the archive");
  for (const { name, objects } of points)
    yield await settle({ kind: "backup", name, objects, chain: chains.get(name) }, reasons.get(name));
  const listed = await vault.list(backupsFolder);
  // Ages are measured against the vault's newest object, since this machine's clock may differ.
  const before = listed.reduce((newest, { modifiedAt }) => Math.max(newest, modifiedAt), 0) - unfinishedAfterMs;
  for (const [name, objects] of byBackup(listed))
    if (objects.every((object) => object.name !== manifestOf(name) && object.modifiedAt < before))
      yield await settle({ kind: "unfinished", name, objects });
  if (!dryRun) for (const folder of [backupsFolder, archiveFolder]) await vault.sweep(folder, unfinishedAfterMs);
}

/** What one decision is about. */
interface Subject extends Pick<Decision, "kind" | "name"> {
  readonly objects: readonly VaultObject[];
  readonly chain?: ChainSize | undefined;
}

async function hasLock(vault: Vault, { name, objects, chain }: Subject): Promise<boolean> {
  let isLocked = false;
  const look = async (object: VaultObject): Promise<void> => {
    if (!isLocked && (await vault.isLocked(object.name))) isLocked = true;
  };
  await pMap(objects, look, { concurrency: concurrencyOf(vault) });
  if (!isLocked && chain !== undefined)
    await pMap(await objectsToAsk(vault, name, chain), look, { concurrency: concurrencyOf(vault) });
  return isLocked;
}

/** Nothing goes before what depends on it: first the chain, then the manifest, then its parts. */
async function remove(vault: Vault, { name, objects, chain }: Subject): Promise<void> {
  if (chain !== undefined) await removeChain(vault, name);
  const names = objects.map((object) => object.name);
  if (names.includes(manifestOf(name))) await vault.remove(manifestOf(name));
  await removeInBatches(
    vault,
    names.filter((one) => one !== manifestOf(name)),
  );
}
