/** The catalogue is read from the signed documents in the vaults. There is no index that could differ from them. */
import type { Vault, VaultObject } from "../../adapters/vault/vault.js";
import { isStale, type Backup, type Catalogue, type Copy, type Refused } from "./backup.js";
import { asFailure, problemIn, type VaultProblem } from "./failure.js";
import { manifestShape, proofShape, type Proof } from "./manifest.js";
import { backupsFolder, byBackup, manifestOf, newestFirst, partsOf, proofNumbers, proofOf } from "./names.js";
import { lastStored } from "./notes.js";
import { isOwn } from "./owner.js";
import { readClaimed, readSigned } from "./signed.js";
import type { Store } from "./store.js";

type Found = Copy & Pick<Backup, "name" | "manifest" | "signed">;

/** What one vault shows of one backup. */
interface Entry {
  readonly copy: Found | Refused;
  readonly isOther: boolean;
}

/** sshd allows ten commands at once on one connection. */
const parallel = 6;

/**
 * Never rejects because of a vault or of what it holds.
 * @param recent read each vault only back to its newest proven backup, or its newest one if proofs are turned off
 * @throws QuorateError E_BACKUP_KEY when a signing key cannot be read
 */
export async function readCatalogue(store: Store, { recent = false } = {}): Promise<Catalogue> {
  await store.keys.trusted();
  const unreachable: VaultProblem[] = [];
  const reading = store.vaults.map((vault) =>
    readVault(store, vault, recent).catch((error: unknown) => void unreachable.push(problemIn(vault, error))),
  );
  const entries = (await Promise.all(reading)).flatMap((some) => some ?? []);
  const own = { ...gathered(entries.filter(({ isOther }) => !isOther)), unreachable };
  if (store.isOfOnePlace === true) return { ...own, isOfOnePlace: true };
  return store.connected === undefined ? own : { ...own, others: gathered(entries.filter(({ isOther }) => isOther)) };
}

function gathered(shown: readonly Entry[]): Pick<Catalogue, "backups" | "refused"> {
  const entries = shown.map(({ copy }) => copy);
  const backups = new Map<string, Backup>();
  const found = entries.filter((entry) => "manifest" in entry).sort((a, b) => Number(b.signed) - Number(a.signed));
  for (const { name, manifest, signed, ...copy } of found) {
    const known = backups.get(name) ?? { name, manifest, signed, copies: [], proof: undefined };
    const isNewer = signed && copy.damage === undefined && (copy.proof?.at ?? "") > (known.proof?.at ?? "");
    backups.set(name, { ...known, copies: [...known.copies, copy], proof: isNewer ? copy.proof : known.proof });
  }
  const refused = entries.filter((entry) => "code" in entry);
  return { backups: [...backups.values()].sort((a, b) => newestFirst(a.name, b.name)), refused };
}

async function readVault(store: Store, vault: Vault, recent: boolean): Promise<Entry[]> {
  const last = await lastStored(store, vault);
  const whole = [...byBackup(await vault.list(backupsFolder))]
    .filter(([backup, objects]) => objects.some(({ name }) => name === manifestOf(backup)))
    .sort(([a], [b]) => newestFirst(a, b));
  const entries: Entry[] = [];
  const suffices = ({ copy: entry, isOther }: Entry): boolean =>
    !isOther &&
    "manifest" in entry &&
    !isStale(entry) &&
    entry.damage === undefined &&
    (entry.proof !== undefined || !store.settings.verify);
  while (whole.length > 0 && !(recent && entries.some(suffices))) {
    const some = whole.splice(0, recent && entries.length === 0 ? 1 : parallel);
    entries.push(...(await Promise.all(some.map(([name, objects]) => readCopy(store, vault, name, objects)))).flat());
  }
  if (last === undefined || entries.some(({ copy, isOther }) => !isOther && newestFirst(copy.name, last) <= 0))
    return entries;
  const message = `${last} was stored in this vault, which now shows neither it nor a later backup`;
  return [{ copy: { name: last, vault: vault.url, code: "E_BACKUP_MISSING", message }, isOther: false }, ...entries];
}

/** @returns nothing for a backup that retention has just removed, and with a cluster file for one of another cluster */
async function readCopy(store: Store, vault: Vault, name: string, objects: VaultObject[]): Promise<Entry[]> {
  let isOther = false;
  try {
    const { value: manifest, unsigned, isForeign } = await readClaimed(store, vault, manifestOf(name), manifestShape);
    isOther = !isOwn(store, manifest) && (isForeign || !unsigned);
    if (isOther && store.connected === undefined) return [];
    if (unsigned !== undefined && !store.keys.allowUnsigned) throw unsigned;
    const proof = await lastProof(store, vault, name, objects);
    const lost = partsOf(manifest).find((part) => objects.find((one) => one.name === part.name)?.size !== part.size);
    const damage = lost === undefined ? proof?.failure : `${lost.name} is missing or has the wrong size`;
    return [{ copy: { name, manifest, signed: unsigned === undefined, vault, objects, proof, damage }, isOther }];
  } catch (error) {
    const problem = problemIn(vault, error);
    const left = problem.code === "E_VAULT" ? await vault.list(`${backupsFolder}${name}/`) : objects;
    return left.some((one) => one.name === manifestOf(name)) ? [{ copy: { name, ...problem }, isOther }] : [];
  }
}

/** An earlier proof never stands in for one that cannot be trusted: that one may have failed. */
async function lastProof(store: Store, vault: Vault, name: string, objects: VaultObject[]): Promise<Proof | undefined> {
  const [number] = proofNumbers(objects);
  if (number === undefined) return undefined;
  return readSigned(store, vault, proofOf(name, number), proofShape).catch((error: unknown) =>
    asFailure(error).code === "E_VAULT" ? Promise.reject(error) : undefined,
  );
}
