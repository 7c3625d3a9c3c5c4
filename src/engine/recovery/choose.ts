/** What follows from the choice of a survivor: the loss, and the record with which the recovery begins. */
import { snapshotName } from "../../adapters/etcd/wal/raft-snapshot.ts";
import { highestRevision } from "../copies/continuation.ts";
import { judgeCopies, losesWrites } from "../copies/judge-copies.ts";
import { endOf, membersOf } from "../copies/rank.ts";
import { highest } from "../observe/observation.ts";
import { removedBy, type RecoveryRecord } from "../observe/recovery-record.ts";
import { positionAfter, positionAt, type DataPosition } from "./index-jump.ts";
import { compareVersions } from "../../base/versions/versions.ts";
import { skippedTerms } from "../../data/lineage/compare.ts";
import type { Choice, Diagnosis } from "./diagnosis.ts";
import { versionOf, type Situation } from "./situation.ts";
import type { Salvageable, Survivor } from "./survivor.ts";
import type { Voter } from "./voters.ts";

export function choose(
  situation: Situation,
  chosen: Salvageable,
  why: string,
  survivors: readonly Survivor[],
  voters: readonly Voter[],
): Pick<Diagnosis, "choice" | "record" | "setAside"> {
  const { facts, observation, options, saved = 0n } = situation;
  const { name: survivor, log } = chosen;
  const others = (ids: readonly string[]): string[] => [...new Set(ids)].filter((id) => id !== chosen.id).sort();
  const names = voters.map(({ name }) => name);
  const { loss, setAside } = judgeCopies(survivors).continuing(chosen, names, options.keepUncommitted ?? false);
  const removes = others(membersOf(chosen, loss.keep).map(({ id }) => id));
  const { lastTerm, lastIndex, lastEntryAt } = log;
  const source = sourceOf(situation, chosen);
  const choice = { survivor, why, loss, saved, removes, lastTerm, lastIndex, lastEntryAt, source };
  const before = facts.recovery;
  const isContinued = before !== undefined && before.phase !== "done" && options.startOver !== true;
  const exact = options.exact ?? (isContinued && before.exact === true);
  const stamp = new Date(observation.at).toISOString().replace(/[:.]/g, "-");
  const terms = survivors.flatMap((one) => [one.log?.term ?? 0n, one.snapshot?.term ?? 0n, one.store?.term ?? 0n]);
  const position = positionOf(situation, chosen, survivors);
  const record: RecoveryRecord = {
    clusterId: facts.formed,
    serial: (before?.serial ?? 0) + 1,
    phase: "begun",
    survivor,
    copy: `aside-${stamp}-at-${lastIndex}`,
    removes: others([
      ...removes,
      ...[...voters, ...survivors].flatMap(({ id }) => id ?? []),
      ...(before?.phase === "begun" ? before.removes : []),
    ]),
    removedBefore: others(before === undefined ? [] : removedBy(before)),
    revision: String(loss.revision),
    hash: "",
    bumpTo: String(position.revision),
    index: String(position.index),
    term: String(highest([...terms, BigInt(before?.term ?? 0)]) + skippedTerms),
    fence: false,
    ...(exact && { exact }),
  };
  const setsBack = mayLoseWrites(choice) || losesWrites(setAside);
  const staysAlone = situation.spec.members.every(({ name }) => name === survivor);
  return { choice: { ...choice, setsBack, staysAlone }, record, setAside };
}

function mayLoseWrites({ loss, source, saved }: Choice): boolean {
  const isBehind = loss.ahead.length > 0 || loss.unread.length > 0 || loss.named !== undefined;
  const isBehindBackups = typeof saved === "bigint" && saved > loss.revision + loss.unapplied;
  const isIncomplete = source.mayLackV2 || source.mending !== undefined;
  return isBehind || isBehindBackups || isIncomplete || loss.dropped.length > 0;
}

function positionOf(situation: Situation, chosen: Salvageable, all: readonly Survivor[]): DataPosition {
  const { facts, observation, options } = situation;
  const before = facts.recovery?.phase === "begun" ? undefined : facts.recovery;
  const indexes = [...all.flatMap((one) => [endOf(one), one.namedIndex ?? 0n]), BigInt(before?.index ?? 0)];
  const revision = bumpOf(situation, chosen, all);
  return options.bumpRevision === undefined
    ? positionAfter(revision, { indexes, now: observation.at })
    : positionAt(revision, indexes, true);
}

function bumpOf(
  { facts, options, saved, usualBump }: Situation,
  chosen: Salvageable,
  all: readonly Survivor[],
): bigint {
  const bump = options.bumpRevision ?? usualBump;
  if (bump === 0n) return 0n;
  const before = facts.recovery?.phase === "begun" ? undefined : facts.recovery;
  return (
    bump + highest([highestRevision(chosen, all), typeof saved === "bigint" ? saved : 0n, BigInt(before?.bumpTo ?? 0)])
  );
}

function sourceOf(situation: Situation, chosen: Salvageable): Choice["source"] {
  const { name, id, database, mending, snapshot, log, store } = chosen;
  const start = snapshot?.index ?? 0n;
  const hasV2 = compareVersions(versionOf(situation, name) ?? "3.5.0", "3.6.0") < 0;
  const continues = log.firstIndex <= start + 1n;
  const isWhole = continues && highest([log.lastIndex, start]) >= (store?.consistentIndex ?? 0n);
  const usesV2 = log.lastV2Index > 0n || situation.spec.etcd.settings["enable-v2"] === "true";
  return {
    memberId: id,
    database,
    mending,
    snapshot: snapshot && snapshotName(snapshot),
    replaysV2: hasV2 && continues && log.lastV2Index > start,
    mayLackV2: hasV2 && usesV2 && !isWhole,
    isUndamaged: chosen.damage === undefined && database !== undefined && mending === undefined,
    hasSoundLog: log.end.segment !== "" && log.damage?.torn !== false,
  };
}
