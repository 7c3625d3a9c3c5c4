/** The one decision about copies of a cluster's data: their ranking, their fork, and what each choice loses. Pure. */
import { highest } from "../observe/observation.ts";
import { continuationFrom, type Continuation } from "./continuation.ts";
import { hasNoKeys, type Copy } from "./copy.ts";
import { forkAmong, keptIn, type Fork } from "./forks.ts";
import type { Kept } from "./history.ts";
import { ranked } from "./rank.ts";
import { revertingTo, type Reverting, type Snapshot } from "./reverting.ts";
import { setAsideOf, type SetAside } from "./set-aside.ts";

export interface CopiesVerdict<Some extends Copy> {
  /** Those from which a cluster can continue, the most advanced first. */
  readonly ranking: readonly Some[];
  readonly fork: Fork<Some> | undefined;
  /** What is lost when this copy is replaced by the data of the members that serve. */
  replacing(given: Some): SetAside | undefined;
  /**
   * What is lost when the cluster goes on from this copy alone.
   * @param voters names of all voters @param keepsAll commit the whole log
   */
  continuing(chosen: Some, voters: readonly string[], keepsAll: boolean): ContinuingLoss;
  /** What is lost when a snapshot takes the place of all copies. */
  reverting(snapshot: Snapshot): Reverting;
  /** The others that may have keys which this copy lacks. */
  mayHaveMoreKeys(chosen: Some): Some[];
}

export interface ContinuingLoss {
  readonly loss: Continuation;
  readonly setAside: readonly SetAside[];
}

export function judgeCopies<Some extends Copy>(copies: readonly Some[]): CopiesVerdict<Some> {
  return {
    ranking: ranked(copies),
    fork: forkAmong(copies),
    replacing: (given) => (hasData(given) ? setAsideOf(given, servedBeside(given, copies)) : undefined),
    continuing(chosen, voters, keepsAll) {
      const loss = continuationFrom(chosen, copies, voters, keepsAll);
      const kept: Kept = { copies: [chosen], index: loss.keep, revision: loss.revision, isLive: false };
      const others = copies.filter((one) => one !== chosen && hasData(one));
      return { loss, setAside: others.map((one) => setAsideOf(one, kept)) };
    },
    reverting: (snapshot) => revertingTo(snapshot, ranked(copies)),
    mayHaveMoreKeys: (chosen) =>
      copies
        .filter((one) => one !== chosen && hasData(one) && !hasNoKeys(one))
        .filter((one) => losesWrites([setAsideOf(one, keptIn(chosen))])),
  };
}

/** A directory that is only given up has an ID. */
const hasData = ({ damage, id }: Copy): boolean => damage?.kind !== "lost-disk" || id !== undefined;

function servedBeside(given: Copy, all: readonly Copy[]): Kept {
  const copies = all.filter((one) => one !== given && one.store?.source === "api" && one.damage === undefined);
  return {
    copies,
    index: highest(copies.flatMap(({ store, liveLog }) => [store?.commit ?? 0n, liveLog?.lastIndex ?? 0n])),
    revision: highest(copies.map(({ store }) => store?.revision ?? 0n)),
    isLive: copies.length > 0,
  };
}

/** Whether a person has to accept the loss, by the cluster's name. */
export const losesWrites = (setAside: readonly SetAside[] = []): boolean =>
  setAside.some(({ loss }) => loss !== "nothing");
