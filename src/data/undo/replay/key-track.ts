/** The states that one key may be in after the requests so far, and the moves that lead to them. */
import { guessed, type Chance } from "./chance.ts";
import { joined, type KeyState } from "./key-state.ts";

export interface Possibility {
  state: KeyState;
  /** The cost adds up the surprises on the likeliest way to this state. */
  cost: number;
}

export interface Move {
  readonly from: Possibility;
  readonly state: KeyState;
  readonly write: "put" | "delete" | undefined;
  readonly cost: number;
}

export interface Edge {
  readonly from: Possibility;
  readonly to: Possibility;
  readonly write: Move["write"];
}

/** A layer has all that one request may have done to a key, the likeliest first. */
export interface Layer {
  readonly position: bigint;
  readonly edges: readonly Edge[];
  /** An API server has read this revision of the key. */
  readonly read: bigint | undefined;
}

/** The least likely states beyond this number become one whose value is unknown. */
const mostStates = 16;
/** A key whose history is not wanted only answers comparisons. */
const mostStatesOfOthers = 4;
/** Of a long series of puts whose results all stay open, at least this many of the newest are kept. */
const keptOpenLayers = 32;

const isSame = (one: KeyState, other: KeyState): boolean =>
  one.exists === other.exists &&
  (!one.exists || (one.putAt === other.putAt && one.value === other.value && one.lease === other.lease));

export class KeyTrack {
  /** The likeliest comes first. */
  possibilities: readonly Possibility[];
  /** Layers are kept only for the keys whose history is wanted. */
  readonly layers: Layer[] | undefined;
  /** This is the number of leases that had ended when the states were last brought up to date. */
  endedLeases: number = 0;
  /** API servers have compared so many rising revisions of the key, up to `compared`. */
  rounds: number = 0;
  compared: bigint = 0n;
  /** The layers have so many edges beside their first ones. */
  spareEdges: number = 0;
  #openLayers: number = 0;

  constructor(states: readonly KeyState[], keepsLayers: boolean) {
    this.possibilities = states.map((state) => ({ state, cost: 0 }));
    this.layers = keepsLayers ? [] : undefined;
  }

  /** @returns the answer of all states, or else that of the likeliest as a guess */
  answer(ask: (state: KeyState) => Chance): Chance {
    return this.possibilities
      .map(({ state }) => ask(state))
      .reduce((first, one) => (first === one ? first : guessed(first)));
  }

  /** Drops the states that evidence rules out. Evidence against all of them is not believed. */
  keep(isPossible: (state: KeyState) => boolean): void {
    const kept = this.possibilities.filter(({ state }) => isPossible(state));
    if (kept.length > 0) this.possibilities = kept;
  }

  advance(position: bigint, moves: readonly Move[], read?: bigint): void {
    const next: Possibility[] = [];
    const most = this.layers === undefined ? mostStatesOfOthers : mostStates;
    const costOf = ({ from, cost }: Move): number => from.cost + cost;
    const sorted = moves.toSorted((a, b) => costOf(a) - costOf(b) || Number(b.state.putAt - a.state.putAt));
    const edges = sorted.map((move): Edge => {
      const { from, state, write } = move;
      let to = next.find((one) => isSame(one.state, state));
      if (to === undefined && state.exists && next.length >= most) to = next.findLast((one) => one.state.exists);
      if (to === undefined) {
        to = { state, cost: costOf(move) };
        next.push(to);
      } else to.state = joined(to.state, state);
      return { from, to, write };
    });
    this.possibilities = next;
    if (this.layers === undefined) return;
    this.layers.push({ position, edges, read });
    this.spareEdges += edges.length - 1;
    const isOpen = next.length >= most && edges.every(({ write }) => write !== "delete");
    this.#openLayers = isOpen ? this.#openLayers + 1 : 0;
    if (this.#openLayers === 2 * keptOpenLayers) this.#forgetOpenLayers(this.layers);
  }

  /** Replaces the older half of the open layers by one in which each state may have led to each other. */
  #forgetOpenLayers(layers: Layer[]): void {
    const old = layers.splice(-2 * keptOpenLayers, keptOpenLayers);
    const starts = [...new Set(old[0]?.edges.map(({ from }) => from))];
    const ends = [...new Set(old.at(-1)?.edges.map(({ to }) => to))];
    const edges = starts.flatMap((from) => ends.map((to): Edge => ({ from, to, write: undefined })));
    layers.splice(-keptOpenLayers, 0, { position: 0n, edges, read: undefined });
    this.spareEdges += edges.length - 1 - old.reduce((sum, layer) => sum + layer.edges.length - 1, 0);
    this.#openLayers = keptOpenLayers + 1;
  }
}
