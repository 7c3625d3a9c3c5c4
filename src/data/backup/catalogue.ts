/** The catalogue is read from the signed documents in the vaults. There is no index that could differ from them. */
import { isStale, type Backup, type Catalogue, type Successors } from "./backup.ts";
import { problemIn, type VaultProblem } from "./failure.ts";
import { rivalsIn } from "./histories.ts";
import { readTakenElsewhere } from "./last-taken.ts";
import { highestFirst } from "./names.ts";
import { inOrder } from "./order.ts";
import { isOfPredecessor } from "./owner.ts";
import { withPin } from "./pins.ts";
import { readVault, type Entry } from "./read-vault.ts";
import type { Store } from "./store.ts";
import { successorsIn } from "./successors.ts";

/**
 * Never rejects because of a vault or of what it holds.
 * @param recent read each vault only back to its newest proven backup, or its newest one if proofs are turned off.
 * When these show a break that nobody has accepted, all are read
 * @throws QuorateError E_BACKUP_KEY when a signing key cannot be read
 */
export async function readCatalogue(store: Store, { recent = false } = {}): Promise<Catalogue> {
  const trusted = await store.keys.trusted();
  const withReadKeys: Store = { ...store, keys: { ...store.keys, trusted: async () => trusted } };
  const unreachable: VaultProblem[] = [];
  const reading = store.vaults.map((vault) =>
    readVault(withReadKeys, vault, recent).catch((error: unknown) => void unreachable.push(problemIn(vault, error))),
  );
  const entries = (await Promise.all(reading)).flatMap((some) => some ?? []);
  const own = gathered(entries.filter(({ isOther }) => !isOther));
  if (recent && rivalsIn(own).length > 0) return readCatalogue(withReadKeys);
  const [highest] = entries.map(({ copy }) => copy.name).sort(highestFirst);
  const catalogue = { ...own, unreachable, highest, ...(store.isOfOnePlace && { isOfOnePlace: store.isOfOnePlace }) };
  const withOthers = { ...catalogue, ...othersIn(entries, store) };
  if (recent) return withOthers;
  const takenElsewhere = await readTakenElsewhere(store);
  const successors = await successorsOf(withOthers, store);
  return { ...withOthers, successors, ...(takenElsewhere && { takenElsewhere }) };
}

function othersIn(entries: readonly Entry[], store: Store): Partial<Catalogue> {
  const others = entries.filter(({ isOther }) => isOther);
  if (store.connected === undefined) return { others: gathered(others), elsewhere: store.elsewhere };
  const earlier = others.filter(({ copy }) => {
    const manifest = "manifest" in copy ? copy.manifest : copy.claim?.manifest;
    return manifest !== undefined && isOfPredecessor(store, manifest);
  });
  return {
    others: gathered(others),
    earlier: gathered(earlier),
    namedBy: store.namedBy,
    endpoints: store.target?.endpoints,
  };
}

/** Nothing has replaced a cluster that serves its own history. It is asked only where that changes the answer. */
async function successorsOf(catalogue: Catalogue, store: Store): Promise<Successors | undefined> {
  const found = successorsIn(catalogue, store);
  const last = catalogue.backups.find((backup) => !isStale(backup));
  if (found === undefined || last === undefined || store.cluster === undefined) return found;
  if (found.present === undefined && found.contenders.length === 0) return found;
  return (await store.target?.serves(last.manifest)) === true ? { contenders: [], related: found.related } : found;
}

function gathered(shown: readonly Entry[]): Pick<Catalogue, "backups" | "refused"> {
  const entries = shown.map(({ copy }) => copy);
  const backups = new Map<string, Backup>();
  const found = entries.filter((entry) => "manifest" in entry).sort((a, b) => Number(b.signed) - Number(a.signed));
  for (const { name, manifest, signed, signedBy, ...copy } of found) {
    const known = backups.get(name) ?? { name, manifest, signed, signedBy, copies: [], proof: undefined };
    const isNewer = signed && copy.damage === undefined && (copy.proof?.at ?? "") > (known.proof?.at ?? "");
    backups.set(name, { ...known, copies: [...known.copies, copy], proof: isNewer ? copy.proof : known.proof });
  }
  return { backups: inOrder([...backups.values()].map(withPin)), refused: entries.filter((entry) => "code" in entry) };
}
