/** Reads the likeliest changes of one key from its track, and marks them with what else may have happened. */
import type { Change, HistorySource, Value } from "../history.ts";
import type { LoggedPut } from "./key-state.ts";
import type { Edge, KeyTrack, Layer, Possibility } from "./key-track.ts";

export interface KeyStep {
  readonly position: bigint;
  readonly change: Change | undefined;
  /** The step may have deleted this value, which the likeliest changes do not show. */
  readonly perhapsDeleted: Value | undefined;
}

interface Settled extends Layer {
  readonly likeliest: Edge;
}

export function stepsOfKey(key: string, track: KeyTrack, source: HistorySource): KeyStep[] {
  const steps: KeyStep[] = [];
  // These are the states of the key while the value of the next put, going backward, is its likeliest.
  let meanwhile: Possibility[] = [];
  for (const layer of newestFirst(track)) {
    const { position, edges, likeliest, read } = layer;
    const { put } = likeliest.to.state;
    meanwhile.push(...edges.map(({ to }) => to));
    let change: Change | undefined;
    if (likeliest.write === "put" && put !== undefined) {
      const isApplied = edges.every(({ to }) => hasValue(to, put));
      change = { key, value: valueOf(put, isApplied, meanwhile, source) };
    } else if (likeliest.write === "delete") {
      const isUnconfirmed = edges.some(({ write }) => write !== "delete");
      change = { key, value: undefined, replaces: read, isUnconfirmed };
    }
    if (change !== undefined) meanwhile = [];
    const perhapsDeleted = perhapsDeletedIn(layer, source);
    if ((change ?? perhapsDeleted) !== undefined) steps.push({ position, change, perhapsDeleted });
  }
  return steps;
}

/** Gives the layers without the moves that later requests, or the database, have ruled out. */
function* newestFirst({ layers = [], possibilities }: KeyTrack): Generator<Settled, void> {
  let reached = possibilities;
  let [best] = possibilities;
  for (const { position, edges: every, read } of layers.toReversed()) {
    const edges = every.filter(({ to }) => reached.includes(to));
    const likeliest = edges.find(({ to }) => to === best);
    if (likeliest === undefined) return;
    yield { position, edges, read, likeliest };
    reached = edges.map(({ from }) => from);
    best = likeliest.from;
  }
}

function perhapsDeletedIn({ edges, likeliest }: Settled, source: HistorySource): Value | undefined {
  if (likeliest.write === "delete" && likeliest.from.state.put !== undefined) return undefined;
  // A key that probably stays is not offered as deleted.
  if (likeliest.to.state.exists) return undefined;
  const before = edges.filter(({ write }) => write === "delete").map(({ from }) => from);
  const puts = before.flatMap(({ state }) => state.put ?? []);
  const put = puts.find(({ isUnlikely }) => !isUnlikely) ?? puts[0];
  return put && valueOf(put, false, before, source);
}

const hasValue = ({ state }: Possibility, put: LoggedPut): boolean =>
  state.put === put || (state.put !== undefined && Buffer.compare(state.put.kv.value, put.kv.value) === 0);

function valueOf(put: LoggedPut, isApplied: boolean, states: readonly Possibility[], source: HistorySource): Value {
  const rivals = states.filter((one) => !hasValue(one, put));
  if (isApplied && rivals.length === 0) return { kv: put.kv, source };
  const puts = new Set(rivals.flatMap(({ state }) => state.put ?? []));
  return {
    kv: put.kv,
    source,
    doubt: isApplied ? "old" : "unconfirmed",
    others: Array.from(puts, ({ kv }) => ({ kv, source })),
    mayBeUnknown: rivals.some(({ state }) => state.exists && state.put === undefined),
    isUnlikely: !isApplied && put.isUnlikely,
  };
}
