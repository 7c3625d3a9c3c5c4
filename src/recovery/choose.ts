/** What follows from the choice of a survivor: the loss, and the record with which the recovery begins. */
import { highest } from "../observe/observation.js";
import { removedBy, type RecoveryRecord } from "../observe/recovery-record.js";
import type { Choice } from "./diagnosis.js";
import { highestRevision, lossOf } from "./loss.js";
import { membersOf } from "./rank.js";
import type { Situation } from "./situation.js";
import { hashText, type Survivor, type Usable } from "./survivor.js";
import type { Voter } from "./voters.js";

/** Five seconds of a cluster with 2,000 writes per second. Each skipped revision costs one write. */
export const defaultBump = 10_000n;

export function choose(
  { facts, observation, options, saved = 0n }: Situation,
  chosen: Usable,
  why: string,
  survivors: readonly Survivor[],
  voters: readonly Voter[],
): { choice: Choice; record: RecoveryRecord } {
  const { name: survivor, log, store } = chosen;
  const { keepUncommitted = false, bumpRevision = defaultBump } = options;
  const others = (ids: readonly string[]): string[] => [...new Set(ids)].filter((id) => id !== chosen.id).sort();
  const loss = lossOf(
    chosen,
    survivors,
    voters.map(({ name }) => name),
    keepUncommitted,
  );
  const removes = others(membersOf(chosen, loss.keep).map(({ id }) => id));
  const choice = { survivor, why, loss, saved, removes, lastTerm: log.lastTerm, lastIndex: log.lastIndex };
  const before = facts.recovery;
  const begun = before?.phase === "begun" && before.survivor === survivor ? before : undefined;
  // An interrupted run has changed the log already.
  if (begun !== undefined && removes.length === 0) return { choice, record: begun };
  const position = `-at-${log.lastIndex}`;
  const stamp = new Date(observation.at).toISOString().replace(/[:.]/g, "-");
  // Releases differ in what they hash of compacted history, so a hash from the file may not be the one that etcd gives.
  const hash = store.source === "api" || store.hash?.compactRevision === 0n ? store.hash : undefined;
  const known = highest([highestRevision(chosen, survivors), saved === "unknown" ? 0n : saved]);
  const record: RecoveryRecord = {
    ...{ clusterId: facts.formed, serial: (before?.serial ?? 0) + 1, phase: "begun", survivor },
    copy: begun?.copy.endsWith(position) === true ? begun.copy : `aside-${stamp}${position}`,
    removes: others([...removes, ...[...voters, ...survivors].flatMap(({ id }) => id ?? [])]),
    removedBefore: others(before === undefined ? [] : removedBy(before)),
    revision: String(store.revision),
    hash: hash === undefined ? "" : hashText(hash),
    bumpTo: String(bumpRevision === 0n ? 0n : known + bumpRevision),
  };
  return { choice, record };
}
