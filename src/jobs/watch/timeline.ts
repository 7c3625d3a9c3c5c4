/** Reads the timeline of each backup location. */
import type { Vault } from "../../adapters/vault/vault.ts";
import { QuorateError } from "../../base/errors/errors.ts";
import { readChain } from "../../data/archive/chain.ts";
import { endTime } from "../../data/archive/read-segment.ts";
import { measureChains } from "../../data/archive/remove-chain.ts";
import { isUsable, type Backup, type Catalogue } from "../../data/backup/backup.ts";
import { hasAccepted } from "../../data/backup/histories.ts";
import { ownAndEarlier } from "../../data/backup/owner.ts";
import { restorePointsIn } from "../../data/backup/restore-points.ts";
import type { RestorePoint } from "../../data/backup/retention.ts";
import type { Store } from "../../data/backup/store.ts";
import { succeeds } from "../../data/backup/namesakes.ts";
import type { ArchivedSpan, BackupMark, LocationTimeline } from "./timeline-types.ts";

/** More cannot be told apart on one axis. */
const slots = 300;
/** A long chain that is not merged yet takes minutes to list, which must not hold back the schedule. */
const listingMs = 15_000;

export function timelinesOf(store: Store, catalogue: Catalogue): Promise<LocationTimeline[]> {
  const { backups, refused, unreachable } = ownAndEarlier(catalogue);
  return Promise.all(
    store.vaults.map(async (vault) => {
      const location = vault.url;
      if (unreachable.some((one) => one.vault === location))
        return { location, backups: undefined, marks: [], spans: undefined };
      const marks = marksIn(vault, { backups, refused });
      return { location, backups: marks.length, marks: thinned(marks), spans: await spansIn(store, vault, backups) };
    }),
  );
}

/** Only the archive of the newest backup still grows. */
export function withLatestSpans(
  store: Store,
  timelines: readonly LocationTimeline[],
  latest: Backup,
): Promise<LocationTimeline[]> {
  return Promise.all(
    timelines.map(async (timeline) => {
      const vault = store.vaults.find(({ url }) => url === timeline.location);
      const older = timeline.spans?.filter(({ backup }) => backup !== latest.name);
      const newest = vault && older && (await spansIn(store, vault, [latest]));
      return newest && older ? { ...timeline, spans: [...newest, ...older] } : timeline;
    }),
  );
}

const states = { proven: "tested", unproven: "untested", damaged: "damaged" } as const;

function marksIn(vault: Vault, catalogue: Pick<Catalogue, "backups" | "refused">): BackupMark[] {
  const byName = new Map(catalogue.backups.map((backup) => [backup.name, backup]));
  const marks: BackupMark[] = [];
  let before: RestorePoint | undefined;
  let lastCounted: Backup | undefined;
  for (const point of restorePointsIn(vault, catalogue).toReversed()) {
    const { name, takenAt, state, isStale = false, isAfterBreak = false, history } = point;
    // Any other stale copy is in no history.
    const counts = !isStale || isAfterBreak;
    const breaks = counts && (before === undefined ? isAfterBreak : history !== before.history);
    const backup = byName.get(name);
    const isAccepted = breaks && !isStale && backup && lastCounted && followsOnPurpose(backup, lastCounted);
    if (counts) before = point;
    if (!isStale) lastCounted = backup;
    marks.push({
      name,
      at: Date.parse(takenAt),
      state: isStale && state !== "damaged" ? "stale" : states[state],
      pin: backup?.pin,
      ...(breaks && { isAfterBreak: true }),
      ...(isAccepted === true && { isAccepted }),
    });
  }
  return marks.reverse();
}

const followsOnPurpose = (later: Backup, earlier: Backup): boolean =>
  hasAccepted(later, earlier) || succeeds(later, earlier);

function thinned(marks: readonly BackupMark[]): readonly BackupMark[] {
  if (marks.length <= slots) return marks;
  const slotMs = Math.abs((marks[0]?.at ?? 0) - (marks.at(-1)?.at ?? 0)) / slots;
  const taken = new Set<string>();
  return marks.filter(({ at, state, pin, isAfterBreak }) => {
    const slot = `${Math.floor(at / slotMs)} ${state}`;
    const isFirst = !taken.has(slot);
    taken.add(slot);
    return isFirst || pin !== undefined || isAfterBreak === true;
  });
}

async function spansIn(store: Store, vault: Vault, backups: readonly Backup[]): Promise<ArchivedSpan[] | undefined> {
  const signal = AbortSignal.timeout(listingMs);
  const spans: ArchivedSpan[] = [];
  try {
    const chains = backups.length > 1 ? await measureChains(vault, signal) : undefined;
    for (const backup of backups.filter(({ name }) => chains?.has(name) ?? true)) {
      const here = { ...backup, copies: backup.copies.filter((copy) => copy.vault === vault) };
      if (!isUsable(here)) continue;
      const chain = await readChain(here, signal);
      if (chain.unreachable.length > 0) return undefined;
      const from = Date.parse(backup.manifest.takenAt);
      const to = Date.parse(await endTime(store, chain));
      if (to > from) spans.push({ backup: backup.name, from, to });
    }
    return spans;
  } catch (error) {
    if (error instanceof QuorateError) return undefined;
    throw error;
  }
}
