/** Copies backups between locations, with their test results, pins and archives. It needs neither the cluster nor a secret. */
import type { Vault } from "../../adapters/vault/vault.ts";
import { QuorateError } from "../../base/errors/errors.ts";
import { copyChain, type ChainCopied } from "../../data/archive/copy-chain.ts";
import { measureChains } from "../../data/archive/remove-chain.ts";
import { soundCopies, type Backup, type Catalogue } from "../../data/backup/backup.ts";
import { readCatalogue } from "../../data/backup/catalogue.ts";
import { chooseBackup } from "../../data/backup/choose.ts";
import type { Arrived, Copied, CopiedBackup } from "../../data/backup/copied.ts";
import { copyBackup, type CopyChoices } from "../../data/backup/copy-backup.ts";
import { asFailure, stopIfAborted, type VaultProblem } from "../../data/backup/failure.ts";
import type { Transfer } from "../../data/backup/fetch.ts";
import { noteChanged, noteFill } from "../../data/backup/notes.ts";
import { ofCluster, ownAndEarlier, ownAndOthers } from "../../data/backup/owner.ts";
import { recordProof } from "../../data/backup/record-proof.ts";
import { retainedIn, underRetention } from "../../data/backup/restore-points.ts";
import type { Store } from "../../data/backup/store.ts";

/**
 * @param targets vaults of the store. One of `backup.to` gets only what its `keep` retains, unless a backup is named
 * @param which as for `chooseBackup`; by default all
 * @throws QuorateError E_INTERRUPTED, and like `chooseBackup`
 */
export async function copyInto(
  store: Store,
  targets: readonly Vault[],
  which: string | undefined,
  transfer: Transfer = {},
): Promise<Copied> {
  const catalogue = await readCatalogue(store);
  demandSource(store, targets, catalogue);
  const own = ownAndEarlier(catalogue);
  const clusters = [...own.backups.map(({ manifest }) => manifest.cluster), ...(catalogue.successors?.related ?? [])];
  // Each cluster has a retention of its own. Of the source of a copy, only the backups up to that copy count.
  const parts = [...new Set(clusters)].map((cluster) =>
    ofCluster(own.backups.some(({ manifest }) => manifest.cluster === cluster) ? own : catalogue, cluster),
  );
  // Where there is none at all, the choice says why.
  const named = which !== undefined || own.backups.length === 0 ? chooseBackup(catalogue, which) : undefined;
  const refused = own.refused.flatMap(({ name, vault, code, message }) =>
    name === (named?.name ?? name) ? [{ vault, code, message }] : [],
  );
  const run = new CopyRun(store, catalogue, { ...transfer, rechecks: named !== undefined }, refused);
  for (const to of targets) {
    const isListed = store.settings.to.some(({ url }) => url === to.url);
    const retained = new Set(parts.flatMap((part) => (isListed ? retainedIn(to, part, store.settings) : part.backups)));
    const wanted = parts
      .flatMap(({ backups }) => backups)
      .filter((backup) => retained.has(backup) || soundCopies(backup).length === 0);
    const { isCutShort } = await run.fill(to, named === undefined ? wanted : [named]);
    if (named === undefined && !isCutShort) await noteFill(store, to, "ended");
  }
  return run.end();
}

/** What the target has already must not pass for a copy of a mistyped or unmounted source. */
function demandSource({ vaults }: Store, targets: readonly Vault[], catalogue: Catalogue): void {
  const sources = vaults.filter((vault) => !targets.includes(vault)).map(({ url }) => url);
  const { backups, refused, unreachable } = ownAndOthers(catalogue);
  const notEmpty = new Set([
    ...backups.flatMap(({ copies }) => copies.map(({ vault }) => vault.url)),
    ...[...refused, ...unreachable].map(({ vault }) => vault),
  ]);
  if (sources.length === 0 || sources.some((url) => notEmpty.has(url))) return;
  throw new QuorateError("E_BACKUP_ABSENT", "there is no backup in the source, so nothing was copied", {
    where: sources.join(", "),
    next: "check the path, and that its disk is mounted; --vault names the source, and --to the target",
  });
}

/** For a schedule: gives each target what its `keep` retains. Damage that is known already is left to the operator. */
export async function fillLocations(store: Store, targets: readonly Vault[], transfer: Transfer = {}): Promise<Copied> {
  const catalogue = await readCatalogue(store);
  const cluster = store.cluster ?? catalogue.successors?.present ?? onlyClusterIn(catalogue);
  const own = underRetention(catalogue, { ...store, cluster });
  const run = new CopyRun(store, catalogue, transfer, []);
  const fills = targets.map((to) => {
    const isDamaged = ({ name, copies }: Backup): boolean =>
      copies.some(({ vault, damage }) => vault === to && damage !== undefined) ||
      own.refused.some((one) => one.name === name && one.vault === to.url && one.code !== "E_BACKUP_MISSING");
    return { to, backups: retainedIn(to, own, store.settings).filter((backup) => !isDamaged(backup)) };
  });
  for (const { to, backups } of fills)
    if (backups.some(({ copies }) => !copies.some(({ vault }) => vault === to))) await noteFill(store, to, "begun");
  for (const { to, backups } of fills) {
    const { isCutShort } = await run.fill(to, backups);
    if (!isCutShort) await noteFill(store, to, "ended");
  }
  return run.end();
}

/** Until this machine has reached a cluster, its connection file gives only a name, which another one may have too. */
function onlyClusterIn({ backups }: Catalogue): string | undefined {
  const [cluster, ...others] = new Set(backups.map(({ manifest }) => manifest.cluster));
  return others.length === 0 ? cluster : undefined;
}

const nothing: Arrived = { hasData: false, bytes: 0, hasProof: false, hasPin: false };

class CopyRun {
  readonly #store: Store;
  readonly #choices: CopyChoices;
  readonly #copied: CopiedBackup[] = [];
  readonly #present: Copied["present"][number][] = [];
  readonly #missing: Copied["missing"][number][] = [];
  readonly #problems: VaultProblem[];
  /** The URLs of locations that are not written to again, since each attempt may take the whole timeout. */
  readonly #away: Set<string>;
  #archived: Promise<Set<string>> | undefined;

  constructor(store: Store, { unreachable }: Catalogue, choices: CopyChoices, known: readonly VaultProblem[]) {
    this.#store = store;
    this.#choices = choices;
    this.#problems = [...unreachable, ...known];
    this.#away = new Set(unreachable.map(({ vault }) => vault));
  }

  /**
   * @param backups the newest first, since they matter most
   * @returns whether the target or a source has failed, so that another attempt may copy more
   */
  async fill(to: Vault, backups: readonly Backup[]): Promise<{ isCutShort: boolean }> {
    const known = this.#problems.length;
    for (const backup of backups) {
      stopIfAborted(this.#choices.signal);
      const place = { name: backup.name, vault: to.url };
      const arrived = this.#reaches(to) ? await this.#copyData(backup, to) : undefined;
      if (arrived === undefined) {
        this.#missing.push(place);
        continue;
      }
      const { segments, bytes, failures } = await this.#copyArchive(backup, to);
      for (const failure of failures) this.#report(failure, to);
      if (arrived.hasData || arrived.hasProof || arrived.hasPin || segments > 0)
        this.#copied.push({ ...place, ...arrived, segments, bytes: arrived.bytes + bytes });
      else if (failures.length === 0) this.#present.push(place);
    }
    return { isCutShort: !this.#reaches(to) || this.#problems.slice(known).some(({ code }) => code === "E_VAULT") };
  }

  #reaches({ url }: Vault): boolean {
    return !this.#away.has(url);
  }

  async end(): Promise<Copied> {
    if (this.#copied.length > 0) await noteChanged(this.#store);
    const problems = new Map(this.#problems.map((one) => [`${one.vault} ${one.message}`, one]));
    return { copied: this.#copied, present: this.#present, missing: this.#missing, problems: [...problems.values()] };
  }

  /** @returns undefined when the location does not have the backup afterwards */
  async #copyData(backup: Backup, to: Vault): Promise<Arrived | undefined> {
    const sound = soundCopies(backup);
    const sources = sound.filter(({ vault }) => vault !== to);
    if (sources.length === 0 && sound.length > 0) return nothing;
    if (sound.length === 0)
      for (const { vault, damage } of backup.copies) this.#damaged(vault, `${backup.name}: ${damage}`);
    for (const source of sources) {
      const arrived = await copyBackup(backup, source, to, this.#choices).catch(asFailure);
      if (!(arrived instanceof QuorateError)) {
        if (backup.copies.some(({ vault, proof }) => vault === to && proof?.failure !== undefined))
          this.#damaged(
            to,
            `${backup.name} has the right bytes, and counts as damaged until \`backup verify\` tests it again`,
          );
        return arrived;
      }
      this.#report(arrived, to);
      if (arrived.details.where !== source.vault.url) break;
      if (arrived.code === "E_BACKUP_DAMAGED") await this.#recordDamage(backup, source.vault, arrived.message);
    }
    return undefined;
  }

  /** Otherwise the copy would still count as restore-tested. With only the public key, the report has to do. */
  async #recordDamage(backup: Backup, vault: Vault, failure: string): Promise<void> {
    const verdict = { at: new Date().toISOString(), failure, fetchMs: 0, rtoMs: 0 };
    if (backup.signed) await recordProof(this.#store, backup, vault, verdict).catch(asFailure);
  }

  async #copyArchive(backup: Backup, to: Vault): Promise<ChainCopied> {
    this.#archived ??= this.#listArchives();
    if (!(await this.#archived).has(backup.name)) return { segments: 0, bytes: 0, failures: [] };
    return copyChain(this.#store, backup, to, this.#choices);
  }

  /** One listing of each location saves one for each backup without an archive. */
  async #listArchives(): Promise<Set<string>> {
    const names = new Set<string>();
    for (const vault of this.#store.vaults.filter(({ url }) => !this.#away.has(url))) {
      const chains = await measureChains(vault, this.#choices.signal).catch(asFailure);
      if (chains instanceof QuorateError) this.#report(chains, vault);
      else for (const name of chains.keys()) names.add(name);
    }
    return names;
  }

  #damaged({ url }: Vault, message: string): void {
    this.#problems.push({ vault: url, code: "E_BACKUP_DAMAGED", message });
  }

  #report({ code, message, details }: QuorateError, to: Vault): void {
    const vault = details.where ?? to.url;
    this.#problems.push({ vault, code, message });
    if (code === "E_VAULT" && vault === to.url) this.#away.add(vault);
  }
}
