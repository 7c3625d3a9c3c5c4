/**
 * A model of etcd that produces legal histories: random clients, failures, late writes, and revisions by other users of
 * the store.
 */
import type { History, Read, Stored, WatchEvent, Write } from "../../src/jobs/drill/history.ts";

/** Mulberry32: the same seed gives the same history. @returns numbers from 0 up to 1 */
export function randomFrom(seed: number): () => number {
  let state = seed >>> 0;
  return () => {
    state = (state + 0x6d2b79f5) >>> 0;
    let mixed = Math.imul(state ^ (state >>> 15), state | 1);
    mixed ^= mixed + Math.imul(mixed ^ (mixed >>> 7), mixed | 61);
    return ((mixed ^ (mixed >>> 14)) >>> 0) / 2 ** 32;
  };
}

/** Something that the store does at an instant. */
interface Action {
  readonly at: number;
  act(): void;
}

const writers = ["w1", "w2"];
const readers = ["r1", "r2"];
const shared = "p/shared/register";
const keys = [...writers.flatMap((writer) => [`p/${writer}/0`, `p/${writer}/1`]), shared];
const valueOf = (sequence: number, client: string): string => `${String(sequence).padStart(10, "0")}.${client}`;
export const closing = "9999999999.end";

class Store {
  revision = 100;
  readonly initial = keys.map((key): Stored => ({ key, value: "0", revision: 100, version: 1 }));
  readonly held = new Map(this.initial.map((entry) => [entry.key, entry]));
  readonly events: Required<WatchEvent>[] = [];

  /**
   * Like the workload's transaction, writes only if the first key holds a smaller value.
   * @returns the value's revision
   */
  put(written: readonly string[], value: string): number | undefined {
    const own = this.held.get(written[0] ?? "");
    if (own?.value === value) return own.revision;
    if (own === undefined || own.value > value) return undefined;
    this.revision += 1;
    for (const key of written) {
      const version = (this.held.get(key)?.version ?? 0) + 1;
      this.held.set(key, { key, value, revision: this.revision, version });
      this.events.push({ key, value, revision: this.revision });
    }
    return this.revision;
  }
}

export function modelHistory(seed: number): History {
  const random = randomFrom(seed);
  const store = new Store();
  const actions: Action[] = [];
  const writes: Write[] = [];
  const reads: Read[] = [];
  const rounds = 5 + Math.floor(random() * 25);
  const failing = random() * 0.4;
  const end = 30 * rounds;

  for (const client of writers) {
    let now = random() * 10;
    for (let sequence = 1; sequence <= rounds; sequence += 1) {
      const [invoked, returned] = [now, now + 1 + random() * 20];
      now = returned + random() * 5 + 0.001;
      const own = `p/${client}/${sequence % 2}`;
      const value = valueOf(sequence, client);
      const base = { client, keys: sequence % 3 === 0 ? [own, shared] : [own], value, invoked, returned };
      const inside = (from: number): number => from + random() * (returned - from);
      const first = inside(invoked);
      if (random() < failing) {
        const late = random() < 0.3 ? invoked + random() * (end - invoked) : first;
        if (random() < 0.7) actions.push({ at: late, act: () => void store.put(base.keys, value) });
        writes.push({ ...base, failure: "no answer" });
        continue;
      }
      const again = random() < 0.3 ? inside(first) : first;
      actions.push({ at: first, act: () => void store.put(base.keys, value) });
      actions.push({
        at: again,
        act: () => void writes.push({ ...base, seen: store.revision, revision: store.put(base.keys, value) }),
      });
    }
  }
  for (const client of readers) {
    let now = random() * 10;
    while (now < end * 0.7) {
      const [invoked, returned] = [now, now + 0.1 + random() * 15];
      const key = keys[Math.floor(random() * keys.length)] ?? shared;
      const base = { client, key, invoked, returned };
      now = returned + random() * 5 + 0.001;
      const act = (): void => {
        const { value, revision } = store.held.get(key) ?? { value: undefined, revision: 0 };
        reads.push({ ...base, seen: store.revision, value, revision });
      };
      if (random() < failing / 2) reads.push({ ...base, failure: "no answer" });
      else actions.push({ at: invoked + random() * (returned - invoked), act });
    }
  }
  for (let other = 0; other < rounds / 3; other += 1)
    actions.push({ at: random() * end, act: () => void (store.revision += 1) });
  const last = Math.max(end, ...writes.map(({ returned }) => returned), ...actions.map(({ at }) => at)) + 1;
  actions.push({
    at: last + 1,
    act: () => {
      const revision = store.put(keys, closing);
      writes.push({
        ...{ client: "end", keys, value: closing, invoked: last, returned: last + 2 },
        revision,
        seen: revision,
      });
    },
  });
  for (const { act } of actions.sort((one, other) => one.at - other.at)) act();
  const prefixes = [...writers.map((writer) => `p/${writer}/`), "p/shared/", "p/shared/", "p/"];
  return {
    ...{ format: 1, startedAt: "2030-01-01T00:00:00.000Z", endedAt: last, prefix: "p/", writers, readers },
    ...{ initial: store.initial, writes, reads, leases: [], intervals: [], full: false },
    watches: prefixes.map((prefix, index) => {
      const from = index % 2 === 0 ? 101 : 101 + Math.floor(random() * 5);
      const events = store.events.filter(({ key, revision }) => key.startsWith(prefix) && revision >= from);
      return { prefix, from, events, resumed: 0 };
    }),
    final: [...store.held.values()],
  };
}
