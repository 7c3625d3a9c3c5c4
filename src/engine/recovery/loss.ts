/** What is lost when the cluster continues from one survivor. */
import { requestIn, type LoggedRequest } from "../../adapters/etcd/wal/requests.js";
import { highest } from "../observe/observation.js";
import { appliedOf, committedFor, endOf, keepOf, reachOf, wouldLead } from "./rank.js";
import { isOfOtherHistory, isUsable, type Salvageable, type Survivor } from "./survivor.js";

export interface Loss {
  /** Index of the last entry that is kept. */
  readonly keep: bigint;
  /** The survivor's revision, and the number of kept entries that it has yet to apply, each of which may add one. */
  readonly revision: bigint;
  readonly unapplied: bigint;
  /** Entries of the survivor's log beyond the commit point. A client may have been told that they succeeded. */
  readonly dropped: readonly LoggedRequest[];
  /** Members that are known to have later entries than the survivor. */
  readonly ahead: readonly { readonly name: string; readonly entries: bigint; readonly revision: bigint | undefined }[];
  /** Voters whose log could not be read to its end. */
  readonly unread: readonly string[];
}

/** @param voters names of all voters @param keepAll commit the whole log */
export function lossOf(
  chosen: Salvageable,
  all: readonly Survivor[],
  voters: readonly string[],
  keepAll: boolean,
): Loss {
  const { log, store } = chosen;
  const end = reachOf(chosen);
  const committed = committedFor(chosen, all);
  const keep = keepAll || wouldLead(chosen, all) ? end : keepOf(chosen, all);
  const current = all.filter((one) => one !== chosen && !isOfOtherHistory(one));
  const later = (one: Survivor): bigint =>
    endOf(one) - ((one.log?.lastTerm ?? 0n) > log.lastTerm && isUsable(chosen) ? committed : end);
  const isRead = (name: string): boolean =>
    all.some(
      (one) =>
        one.name === name &&
        one.log !== undefined &&
        one.damage?.kind.endsWith("wal") !== true &&
        one.log.damage === undefined,
    );
  return {
    keep,
    revision: store?.revision ?? 1n,
    unapplied: keep - appliedOf(chosen),
    dropped: log.tail.filter(({ index }) => index > keep).map(requestIn),
    ahead: current
      .filter((one) => later(one) > 0n)
      .map((one) => ({ name: one.name, entries: later(one), revision: one.store?.revision })),
    unread: voters.filter((name) => !isRead(name)),
  };
}

/** The highest revision that any surveyed entry can have had. */
export const highestRevision = (chosen: Salvageable, all: readonly Survivor[]): bigint =>
  highest([
    (chosen.store?.revision ?? 1n) + highest(all.map(endOf)) - appliedOf(chosen),
    ...all.map(({ store }) => store?.revision ?? 0n),
  ]);
