/** Reads the signed documents of the backups in one vault: all of them, or the few that say what the newest is. */
import pMap from "p-map";
import { withReadAhead } from "../../adapters/vault/in-bulk.ts";
import type { ReadableVault, Vault, VaultObject } from "../../adapters/vault/vault.ts";
import { isStale, type Backup, type Copy, type Refused } from "./backup.ts";
import { asFailure, problemIn } from "./failure.ts";
import { manifestShape, proofShape, type Proof } from "./manifest.ts";
import {
  backupsFolder,
  byBackup,
  highestFirst,
  manifestOf,
  minuteOf,
  numberOf,
  partsOf,
  proofNumbers,
  proofOf,
} from "./names.ts";
import { lastStored } from "./notes.ts";
import { isOwn } from "./owner.ts";
import { listedRecords, readPinRecord } from "./pins.ts";
import { readClaimed, readSigned } from "./signed.ts";
import type { Store } from "./store.ts";

export type FoundCopy = Copy & Pick<Backup, "name" | "manifest" | "signed" | "signedBy">;

/** What one vault shows of one backup. */
export interface Entry {
  readonly copy: FoundCopy | Refused;
  readonly isOther: boolean;
}

/** sshd allows ten commands at once on one connection. */
const parallel = 6;
/** Their documents are in memory together. */
const backupsAtOnce = 125;

interface Listed {
  readonly name: string;
  readonly objects: VaultObject[];
}

type Read = (names: readonly string[]) => Promise<Entry[]>;

/** @param recent as for `readCatalogue` @throws QuorateError E_VAULT */
export async function readVault(store: Store, vault: Vault, recent: boolean): Promise<Entry[]> {
  const last = await lastStored(store, vault);
  const listed = byBackup(await vault.list(backupsFolder));
  const names = [...listed]
    .filter(([backup, objects]) => objects.some(({ name }) => name === manifestOf(backup)))
    .map(([backup]) => backup)
    .sort(highestFirst);
  const read: Read = async (some) => {
    const entries: Entry[] = [];
    for (let first = 0; first < some.length; first += backupsAtOnce) {
      const batch = some.slice(first, first + backupsAtOnce).map((name) => ({ name, objects: listed.get(name) ?? [] }));
      const source = await withReadAhead(vault, batch.flatMap(documentsOf));
      const limit = source.isComplete ? batch.length : parallel;
      const found = await pMap(batch, (backup) => readCopy(store, vault, source, backup), { concurrency: limit });
      entries.push(...found.flat());
    }
    return entries;
  };
  const entries = await (recent ? readRecent(store, names, read) : read(names));
  if (last === undefined || entries.some(({ copy, isOther }) => !isOther && numberOf(copy.name) >= numberOf(last)))
    return entries;
  const message = `${last} was stored in this backup location, which now shows neither it nor a later backup`;
  return [{ copy: { name: last, vault: vault.url, code: "E_BACKUP_MISSING", message }, isOther: false }, ...entries];
}

/** @param names the highest number first */
async function readRecent(store: Store, names: readonly string[], read: Read): Promise<Entry[]> {
  const unread = [...names];
  const entries: Entry[] = [];
  const suffices = (copy: FoundCopy): boolean =>
    !isStale(copy) && copy.damage === undefined && (copy.proof !== undefined || !store.settings.verify);
  let sufficient: FoundCopy | undefined;
  while (unread.length > 0 && sufficient === undefined) {
    const some = await read(unread.splice(0, entries.length === 0 ? 1 : parallel));
    entries.push(...some);
    sufficient = some.flatMap(({ copy, isOther }) => (!isOther && "manifest" in copy ? copy : [])).find(suffices);
  }
  if (sufficient === undefined) return entries;
  const newer = mayBeNewer(unread, sufficient);
  const ends = endsOfOtherSeries(unread, sufficient).filter((name) => !newer.includes(name));
  // An old backup that cannot be trusted is no concern of the schedule.
  const trustedEnds = (await read(ends)).filter(({ copy }) => "manifest" in copy);
  return [...entries, ...(await read(newer)), ...trustedEnds];
}

/** Those of a writer that ran at the same time, and the newest of a series with lower numbers. */
function mayBeNewer(unread: readonly string[], { name: highest, manifest }: FoundCopy): string[] {
  const twins = unread.filter((name) => numberOf(name) === numberOf(highest));
  // A writer that names its series has seen what was stored before it, also within the same minute.
  const isLater = (name: string): boolean =>
    manifest.series === undefined ? minuteOf(name) >= minuteOf(highest) : minuteOf(name) > minuteOf(highest);
  const later = unread.filter(isLater).toSorted((a, b) => minuteOf(b).localeCompare(minuteOf(a), "en"));
  return [...new Set([...twins, ...later])].slice(0, parallel);
}

/** They show a break that nobody has accepted yet. */
function endsOfOtherSeries(unread: readonly string[], { manifest }: FoundCopy): string[] {
  const open = Object.entries(manifest.follows ?? {}).filter(
    ([series, number]) => manifest.lineage?.accepts?.[series] !== number,
  );
  return unread.filter((name) => open.some(([, number]) => number === numberOf(name))).slice(0, parallel);
}

/** All that `readCopy` may read. */
function documentsOf({ name, objects }: Listed): VaultObject[] {
  const [number] = proofNumbers(objects);
  const wanted = [manifestOf(name), ...listedRecords(objects).map((pin) => pin.name)];
  if (number !== undefined) wanted.push(proofOf(name, number));
  return objects.filter((object) => wanted.includes(object.name));
}

/**
 * @param source the vault with the documents that were read ahead; no copy keeps it
 * @returns nothing for a backup that retention has just removed
 */
async function readCopy(
  store: Store,
  vault: Vault,
  source: ReadableVault,
  { name, objects }: Listed,
): Promise<Entry[]> {
  let isOther = false;
  try {
    const {
      value: manifest,
      unsigned,
      isForeign,
      signedBy,
    } = await readClaimed(store, source, manifestOf(name), manifestShape);
    isOther = !isOwn(store, manifest) && (isForeign || !unsigned);
    if (unsigned !== undefined && !store.keys.allowUnsigned) {
      const copies = [{ vault, objects, proof: undefined, damage: undefined }];
      const claim = isForeign ? { name, manifest, signed: false, signedBy, copies, proof: undefined } : undefined;
      return [{ copy: { name, ...problemIn(vault, unsigned), ...(claim && { claim }) }, isOther }];
    }
    const proof = await lastProof(store, source, name, objects);
    const pinRecord = await readPinRecord(store, source, objects);
    const lost = partsOf(manifest).find((part) => objects.find((one) => one.name === part.name)?.size !== part.size);
    const damage = lost === undefined ? proof?.failure : `${lost.name} is missing or has the wrong size`;
    const copy: Copy = { vault, objects, proof, damage, ...(pinRecord && { pinRecord }) };
    return [{ copy: { name, manifest, signed: unsigned === undefined, signedBy, ...copy }, isOther }];
  } catch (error) {
    const problem = problemIn(vault, error);
    const left = problem.code === "E_VAULT" ? await vault.list(`${backupsFolder}${name}/`) : objects;
    return left.some((one) => one.name === manifestOf(name)) ? [{ copy: { name, ...problem }, isOther }] : [];
  }
}

/** An earlier proof never stands in for one that cannot be trusted: that one may have failed. */
async function lastProof(
  store: Store,
  vault: ReadableVault,
  name: string,
  objects: VaultObject[],
): Promise<Proof | undefined> {
  const [number] = proofNumbers(objects);
  if (number === undefined) return undefined;
  return readSigned(store, vault, proofOf(name, number), proofShape).catch((error: unknown) =>
    asFailure(error).code === "E_VAULT" ? Promise.reject(error) : undefined,
  );
}
