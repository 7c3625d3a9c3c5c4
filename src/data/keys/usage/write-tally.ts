/** Sums the events of a watch up by prefix, by key, and by the writer of a Kubernetes object. */
import { nameOf } from "../../../adapters/etcd/database/key-index.ts";
import { Event_EventType, type Event } from "../../../adapters/etcd/proto/kv.ts";
import { decodeObject } from "../../kubernetes/decode/decode-object.ts";
import { listAt, textAt } from "../../kubernetes/json.ts";
import { parseObjectKey, rootOf } from "../../kubernetes/object-key.ts";
import type { Activity, NamedWrites, ObjectWriter, Writes } from "./activity.ts";
import { Tally } from "./tally.ts";
import type { UsageChoice } from "./usage.ts";

const mostNames = 100_000;
/** An older entry is not from this write, which then changed no managed field. It allows for clocks that differ. */
const recentMs = 120_000;

const none: Writes = { puts: 0, deletes: 0, bytes: 0 };

export class WriteTally {
  /** All chosen keys begin with this. */
  readonly prefix: Uint8Array;
  readonly #groups: Tally;
  readonly #root: string;
  readonly #prefixes = new Map<string, NamedWrites>();
  readonly #keys = new Map<string, NamedWrites>();
  readonly #writers = new Map<string, ObjectWriter>();
  #total = none;

  /** @throws QuorateError E_USAGE */
  constructor(choice: UsageChoice) {
    this.#groups = new Tally(choice, false);
    this.prefix = this.#groups.prefix;
    this.#root = rootOf(choice.objects?.etcdPrefix);
  }

  /** @param now milliseconds since the epoch */
  add({ type, kv }: Event, now: number): void {
    const group = kv && this.#groups.groupOf(kv.key);
    if (kv === undefined || group === undefined) return;
    const isPut = type === Event_EventType.PUT;
    const writes = { puts: Number(isPut), deletes: Number(!isPut), bytes: kv.key.length + kv.value.length };
    this.#total = sumOf(this.#total, writes);
    addTo(this.#prefixes, group, writes);
    addTo(this.#keys, { name: kv.key }, writes);
    const resource = isPut ? parseObjectKey(this.#root, nameOf(kv.key))?.resource : undefined;
    if (resource === undefined) return;
    const managers = managersOf(kv.value, now);
    const id = JSON.stringify([managers, resource]);
    const puts = (this.#writers.get(id)?.puts ?? 0) + 1;
    if (puts > 1 || this.#writers.size < mostNames) this.#writers.set(id, { managers, resource, puts });
  }

  result(): Pick<Activity, "total" | "prefixes" | "keys" | "writers"> {
    const { top } = this.#groups;
    const busiest = (all: ReadonlyMap<string, NamedWrites>): NamedWrites[] =>
      [...all.values()].sort((one, other) => other.puts + other.deletes - one.puts - one.deletes).slice(0, top);
    return {
      total: this.#total,
      prefixes: busiest(this.#prefixes),
      keys: busiest(this.#keys),
      writers: [...this.#writers.values()].sort((one, other) => other.puts - one.puts).slice(0, top),
    };
  }
}

const sumOf = (one: Writes, other: Writes): Writes => ({
  puts: one.puts + other.puts,
  deletes: one.deletes + other.deletes,
  bytes: one.bytes + other.bytes,
});

function addTo(all: Map<string, NamedWrites>, named: Omit<NamedWrites, keyof Writes>, writes: Writes): void {
  const id = nameOf(named.name);
  const known = all.get(id);
  if (known !== undefined) all.set(id, { ...known, ...sumOf(known, writes) });
  // A copy does not keep the whole batch in memory.
  else if (all.size < mostNames) all.set(id, { ...named, name: Uint8Array.from(named.name), ...writes });
}

function managersOf(value: Uint8Array, now: number): string[] {
  const entries = listAt(decodeObject(value).object, "metadata", "managedFields")
    .map((entry) => ({ manager: textAt(entry, "manager"), at: Date.parse(textAt(entry, "time")) }))
    .filter(({ at }) => at > now - recentMs);
  const newest = entries.reduce((latest, { at }) => Math.max(latest, at), 0);
  return [...new Set(entries.filter(({ at }) => at === newest).map(({ manager }) => manager))].sort();
}
