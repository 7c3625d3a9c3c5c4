/** Finds the backup and the revision for what the operator asks for. It never takes another moment instead. */
import { isUsable, type Backup, type Catalogue } from "../backup/backup.ts";
import { readCatalogue } from "../backup/catalogue.ts";
import { chooseBackup } from "../backup/choose.ts";
import { errorOf } from "../backup/failure.ts";
import { ownAndEarlier } from "../backup/owner.ts";
import type { Store } from "../backup/store.ts";
import { adviceWord, byHand, quorate } from "../../base/errors/advice.ts";
import { QuorateError } from "../../base/errors/errors.ts";
import { chainOf, firstChain, readChain, type Chain } from "./chain.ts";
import { endTime } from "./read-segment.ts";
import { revisionAt } from "./revision-at.ts";

export interface Moment {
  /** A backup's name, number or label, "latest" or "proven". By default the latest, or any that leads to the revision. */
  readonly name?: string | undefined;
  /** "latest": the end of the archive. Without this and `time`, the backup's own revision. */
  readonly revision?: bigint | "latest" | undefined;
  /** Milliseconds since the epoch. */
  readonly time?: number | undefined;
}

export interface Found {
  readonly chain: Chain;
  readonly revision: bigint;
  /** With `time`: when the next revision was received, in ISO 8601. It may have been written earlier. */
  readonly nextSeenAt?: string;
}

/** @throws QuorateError E_NOT_ARCHIVED, E_ARCHIVE_BROKEN, E_USAGE, and like `chooseBackup` */
export async function findMoment(store: Store, { name, revision, time }: Moment): Promise<Found> {
  if (revision !== undefined && time !== undefined)
    throw new QuorateError("E_USAGE", "--revision and --time exclude each other");
  const catalogue = await readCatalogue(store);
  const chosen = chooseBackup(catalogue, name ?? "latest");
  const backups = name === undefined || name === "latest" ? candidates(catalogue, chosen) : [chosen];
  if (time !== undefined) return atTime(store, backups, time);
  if (revision === undefined) return { chain: chainOf(chosen, []), revision: BigInt(chosen.manifest.revision) };
  if (revision === "latest" || revision > BigInt(chosen.manifest.revision)) {
    const own = await readChain(backups[0] ?? chosen);
    const chain = revision !== "latest" && revision <= own.end ? own : await furthest(store, own, backups.slice(1));
    const isWhole = chain.afterGap === undefined && chain.unreachable.length === 0;
    if (revision === "latest" ? !isWhole : revision > chain.end)
      throw notArchived(revision === "latest" ? "the latest revision" : `revision ${revision}`, chain);
    return { chain, revision: revision === "latest" ? chain.end : revision };
  }
  let nearest: Chain | undefined;
  for (const backup of backups.filter(
    ({ manifest }) => revision > 0n && BigInt(manifest.compactRevision) <= revision,
  )) {
    const chain = await readChain(backup);
    if (revision <= chain.end) return { chain, revision };
    nearest ??= chain;
  }
  throw notArchived(`revision ${revision}`, nearest);
}

function candidates(catalogue: Catalogue, latest: Backup): Backup[] {
  const { backups } = ownAndEarlier(catalogue);
  const usable = backups.filter((one) => isUsable(one) && one.manifest.cluster === latest.manifest.cluster);
  return usable.length > 0 ? usable : [latest];
}

/** A writer stays with an older backup for a while. A chain that ended before the newer one is of another history. */
export async function furthest(store: Store, own: Chain, older: readonly Backup[]): Promise<Chain> {
  const { clusterId, takenAt } = own.backup.manifest;
  const other = await firstChain(older.filter(({ manifest }) => manifest.clusterId === clusterId));
  const last = other?.segments.newest;
  if (other === undefined || last === undefined || (other.end <= own.end && last.last <= own.end)) return own;
  if ((await endTime(store, { ...other, end: last.last })) < takenAt) return own;
  return other.end > own.end ? other : { ...own, afterGap: own.afterGap ?? last.first };
}

async function atTime(store: Store, backups: readonly Backup[], time: number): Promise<Found> {
  const index = backups.findIndex(({ manifest }) => Date.parse(manifest.takenAt) <= time);
  const [later, backup] = [backups[index - 1], backups[index]];
  if (backup === undefined) throw notArchived(new Date(time).toISOString(), undefined);
  const chain = await readChain(backup);
  // The first revisions after a backup were received earlier for the chain before it.
  const before = await firstChain(backups.slice(index + 1));
  const [own, other] = [await revisionAt(store, chain, time), before && (await revisionAt(store, before, time))];
  const base = { chain, revision: BigInt(backup.manifest.revision) };
  if (other !== undefined && other.revision >= (own ?? base).revision) return other;
  if (own !== undefined) {
    const earlier = other === undefined && (await furthest(store, chainOf(backup, []), backups.slice(index + 1)));
    return earlier && earlier.end > own.revision ? { chain: earlier, revision: earlier.end } : own;
  }
  if (later?.manifest.revision === `${chain.end}`) return { chain, revision: chain.end };
  const last = await furthest(store, chain, backups.slice(index + 1));
  throw notArchived(new Date(time).toISOString(), last, ` of ${await endTime(store, last)}`);
}

function notArchived(what: string, chain: Chain | undefined, when = ""): QuorateError {
  if (chain === undefined) return new QuorateError("E_NOT_ARCHIVED", `${what} is before the history of the backups`);
  const { backup, end, afterGap, unreachable } = chain;
  if (unreachable[0] !== undefined) return errorOf(unreachable[0]);
  const gap = afterGap === undefined ? "" : `; revisions ${end + 1n} to ${afterGap - 1n} are missing`;
  const message = `${what} cannot be reached: the archive of ${backup.name} ends at revision ${end}${when}${gap}`;
  return new QuorateError("E_NOT_ARCHIVED", message, {
    remedies: [byHand`choose \`--revision ${adviceWord(String(end))}\`, or see ${quorate("archive", "status")}`],
  });
}
