/**
 * Finds the edits after which a member starts as it did when it last served. Each is made in memory, and is kept only if
 * the next start then has fewer mistakes. So no edit leads back to an earlier state. Pure.
 */
import type { LineEdit } from "../../../../base/errors/remedy.ts";
import { goalOf } from "./good-start.ts";
import { inWorkingOrder } from "./in-memory.ts";
import { mistakesIn, type Aim } from "./mistakes.ts";
import { nextStartAfter, type NextStart } from "./next-start.ts";
import { settingChanges } from "./setting-changes.ts";
import { syntaxChanges } from "./syntax-changes.ts";
import type { Trial } from "./trial.ts";
import type { Mistake, MistakeKind, TriedEdits } from "./tried.ts";

const mostRounds = 30;
const mostChanges = 400;
const mostDetours = 8;

/** A mistake that hides others weighs more than those that its end may bring to light. */
const weights: Readonly<Record<MistakeKind, number>> = {
  syntax: 1_000,
  word: 200,
  name: 50,
  conflict: 30,
  value: 20,
  host: 12,
  data: 10,
  unheard: 8,
  ignored: 25,
  minor: 1,
};

interface State {
  readonly edits: readonly LineEdit[];
  readonly next: NextStart;
  readonly mistakes: readonly Mistake[];
  readonly cost: number;
  /** The number of settings that matter to others, and that differ from the last good start. */
  readonly departures: number;
}

/** Whether the files as they are have a mistake that is worth advice. */
export function hasMistakes(trial: Trial): boolean {
  return stateAfter([], aimOf(trial)).mistakes.some(({ kind }) => kind !== "minor");
}

/** @returns undefined when nothing is wrong, or when the fault is not one that an edit mends */
export function tryEdits(trial: Trial): TriedEdits | undefined {
  const aim = aimOf(trial);
  let state = stateAfter([], aim);
  if (state.mistakes.every(({ kind }) => kind === "minor")) return undefined;
  const mended: Mistake[] = [];
  for (let round = 0; round < mostRounds && state.mistakes.length > 0; round += 1) {
    const better = bestAfter(state, aim);
    if (better === undefined) break;
    mended.push(...state.mistakes.filter((one) => !better.mistakes.some((other) => isSame(one, other))));
    state = better;
  }
  const open = state.mistakes.filter(({ kind }) => kind !== "minor" && kind !== "ignored");
  const corrections = open.flatMap(correctionOf);
  // Where the host has changed, or nothing shows how etcd is started, other judges know more.
  if (corrections.length < open.length || (open.length === 0 && state.next.start === undefined)) return undefined;
  const mistakes = [...mended, ...open].filter(({ kind }) => kind !== "minor");
  if (mistakes.length === 0) return undefined;
  return {
    mistakes: mistakes.map(({ kind, what, at }) => ({ kind, what, at })),
    edits: inWorkingOrder([...state.edits, ...corrections]),
    findsData: aim.directories !== undefined,
    leaves: mistakes.some(({ kind }) => kind === "data") ? aim.strayData : undefined,
    supervisor: trial.files.some(({ form }) => form === "manifest") ? "kubelet" : "systemd",
  };
}

function aimOf(trial: Trial): Aim {
  const next = nextStartAfter(trial, []);
  return {
    ...goalOf(trial, next),
    trial,
    written: next.written,
    forcesNewCluster: next.settings["force-new-cluster"] === "true",
  };
}

const isSame = (one: Mistake, other: Mistake): boolean => one.what === other.what && one.at?.line === other.at?.line;

/** Where no single change helps, one mistake may hide another, and only two changes together gain anything. */
function bestAfter(state: State, aim: Aim): State | undefined {
  const isBetter = ({ cost }: State): boolean => cost < state.cost;
  const states = statesAfter(state, aim);
  const best = states.find(isBetter);
  if (best !== undefined || state.mistakes.every(({ kind }) => kind === "minor")) return best;
  const mendsOne = ({ mistakes }: State): boolean =>
    state.mistakes.some((one) => !mistakes.some((other) => isSame(one, other)));
  const firsts = states.filter(mendsOne).slice(0, mostDetours);
  return firsts.flatMap((first) => statesAfter(first, aim).find(isBetter) ?? []).toSorted(byMerit)[0];
}

const byMerit = (a: State, b: State): number => a.cost - b.cost || a.departures - b.departures;

/** @returns the best first; of equal ones, that of the likelier change */
function statesAfter({ next, mistakes, edits }: State, aim: Aim): State[] {
  const changes = [...syntaxChanges(next), ...mistakes.flatMap((mistake) => settingChanges(mistake, next, aim))];
  const distinct = new Map(
    changes.filter(({ length }) => length > 0).map((change) => [JSON.stringify(change), change]),
  );
  return [...distinct.values()]
    .slice(-mostChanges)
    .map((change) => stateAfter([...edits, ...change], aim))
    .toSorted(byMerit);
}

function stateAfter(edits: readonly LineEdit[], aim: Aim): State {
  const next = nextStartAfter(aim.trial, edits);
  const mistakes = mistakesIn(next, aim);
  // Of several errors in a file, only the first one shows.
  const weightOf = ({ kind, at }: Mistake): number => weights[kind] - (kind === "syntax" ? (at?.line ?? 0) / 1e4 : 0);
  // A start that cannot be followed has no mistakes that could be seen.
  const ofHidden = next.start === undefined || !next.isWhole ? weights.syntax / 2 : 0;
  const cost = mistakes.reduce((sum, mistake) => sum + weightOf(mistake), ofHidden);
  return { edits, next, mistakes, cost, departures: departuresOf(next, aim) };
}

const listOf = (value = ""): string => value.split(",").toSorted().join();

function departuresOf({ settings }: NextStart, { good, entry }: Aim): number {
  const past = { ...(entry && { "initial-advertise-peer-urls": entry.peerUrls.join() }), ...good?.settings };
  const changed = Object.entries(past).filter(
    ([flag, value]) =>
      /^name$|-(?:urls|dir|file)$/.test(flag) && flag in settings && listOf(settings[flag]) !== listOf(value),
  );
  return changed.length + (good?.given.filter((flag) => !(flag in settings)).length ?? 0);
}

/** etcd exits at this line, and only the operator knows what is meant. */
function correctionOf({ kind, at, flags: [flag] }: Mistake): LineEdit[] {
  if (at === undefined || !["syntax", "word", "name", "value"].includes(kind)) return [];
  return [{ ...at, kind: "correct", subject: flag ?? (kind === "name" ? "the flag" : "the syntax") }];
}
