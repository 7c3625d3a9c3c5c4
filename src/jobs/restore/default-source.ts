/** What a restore takes when the operator names nothing. */
import { rm } from "node:fs/promises";
import { join } from "node:path";
import type { RestoredPoint } from "../../adapters/records/ledger.ts";
import { byHand, otherwise, quorate } from "../../base/errors/advice.ts";
import { QuorateError } from "../../base/errors/errors.ts";
import type { Chain } from "../../data/archive/chain.ts";
import type { Reached } from "../../data/archive/events.ts";
import { lastState, laterData, type LaterData } from "../../data/archive/last-state.ts";
import { snapshotOf } from "../../data/archive/snapshot-at.ts";
import type { Backup, Catalogue } from "../../data/backup/backup.ts";
import { readCatalogue } from "../../data/backup/catalogue.ts";
import { chooseBackup } from "../../data/backup/choose.ts";
import { asFailure } from "../../data/backup/failure.ts";
import { ownAndEarlier } from "../../data/backup/owner.ts";
import type { BackupWorld } from "../../world/world.ts";
import {
  backupSource,
  checkReplayed,
  fetchBackup,
  momentSource,
  reportOrigin,
  type FetchedSnapshot,
  type Fetching,
  type RestoreSource,
} from "./restore-source.ts";

interface Listeners {
  readonly onNotes?: (notes: readonly string[]) => void;
  readonly onReached?: (reached: Reached) => void;
}

/** Lost data returns as far as it can. A cluster that serves its own history goes back to the latest proven backup. */
export const defaultSource = (world: BackupWorld, { onNotes, onReached }: Listeners = {}): RestoreSource => ({
  asked: "",
  words: [],
  async fetch(folder, transfer, { isServed, lastRestore } = {}) {
    const store = await world.backups();
    const catalogue = await readCatalogue(store);
    const tested = chooseBackup(catalogue);
    reportOrigin(store, catalogue, tested, onNotes);
    const fetching = { world, store, catalogue, transfer };
    const later = await laterData(store, catalogue, tested);
    const file = join(folder, "snapshot.db");
    const last = later?.last ?? BigInt(tested.manifest.revision);
    const point = lastRestore && givesUp(lastRestore, catalogue, last) ? lastRestore : undefined;
    const isAtStake = later !== undefined || point !== undefined;
    const serves = isAtStake && (await isServed?.((later?.chains[0]?.backup ?? tested).manifest, last)) === true;
    if (point !== undefined && !serves) return fetchAgain(fetching, point, folder, { onNotes, onReached });
    if (later === undefined) return { ...(await fetchBackup(fetching, tested, file)), hasLater: false };
    if (serves) {
      const isAmbiguous = later.obstacle !== undefined || later.chains.some(({ segments }) => segments.length > 0);
      return { ...(await fetchBackup(fetching, tested, file)), hasLater: true, isAmbiguous };
    }
    const { reached, ...fetched } = await fetchLast(fetching, later, tested, folder);
    if (reached !== undefined) onReached?.(reached);
    return fetched;
  },
});

/** Whether the locations end with writes that this restore has given up, and have nothing from after it. */
const givesUp = ({ revision, bumpedTo, at }: RestoredPoint, catalogue: Catalogue, last: bigint): boolean =>
  BigInt(revision) < last &&
  last < BigInt(bumpedTo) &&
  ownAndEarlier(catalogue).backups.every(({ manifest }) => Date.parse(manifest.takenAt) <= at);

/** @throws QuorateError E_WHICH_POINT when that data can no longer be had */
async function fetchAgain(
  { world, transfer, catalogue }: Fetching,
  point: RestoredPoint,
  folder: string,
  { onNotes, onReached }: Listeners,
): Promise<FetchedSnapshot> {
  const { backup: name, revision } = point;
  const isWholeBackup = catalogue.backups.some((one) => one.name === name && one.manifest.revision === revision);
  const source = isWholeBackup
    ? backupSource(world, name)
    : momentSource(world, { name, revision: BigInt(revision) }, onReached);
  const lost = `the last restore has given up the writes after revision ${revision}, and no backup was taken since`;
  const fetched = await source.fetch(folder, transfer).catch(asFailure);
  if (fetched instanceof QuorateError)
    throw new QuorateError("E_WHICH_POINT", `${lost}; its data cannot be fetched again`, {
      found: fetched.message,
      remedies: [
        byHand`name a backup of ${quorate("backups")}, or a point with \`--time\` or \`--revision\``,
        otherwise(byHand`to get those writes back too, run ${quorate("restore", "--revision", "latest")}`),
      ],
    });
  onNotes?.([`This repeats the last restore, which has given up the writes after revision ${revision}.`]);
  return fetched;
}

interface State extends FetchedSnapshot {
  readonly revision: bigint;
  readonly reached?: Reached;
}

async function fetchLast(fetching: Fetching, later: LaterData, tested: Backup, folder: string): Promise<State> {
  const fileOf = ({ name }: Backup, revision: bigint): string => join(folder, `${name}-${revision}.db`);
  async function ofBackup(backup: Backup): Promise<State> {
    const revision = BigInt(backup.manifest.revision);
    return { ...(await fetchBackup(fetching, backup, fileOf(backup, revision))), revision };
  }
  async function ofChain(chain: Chain, revision: bigint, onApplied: (revision: bigint) => void): Promise<State> {
    if (revision === BigInt(chain.backup.manifest.revision)) return ofBackup(chain.backup);
    const file = fileOf(chain.backup, revision);
    const transfer = { ...fetching.transfer, onApplied };
    const { manifest, ...reached } = await snapshotOf(fetching.store, { chain, revision }, transfer, file);
    return { ...(await checkReplayed(fetching, { ...reached, manifest }, file)), revision, reached };
  }
  const attempt: typeof ofChain = (chain, revision, onApplied) =>
    ofChain(chain, revision, onApplied).catch(async (error: unknown) => {
      await rm(fileOf(chain.backup, revision), { force: true });
      throw error;
    });
  const { state, obstacle } = await lastState(later, attempt, ({ file }) => rm(file, { force: true }));
  const taken = state ?? (await ofBackup(tested));
  const upTo = later.last > taken.revision ? `, up to ${later.last},` : "";
  const missing = obstacle && `the writes after revision ${taken.revision}${upTo} are not restored: ${obstacle}`;
  // Clients have seen the revisions that do not return.
  const others = [...taken.others, { revision: later.last, at: taken.at }];
  return { ...taken, others, hasLater: false, missing };
}
