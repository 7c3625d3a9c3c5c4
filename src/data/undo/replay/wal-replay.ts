/**
 * Works out what etcd made of the requests in a WAL. A WAL has no results: a comparison may have failed, and a lease,
 * an alarm or a missing permission may have stopped a write. So each key has all the states that it may be in, until
 * later requests or the database rule them out.
 * Where there is a database to begin with, a recovery lets etcd itself replay the requests instead.
 */
import type { Restrictions } from "../../../adapters/etcd/database/restrictions.ts";
import type { Sender, SentRequest } from "../../../adapters/etcd/wal/key-requests.ts";
import {
  isInRange,
  stateAfter,
  type Change,
  type HistorySource,
  type KeyHistory,
  type KeyRange,
  type Step,
  type Value,
} from "../history.ts";
import type { HistoryReading } from "../stored-history.ts";
import { Admission } from "./admission.ts";
import { apiServerRead, ApiServerReads } from "./api-server-reads.ts";
import { all, both, guessed, isKnown, known, larger, likely, no, some, unlikely, yes, type Chance } from "./chance.ts";
import { stepsOfKey } from "./key-changes.ts";
import { absent, answerOf, type KeyState } from "./key-state.ts";
import type { KeyTrack, Move } from "./key-track.ts";
import { deleted, KeyTracks } from "./key-tracks.ts";
import { costOfApplying, costOfRefusing, Moves } from "./moves.ts";
import { operationOf, type Condition, type Operation, type Put, type Read } from "./operation.ts";
import { outcomesOf, reachOf, type Judge } from "./outcomes.ts";
import type { Outline } from "./outline.ts";

export interface Replaying extends HistoryReading {
  readonly source: HistorySource;
  /** The history in the member's database. Later entries are left out. */
  readonly live: KeyHistory;
  /** The alarms, users and roles in that database. */
  readonly restrictions: Restrictions;
  /** That database is damaged, so its keys and its revision rule nothing out. */
  readonly lacksKeys?: boolean | undefined;
}

interface OpenStep extends Step {
  readonly changes: Change[];
  readonly ranges: KeyRange[];
  perhapsDeleted?: Map<string, Value>;
}

const bytesPerEdge = 200;

export class WalReplay {
  /** Counts only in a WAL that begins with its cluster. */
  revision: bigint = 1n;
  /** Whether the effect of a request had to be guessed. */
  hasGuessed: boolean = false;
  readonly #isComplete: boolean;
  readonly #outline: Outline;
  readonly #replaying: Replaying;
  readonly #tracks: KeyTracks;
  readonly #admission: Admission;
  readonly #reads: ApiServerReads;
  readonly #ranges: { readonly position: bigint; readonly range: KeyRange }[] = [];
  readonly #newest: bigint | undefined;
  #compacted: bigint = 0n;
  /** These two belong to the current request. */
  #position: bigint = 0n;
  #hasWritten: boolean = false;

  /** @param isComplete assume that there was nothing before the first request, and count revisions */
  constructor(isComplete: boolean, outline: Outline, replaying: Replaying) {
    const { subject, restrictions, live, lacksKeys } = replaying;
    const tracks = new KeyTracks(isComplete, subject);
    this.#isComplete = isComplete;
    this.#outline = outline;
    this.#replaying = replaying;
    this.#tracks = tracks;
    this.#admission = new Admission(isComplete, outline, restrictions, live.leases.keys(), (id) =>
      tracks.withLease(id),
    );
    this.#reads = new ApiServerReads(outline.first);
    this.#newest = lacksKeys === true ? undefined : live.last;
  }

  get ttls(): ReadonlyMap<bigint, bigint> {
    return this.#admission.ttls;
  }

  apply(sent: SentRequest): void {
    const { index, sender, request } = sent;
    this.#position = this.#isComplete ? this.revision + 1n : index;
    if (request.kind === "write") this.#write(index, sender, operationOf(request.operation()));
    else if (request.kind === "revoke") this.#revoke(sender, request.lease);
    else if (request.kind !== "compact") this.#admission.follow(sent);
    else if (request.revision <= this.revision) this.#compacted = larger(this.#compacted, request.revision);
    if (this.#hasWritten) this.revision += 1n;
    this.#hasWritten = false;
  }

  steps(): Step[] {
    const { live, lacksKeys, source } = this.#replaying;
    const present = lacksKeys !== true && this.#outline.last === live.index ? stateAfter(live.steps) : undefined;
    const steps = new Map<bigint, OpenStep>();
    function stepAt(position: bigint): OpenStep {
      const step = steps.get(position) ?? { position, changes: [], ranges: [] };
      steps.set(position, step);
      return step;
    }
    for (const { position, range } of this.#ranges) stepAt(position).ranges.push(range);
    for (const name of this.#tracks.namesIn({ start: "", end: "\0" })) {
      const track = this.#tracks.of(name);
      if (track.layers === undefined) continue;
      if (present !== undefined) track.keep((state) => mayBe(state, present.get(name)));
      for (const { position, change, perhapsDeleted } of stepsOfKey(name, track, source)) {
        const step = stepAt(position);
        if (change !== undefined) step.changes.push(change);
        if (perhapsDeleted !== undefined) (step.perhapsDeleted ??= new Map()).set(name, perhapsDeleted);
      }
    }
    return [...steps.values()].sort((one, other) => Number(one.position - other.position));
  }

  #write(index: bigint, sender: Sender, request: Operation): void {
    const isAdmitted = this.#admission.admits(sender, request);
    if (isAdmitted === no) return;
    const { subject, budget } = this.#replaying;
    const read = this.#isComplete ? undefined : apiServerRead(request, subject.kubernetesRoot);
    const isBelieved = read !== undefined && isAdmitted >= likely && read.revision <= (this.#newest ?? read.revision);
    const isRead = isBelieved ? this.#reads.learn(this.#tracks.of(read.key), read.revision) : undefined;
    const judge: Judge = { holds: once((one) => this.#holds(one)), accepts: once((one) => this.#accepts(one)) };
    const { writes, isAccepted } = reachOf(request, judge);
    if (isAccepted === no) return;
    const revision = this.#isComplete ? this.#position : undefined;
    const { horizon } = this.#reads;
    for (const name of new Set([...writes.keys()].flatMap(({ range }) => this.#tracks.namesIn(range)))) {
      const track = this.#tracks.of(name);
      const moves = new Moves({ index, revision, horizon, isAdmitted, budget: track.layers && budget });
      for (const from of track.possibilities) {
        const own = this.#judgeWith(judge, name, from.state, isRead?.(from.state) === true);
        for (const outcome of outcomesOf(request, name, own)) moves.add(from, outcome);
      }
      this.#advance(track, moves.all, read?.revision);
    }
    for (const [write, isReached] of writes) {
      if (write.kind === "put") this.#tracks.noteLease(write.range.start, write.request.lease);
      else if (write.range.end !== "") this.#noteRange(write.range, all([isAdmitted, isAccepted, isReached]));
    }
  }

  /** @returns a judge for the case that one key is in this state */
  #judgeWith(judge: Judge, name: string, state: KeyState, hasReadRevision: boolean): Judge {
    return {
      holds: (condition) => {
        if (condition.range.start !== name || condition.range.end !== "") return judge.holds(condition);
        return hasReadRevision ? yes : answerOf(state, condition.compare, this.#newest);
      },
      accepts: (one) => (one.range.start === name ? this.#accepts(one, state) : judge.accepts(one)),
    };
  }

  /** A comparison of a range must hold for all its keys. An empty range counts as one absent key. */
  #holds({ range, compare }: Condition): Chance {
    const answer = (state: KeyState): Chance => answerOf(state, compare, this.#newest);
    if (range.end === "") return this.#tracks.of(range.start).answer(answer);
    const tracks = this.#tracks.namesIn(range).map((name) => this.#tracks.of(name));
    const ofKeys = all(tracks.map((track) => track.answer((state) => (state.exists ? answer(state) : yes))));
    const hasKeys = some(tracks.map((track) => track.answer(({ exists }) => known(exists))));
    if (ofKeys === no) return no;
    const ofKnown = hasKeys >= likely ? ofKeys : answer(absent);
    return isKnown(hasKeys) && this.#tracks.knowsAll(range) ? ofKnown : guessed(ofKnown);
  }

  /** @param state that of the put's key, if only one is considered */
  #accepts(operation: Put | Read, state?: KeyState): Chance {
    if (operation.kind === "read") return this.#canRead(operation.revision);
    const { lease, ignoreValue, ignoreLease } = operation.request;
    const hasLease = this.#admission.hasLease(lease);
    if (!ignoreValue && !ignoreLease) return hasLease;
    const exists = (one: KeyState): Chance => known(one.exists);
    return both(hasLease, state === undefined ? this.#tracks.of(operation.range.start).answer(exists) : exists(state));
  }

  /** Before 3.7, only the member that answers refuses a transaction for its read (etcd-io/etcd#18667). */
  #canRead(revision: bigint): Chance {
    if (revision === 0n) return yes;
    if (!this.#isComplete) return likely;
    return revision >= this.#compacted && revision <= this.revision ? yes : unlikely;
  }

  #noteRange(range: KeyRange, isDeleted: Chance): void {
    if (this.#isComplete || isDeleted < likely) return;
    const { prefix } = this.#replaying.subject;
    if (isInRange(prefix, range) || range.start.startsWith(prefix))
      this.#ranges.push({ position: this.#position, range });
    if (isDeleted === yes) this.#tracks.noteEmptied(range);
  }

  #revoke(sender: Sender, lease: bigint): void {
    const isApplied = this.#admission.revoke(sender, lease);
    if (isApplied === no) return;
    for (const [name] of this.#tracks.withLease(lease)) {
      const track = this.#tracks.of(name);
      const moves = track.possibilities.flatMap((from): Move[] => {
        const { state } = from;
        if (state.lease !== lease) return [{ from, state, write: undefined, cost: 0 }];
        const goes: Move = { from, state: deleted(state), write: "delete", cost: costOfApplying(isApplied) };
        return isApplied === yes ? [goes] : [goes, { from, state, write: undefined, cost: costOfRefusing(isApplied) }];
      });
      this.#advance(track, moves, undefined);
    }
    this.#tracks.noteRevocation(lease, isApplied === yes);
  }

  #advance(track: KeyTrack, moves: readonly Move[], read: bigint | undefined): void {
    if (moves.every(({ write }) => write === undefined)) return;
    this.#hasWritten = true;
    this.hasGuessed ||= moves.length > 1;
    const { spareEdges } = track;
    track.advance(this.#position, moves, read);
    this.#replaying.budget.spend((track.spareEdges - spareEdges) * bytesPerEdge);
  }
}

function mayBe({ exists, value }: KeyState, stored: Value | undefined): boolean {
  if (stored === undefined) return !exists;
  return exists && (value === undefined || Buffer.compare(value, stored.kv.value) === 0);
}

/** The first answer stays, since etcd decides on the keys as they were before the request. */
function once<Question>(ask: (question: Question) => Chance): (question: Question) => Chance {
  const answers = new Map<Question, Chance>();
  return (question) => {
    const answer = answers.get(question) ?? ask(question);
    answers.set(question, answer);
    return answer;
  };
}
