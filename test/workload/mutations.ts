/** Mutations that make a legal history illegal. They return undefined when the history has no suitable operation. */
import type { History, Read, WatchRecord, Write } from "../../src/jobs/drill/history.ts";
import type { FindingKind } from "../../src/jobs/drill/verdict.ts";

type Pick = <T>(list: readonly T[]) => T | undefined;

export interface Mutation {
  readonly name: string;
  /** The oracle has to report at least one of them. */
  readonly kinds: readonly FindingKind[];
  apply(history: History, pick: Pick): History | undefined;
}

const replaced = <T>(list: readonly T[], old: T, ...fresh: readonly T[]): T[] =>
  list.flatMap((entry) => (entry === old ? fresh : [entry]));

/** Changes the events of one watcher, at one of them. */
const atEvent =
  (change: (events: WatchRecord["events"], index: number) => WatchRecord["events"] | undefined): Mutation["apply"] =>
  (history, pick) => {
    const watch = pick(history.watches.filter(({ events }) => events.length > 1));
    const index = watch && pick([...watch.events.keys()]);
    if (watch === undefined || index === undefined) return undefined;
    const events = change(watch.events, index);
    return events && { ...history, watches: replaced(history.watches, watch, { ...watch, events }) };
  };

/** The events of all watchers, each of which saw a part of them. */
const allEvents = ({ watches }: History): WatchRecord["events"] => watches.flatMap(({ events }) => events);

/** Values of a key, from the oldest on. */
const valuesOf = (history: History, key: string) =>
  [...history.initial, ...allEvents(history)]
    .filter((entry) => entry.key === key)
    .toSorted((one, other) => one.revision - other.revision)
    .filter(({ revision }, index, all) => revision !== all[index - 1]?.revision);

/** Changes one read that was answered. */
const atRead =
  (change: (read: Read, history: History, pick: Pick) => Partial<Read> | undefined): Mutation["apply"] =>
  (history, pick) => {
    const read = pick(history.reads.filter(({ seen }) => seen !== undefined));
    const part = read && change(read, history, pick);
    return read && part && { ...history, reads: replaced(history.reads, read, { ...read, ...part }) };
  };

const acknowledged = (history: History): Write[] => history.writes.filter(({ revision }) => revision !== undefined);

/** Replaces one revision with another in the whole history. */
function merged(history: History, from: number, to: number): History {
  const moved = (revision: number): number => (revision === from ? to : revision);
  const maybe = (revision: number | undefined): number | undefined => revision && moved(revision);
  return {
    ...history,
    writes: history.writes.map((write) => ({ ...write, revision: maybe(write.revision) })),
    reads: history.reads.map((read) => ({ ...read, revision: maybe(read.revision) })),
    watches: history.watches.map((watch) => ({
      ...watch,
      events: watch.events.map((event) => ({ ...event, revision: moved(event.revision) })),
    })),
    final: history.final?.map((entry) => ({ ...entry, revision: moved(entry.revision) })),
  };
}

const atFinal =
  (change: (version: number) => number): Mutation["apply"] =>
  (history, pick) => {
    const open = (key: string): boolean =>
      history.writes.some(
        ({ keys, value, revision }) =>
          keys.includes(key) && revision === undefined && !valuesOf(history, key).some((one) => one.value === value),
      );
    const entry = pick((history.final ?? []).filter(({ key }) => !open(key)));
    if (entry === undefined) return undefined;
    return { ...history, final: replaced(history.final ?? [], entry, { ...entry, version: change(entry.version) }) };
  };

export const mutations: readonly Mutation[] = [
  {
    name: "a watcher misses an event",
    kinds: ["watch-lost"],
    apply: atEvent((events, index) => events.toSpliced(index, 1)),
  },
  {
    name: "a watcher misses everything up to an event",
    kinds: ["watch-lost"],
    apply: atEvent((events, index) => events.slice(index + 1)),
  },
  {
    name: "a watcher gets an event twice",
    kinds: ["watch-twice"],
    apply: atEvent((events, index) => events.toSpliced(index, 0, ...events.slice(index, index + 1))),
  },
  {
    name: "a watcher gets two revisions in the wrong order",
    kinds: ["watch-disorder"],
    apply: atEvent((events, index) => {
      const pair = events.slice(index, index + 2);
      if (pair.length < 2 || pair[0]?.revision === pair[1]?.revision) return undefined;
      return events.toSpliced(index, 2, ...pair.toReversed());
    }),
  },
  {
    name: "a watcher gets the deletion of a key that no client deleted",
    kinds: ["foreign-value"],
    apply: atEvent((events, index) =>
      events.flatMap((event, at) => (at === index ? [{ key: event.key, revision: event.revision }] : [event])),
    ),
  },
  {
    name: "a watcher gets a value again at a later revision",
    kinds: ["written-twice"],
    apply: atEvent((events, index) => {
      const event = events[index];
      return event && [...events, { ...event, revision: (events.at(-1)?.revision ?? 0) + 7 }];
    }),
  },
  {
    name: "a read returns an older value than the store had at its revision",
    kinds: ["stale-read"],
    apply: atRead(({ key, revision }, history, pick) => {
      const before = pick(valuesOf(history, key).filter((entry) => entry.revision < (revision ?? 0)));
      return before && { value: before.value, revision: before.revision };
    }),
  },
  {
    name: "a read returns a newer value than the store had at its revision",
    kinds: ["disorder"],
    apply: atRead(({ key, seen = 0 }, history, pick) => {
      const later = pick(valuesOf(history, key).filter(({ revision }) => revision > seen));
      return later && { value: later.value, revision: later.revision };
    }),
  },
  {
    name: "a read finds no key",
    kinds: ["stale-read"],
    apply: atRead(() => ({ value: undefined, revision: 0 })),
  },
  {
    name: "a read returns a value that no client wrote",
    kinds: ["foreign-value"],
    apply: atRead(() => ({ value: "0000000001.w9" })),
  },
  {
    name: "the store's revision is lower than in an earlier answer",
    kinds: ["revision-decreased"],
    apply: atRead(({ invoked, seen = 0 }, history, pick) => {
      const reported = [...history.writes, ...history.reads]
        .filter((one) => one.returned < invoked)
        .map((one) => one.seen ?? 0);
      const most = Math.max(0, ...reported);
      return most <= 100 ? undefined : pick([{ seen: Math.min(seen, most - 1) }]);
    }),
  },
  {
    name: "two writes have the same revision",
    kinds: ["shared-revision"],
    apply: (history, pick) => {
      const [one, other] = [pick(acknowledged(history)), pick(acknowledged(history))];
      if (one?.revision === undefined || other?.revision === undefined || one === other) return undefined;
      return merged(history, one.revision, other.revision);
    },
  },
  {
    name: "a write is acknowledged at the revision of another",
    kinds: ["written-twice", "shared-revision"],
    apply: (history, pick) => {
      const [one, other] = [pick(acknowledged(history)), pick(acknowledged(history))];
      if (one === undefined || other === undefined || one === other) return undefined;
      return { ...history, writes: replaced(history.writes, one, { ...one, revision: other.revision }) };
    },
  },
  {
    name: "a write began after an answer already had its revision",
    kinds: ["disorder"],
    apply: (history, pick) => {
      const write = pick(acknowledged(history));
      const after = history.reads.find(({ seen = 0 }) => write?.revision !== undefined && seen >= write.revision);
      if (write === undefined || after === undefined) return undefined;
      const late = { ...write, invoked: after.returned + 0.5, returned: after.returned + 1 };
      return { ...history, writes: replaced(history.writes, write, late) };
    },
  },
  {
    name: "a write of unknown outcome began after a client had read its value",
    kinds: ["disorder"],
    apply: (history, pick) => {
      const open = history.writes.filter(({ revision }) => revision === undefined);
      const read = pick(history.reads.filter(({ value }) => open.some((write) => write.value === value)));
      const write = open.find(({ value }) => value === read?.value);
      if (write === undefined || read === undefined) return undefined;
      const late = { ...write, invoked: read.returned + 0.5, returned: read.returned + 1 };
      return { ...history, writes: replaced(history.writes, write, late) };
    },
  },
  {
    name: "no watcher gets an acknowledged write",
    kinds: ["watch-lost"],
    apply: (history, pick) => {
      const write = pick(acknowledged(history));
      const without = (watch: WatchRecord): WatchRecord => ({
        ...watch,
        events: watch.events.filter(({ value }) => value !== write?.value),
      });
      return write && { ...history, watches: history.watches.map(without) };
    },
  },
  {
    name: "a write of unknown outcome counts in its key's version, but no watcher gets it",
    kinds: ["watch-lost"],
    apply: (history, pick) => {
      const open = history.writes.filter(
        ({ revision, value }) => revision === undefined && !history.reads.some((read) => read.value === value),
      );
      const write = pick(open.filter(({ value }) => allEvents(history).some((event) => event.value === value)));
      const without = (watch: WatchRecord): WatchRecord => ({
        ...watch,
        events: watch.events.filter(({ value }) => value !== write?.value),
      });
      return write && { ...history, watches: history.watches.map(without) };
    },
  },
  {
    name: "the version of a key is too small at the end",
    kinds: ["lost-write"],
    apply: atFinal((version) => version - 1),
  },
  {
    name: "the version of a key is too large at the end",
    kinds: ["written-twice"],
    apply: atFinal((version) => version + 1),
  },
  {
    name: "a key is missing at the end",
    kinds: ["lost-write"],
    apply: (history, pick) => {
      const entry = pick(history.final ?? []);
      return entry && { ...history, final: replaced(history.final ?? [], entry) };
    },
  },
  {
    name: "a key holds an older value at the end",
    kinds: ["lost-write"],
    apply: (history, pick) => {
      const entry = pick(history.final ?? []);
      const older = entry && pick(valuesOf(history, entry.key).filter(({ revision }) => revision < entry.revision));
      if (entry === undefined || older?.value === undefined) return undefined;
      const stale = { ...entry, value: older.value, revision: older.revision };
      return { ...history, final: replaced(history.final ?? [], entry, stale) };
    },
  },
];
