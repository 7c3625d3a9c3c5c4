/**
 * Applies transactions to the keys of a snapshot. No etcd runs meanwhile, so no lease can expire and use up a revision,
 * and neither the quota nor the limits of a request apply.
 */
import { QuorateError } from "../../base/errors/errors.js";
import type { BoltFile } from "../../adapters/etcd/database/bolt-file.js";
import type { Pair } from "../../adapters/etcd/database/bolt-writer.js";
import {
  nameOf,
  placeOf,
  record,
  scannedPlace,
  type KeyIndex,
  type Place,
} from "../../adapters/etcd/database/key-index.js";
import { bytesIn } from "../../adapters/etcd/database/byte-view.js";
import { scanChanges, type ScannedChange } from "../../adapters/etcd/database/scan-changes.js";
import { leaseEntry, leasesIn } from "../../adapters/etcd/database/leases.js";
import { changesIn, revisionKey, storeState } from "../../adapters/etcd/database/mvcc.js";
import { elementBytes } from "../../adapters/etcd/database/pages.js";
import { compactedMeta, sortedByKey, writeSnapshot } from "../../adapters/etcd/database/snapshot-writer.js";
import { Event_EventType, KeyValue } from "../../adapters/etcd/proto/kv.js";
import { endedLeaseTtl } from "../keys/key-set.js";
import { keyText } from "../keys/key-text.js";
import type { Spool } from "../keys/spool.js";
import type { Transaction } from "./transactions.js";

export class Replay {
  readonly index: KeyIndex = new Map();
  /** TTLs in seconds, of the snapshot and of the segments. */
  readonly leases: Map<bigint, bigint>;
  revision: bigint;
  readonly #file: BoltFile;
  readonly #spool: Spool;
  /** The changes of the newest revision and what they replaced, and whether each is a deletion. */
  readonly #newest = new Map<Place, boolean>();

  /** @param revision where to start; the snapshot must contain it */
  constructor(file: BoltFile, spool: Spool, revision: bigint) {
    this.#file = file;
    this.#spool = spool;
    this.leases = leasesIn(file);
    this.revision = revision;
    const keep = (change: ScannedChange): void => {
      const name = nameOf(bytesIn(change.bytes, change.keyAt, change.keyEnd));
      record(this.index, name, change.deleted ? undefined : scannedPlace(file, change));
    };
    scanChanges(file, keep, revision - 1n);
    // The scan leaves out the change of a revision bump, which a snapshot of that revision needs.
    const newest: [string, Place, boolean][] = [];
    for (const change of changesIn(file, true)) {
      if (change.revision < revision) break;
      if (change.revision === revision) newest.push([nameOf(change.kv.key), placeOf(file, change), change.deleted]);
    }
    for (const change of newest.reverse()) this.#record(...change);
  }

  /** @throws QuorateError E_ARCHIVE_BROKEN unless the transaction continues the revision and the version of each key */
  apply({ revision, events }: Transaction): void {
    if (revision !== this.revision + 1n)
      throw new QuorateError("E_ARCHIVE_BROKEN", `revision ${revision} follows revision ${this.revision}`);
    this.revision = revision;
    this.#newest.clear();
    for (const [order, { type, kv = KeyValue.create() }] of events.entries()) {
      const [name, deleted] = [nameOf(kv.key), type === Event_EventType.DELETE];
      const version = this.index.get(name)?.version ?? 0n;
      if (deleted ? version === 0n : kv.version !== version + 1n)
        throw new QuorateError(
          "E_ARCHIVE_BROKEN",
          `revision ${revision} does not continue the history of ${keyText(kv.key)}`,
        );
      this.#record(name, this.#spool.add(deleted ? KeyValue.create({ key: kv.key }) : kv, revision, order), deleted);
    }
  }

  #record(name: string, place: Place, deleted: boolean): void {
    if (place.revision === this.revision) {
      const replaced = this.index.get(name);
      if (replaced !== undefined) this.#newest.set(replaced, false);
      this.#newest.set(place, deleted);
    }
    record(this.index, name, deleted ? undefined : place);
  }

  /**
   * Write a snapshot without older history, which could exceed the quota. It is compacted to the revision before the
   * newest, since older versions of etcd refuse HashKV at the compact revision.
   */
  async write(path: string): Promise<void> {
    const { compactRevision } = storeState(this.#file);
    const compacted = compactRevision === this.revision ? compactRevision : this.revision - 1n;
    const leases = leasesIn(this.#file);
    for (const { lease } of this.index.values())
      if (lease !== 0n) leases.set(lease, this.leases.get(lease) ?? endedLeaseTtl);
    await writeSnapshot(path, this.#file, {
      key: this.#changes(),
      lease: sortedByKey(Array.from(leases, ([id, ttl]) => leaseEntry(id, ttl))),
      meta: compactedMeta(this.#file, compacted),
    });
  }

  /** The size of the keys and values that `write` writes. The file has unused ends of pages besides. */
  keyBytes(): number {
    const bytesPerEntry = elementBytes + revisionKey(this.revision, 0).length;
    return this.#places().reduce((sum, { length }) => sum + bytesPerEntry + length, 0);
  }

  #places(): Place[] {
    return [...this.index.values()].filter((place) => !this.#newest.has(place)).concat([...this.#newest.keys()]);
  }

  *#changes(): Generator<Pair> {
    const places = this.#places();
    for (const place of places.sort((one, other) => Number(one.revision - other.revision) || one.order - other.order)) {
      const key = revisionKey(place.revision, place.order, this.#newest.get(place));
      yield { key, value: place.file.read(place.position, place.length) };
    }
  }
}
