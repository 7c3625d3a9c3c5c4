/** Turns the outcomes of one request into moves between the states of one key. */
import type { ValueBudget } from "../value-budget.ts";
import { both, larger, likely, no, unlikely, yes, type Chance } from "./chance.ts";
import type { KeyState } from "./key-state.ts";
import type { Move, Possibility } from "./key-track.ts";
import { deleted } from "./key-tracks.ts";
import type { Put } from "./operation.ts";
import type { Outcome } from "./outcomes.ts";

export interface Writing {
  readonly index: bigint;
  /** The revision of the write is known only in a WAL that begins with its cluster. It is always above `horizon`. */
  readonly revision: bigint | undefined;
  readonly horizon: bigint;
  readonly isAdmitted: Chance;
  /** A key whose history is not wanted has no budget. */
  readonly budget: ValueBudget | undefined;
}

type Content = Pick<KeyState, "put" | "value" | "lease">;

/** Of other keys, only values that comparisons commonly name are kept. */
const smallValueBytes = 256;
/** Racing clients have read one of the last few revisions. */
const mostMissed = 4;
/** No number of failed comparisons makes a write likely that etcd has probably refused. */
const costOfUnlikely = 1_000_000;

export const costOfApplying = (isApplied: Chance): number => (isApplied === unlikely ? costOfUnlikely : 0);
export const costOfRefusing = (isApplied: Chance): number => (isApplied === likely ? 1 : 0);

export class Moves {
  readonly all: Move[] = [];
  readonly #writing: Writing;
  /** States that get the same content share one copy of it. */
  readonly #contents: { readonly given: Uint8Array | undefined; readonly content: Content }[] = [];

  constructor(writing: Writing) {
    this.#writing = writing;
  }

  add(from: Possibility, outcome: Outcome): void {
    const { write, surprises, matched, missed } = outcome;
    const { state } = from;
    const isApplied = both(this.#writing.isAdmitted, outcome.isAccepted);
    if (write === undefined || (write.kind === "delete" && !state.exists)) {
      const isNews = missed !== undefined && state.modRevision === undefined && missed > state.after;
      const same = isNews ? { ...state, unlike: [missed, ...state.unlike].slice(0, mostMissed) } : state;
      // A client that deletes a single key expects it to exist.
      this.all.push({ from, state: same, write: undefined, cost: surprises + (write?.range.end === "" ? 1 : 0) });
      return;
    }
    if (isApplied !== yes)
      this.all.push({ from, state, write: undefined, cost: surprises + costOfRefusing(isApplied) });
    if (isApplied === no) return;
    const next = write.kind === "put" ? this.#afterPut(state, write, matched, isApplied) : deleted(state, matched);
    this.all.push({ from, state: next, write: write.kind, cost: surprises + costOfApplying(isApplied) });
  }

  #afterPut(state: KeyState, put: Put, matched: bigint | undefined, isApplied: Chance): KeyState {
    const { index, revision, horizon } = this.#writing;
    const former = deleted(state, matched);
    const content = this.#contentOf(state, put, isApplied);
    return {
      exists: true,
      put: content.put,
      value: content.value,
      lease: content.lease,
      version: state.version === undefined ? undefined : state.version + 1n,
      createRevision: state.exists ? state.createRevision : revision,
      modRevision: revision,
      after: larger(former.after, horizon),
      unlike: former.unlike,
      putAt: index,
      formerAt: former.formerAt,
      formerRevision: former.formerRevision,
    };
  }

  #contentOf(state: KeyState, { request }: Put, isApplied: Chance): Content {
    const { budget, revision = 0n } = this.#writing;
    const given = request.ignoreValue ? state.value : request.value;
    const lease = request.ignoreLease ? state.lease : request.lease;
    const shared = this.#contents.find((one) => one.given === given && one.content.lease === lease);
    if (shared !== undefined) return shared.content;
    const kv =
      given &&
      budget?.keep({
        key: request.key,
        value: given,
        lease: lease ?? 0n,
        createRevision: state.createRevision || revision,
        modRevision: revision,
        version: (state.version ?? 0n) + 1n,
      });
    const isUnlikely = request.ignoreValue ? state.put?.isUnlikely === true : isApplied === unlikely;
    const value = kv?.value ?? (given && given.length <= smallValueBytes ? new Uint8Array(given) : undefined);
    const content: Content = { put: kv && { kv, isUnlikely }, value, lease };
    this.#contents.push({ given, content });
    return content;
  }
}
