/** Which writes are only in a copy that a repair moves aside. Unknown is never nothing. */
import { isWrite, requestIn, type LoggedRequest } from "../../adapters/etcd/wal/requests.ts";
import { highest } from "../observe/observation.ts";
import { beginsWithRestore, isAlone, isBlank, isReadToEnd, type Copy, type StoredWrite } from "./copy.ts";
import { dependentWitnesses, isMemberOf, overlapWith, walOf, type Kept } from "./history.ts";
import { appliedOf, commitOf, endOf } from "./rank.ts";

export interface SetAside {
  readonly name: string;
  /** Of acknowledged writes. keys: at most those that are listed. unknown: those, and perhaps more. */
  readonly loss: "nothing" | "keys" | "unknown";
  /** Its database has the revisions after the first of these, up to the second; absent when it has none of its own. */
  readonly revisions?: readonly [after: bigint, last: bigint] | undefined;
  /** The last changes in these revisions. */
  readonly stored: readonly StoredWrite[];
  /** Further writes in its WAL, which clients may have been told succeeded. */
  readonly logged: readonly LoggedRequest[];
  /** Why it may have more: a part of it was not read or compared, or its values are not those of the others. */
  readonly doubt?: "unread" | "differs" | undefined;
  /** Its values differ, and the majority may be wrong. These members only have a copy of another's database. */
  readonly dependent?: readonly string[] | undefined;
}

interface OwnWrites extends Pick<SetAside, "revisions" | "logged"> {
  /** It has no others. */
  readonly isComplete: boolean;
}

export function setAsideOf(one: Copy, kept: Kept): SetAside {
  const own = one.leftAt === undefined ? ownWrites(one, kept) : sinceRecovery(one, one.leftAt);
  const differs = one.damage?.kind === "differing-data" || one.damage?.kind === "forked";
  const revisions = own.revisions ?? (differs ? surplusOf(one, kept) : undefined);
  const dependent = differs && kept.isLive ? dependentWitnesses(one, kept.copies) : undefined;
  const isComplete = own.isComplete && (!differs || (dependent === undefined && hasSameBase(one, kept)));
  const hasWrites = revisions !== undefined || own.logged.length > 0;
  const unread = isComplete ? undefined : "unread";
  return {
    name: one.name,
    loss: isComplete ? (hasWrites ? "keys" : "nothing") : "unknown",
    revisions,
    stored: revisions === undefined ? [] : (one.store?.recent ?? []).filter(({ revision }) => revision > revisions[0]),
    logged: own.logged,
    doubt: differs ? "differs" : unread,
    dependent,
  };
}

function ownWrites(one: Copy, kept: Kept): OwnWrites {
  if (isBlank(one)) return { logged: [], isComplete: true };
  const { store, namedIndex = 0n } = one;
  const wal = walOf(one);
  const isMember = isMemberOf(one, kept);
  const isCovered = isMember && kept.isLive;
  const isRead = isReadToEnd(one) || one.liveLog !== undefined;
  const end = highest([endOf(one), wal?.lastIndex ?? 0n]);
  // A member does not record each commit at once, so only a quorum can tell that an entry was not acknowledged.
  const acknowledged = isCovered ? highest([commitOf(one), wal?.commit ?? 0n]) : end;
  const overlap = overlapWith(one, kept);
  if (overlap.kind === "different" && overlap.at <= acknowledged) {
    const { logged, isComplete } = writesIn(one, overlap.at - 1n, end);
    return { logged, isComplete: isComplete && isRead && overlap.isFirst, revisions: surplusOf(one, kept) };
  }
  // The members of a quorum are asked at different instants.
  if (isCovered && store?.source === "api") return { logged: [], isComplete: true, revisions: surplusOf(one, kept) };

  const compared = overlap.kind === "same" ? overlap.upTo : 0n;
  const shared = isMember ? kept.index : compared;
  const applied = appliedOf(one);
  const hasKeys = store !== undefined && store.revision > 1n;
  // Data that does not serve yet may have entries to apply, each of which may add a revision.
  const unapplied = kept.isLive || applied > shared ? 0n : kept.index - highest(kept.copies.map(appliedOf));
  const isAhead = hasKeys && store.revision > kept.revision + unapplied;
  const isUncompared = hasKeys && !isMember && overlap.kind === "none";
  // Its database shows what the applied entries have written, if it is one of the same history.
  const isShownByStore = isMember || isAhead || overlap.kind === "none";
  const { logged, isComplete } = writesIn(one, isShownByStore ? highest([shared, applied]) : shared, acknowledged);
  return {
    revisions: isAhead ? [kept.revision, store.revision] : undefined,
    logged,
    isComplete: isComplete && !isUncompared && (isRead || (isCovered && namedIndex <= kept.index)),
  };
}

/** A quorum of the old members has every committed entry, so each write of theirs has a later revision. */
function sinceRecovery(one: Copy, leftAt: bigint): OwnWrites {
  const revision = one.store?.revision ?? 1n;
  const { logged, isComplete } = writesIn(one, appliedOf(one), endOf(one));
  // Each write adds at most one revision.
  const shared = logged.filter(({ writes }) => writes).slice(0, Math.max(0, Number(leftAt - revision)));
  return {
    revisions: revision > leftAt ? [leftAt, revision] : undefined,
    logged: logged.filter((request) => !shared.includes(request)),
    // A member that serves alone has applied all that it has acknowledged.
    isComplete: isComplete && (isReadToEnd(one) || (one.store?.source === "api" && isAlone(one))),
  };
}

function writesIn(one: Copy, after: bigint, last: bigint): OwnWrites {
  const entries = (walOf(one)?.trail.recent ?? []).filter(({ index }) => index > after && index <= last);
  return { logged: entries.filter(isWrite).map(requestIn), isComplete: BigInt(entries.length) >= last - after };
}

/** The revisions that it has more than its further entries can explain. */
function surplusOf({ store }: Copy, kept: Kept): SetAside["revisions"] {
  if (store === undefined) return undefined;
  const applied = highest(kept.copies.map(appliedOf));
  const further = store.source === "api" && store.commit > applied ? store.commit - applied : 0n;
  return store.revision > kept.revision + further ? [kept.revision, store.revision] : undefined;
}

/** Members that were restored from different snapshots have the same WAL, and each has writes of its own. */
function hasSameBase(one: Copy, kept: Kept): boolean {
  const wal = walOf(one);
  if (wal === undefined || !kept.isLive || one.damage?.kind === "forked") return false;
  return !beginsWithRestore(wal) || one.store?.revision === kept.revision;
}
