/**
 * Applies transactions to the keys of a snapshot. No etcd runs meanwhile, so no lease can expire and use up a revision,
 * and neither the quota nor the limits of a request apply.
 */
import { QuorateError } from "../../base/errors/errors.ts";
import type { BoltFile } from "../../adapters/etcd/database/bolt-file.ts";
import type { Pair } from "../../adapters/etcd/database/bolt-writer.ts";
import { placeOf, scannedPlace, type Place } from "../../adapters/etcd/database/key-index.ts";
import { scanChanges, type ScannedChange } from "../../adapters/etcd/database/scan-changes.ts";
import { leaseEntry, leasesIn } from "../../adapters/etcd/database/leases.ts";
import { changesIn, revisionKey, storeState } from "../../adapters/etcd/database/mvcc.ts";
import { elementBytes } from "../../adapters/etcd/database/pages.ts";
import { compactedMeta, sortedByKey, writeSnapshot } from "../../adapters/etcd/database/snapshot-writer.ts";
import { Event_EventType, KeyValue } from "../../adapters/etcd/proto/kv.ts";
import { endedLeaseTtl } from "../keys/key-set.ts";
import { keyText } from "../keys/key-text.ts";
import { PlaceIndex } from "../keys/place-index.ts";
import type { Spool } from "../keys/spool.ts";
import type { Transaction } from "./transactions.ts";

interface Change {
  readonly place: Place;
  readonly deleted: boolean;
}

export class Replay {
  readonly index: PlaceIndex = new PlaceIndex();
  /** TTLs in seconds, of the snapshot and of the segments. */
  readonly leases: Map<bigint, bigint>;
  revision: bigint;
  readonly #file: BoltFile;
  readonly #spool: Spool;
  /** The changes of the newest revision, in their order. */
  #newest: Change[] = [];
  /** The earlier values that those have replaced. */
  #replaced: Place[] = [];

  /** @param revision where to start; the snapshot must contain it */
  constructor(file: BoltFile, spool: Spool, revision: bigint) {
    this.#file = file;
    this.#spool = spool;
    this.leases = leasesIn(file);
    this.revision = revision;
    const keep = (change: ScannedChange): void =>
      this.index.setAt(
        change.bytes,
        change.keyAt,
        change.keyEnd,
        change.deleted ? undefined : scannedPlace(file, change),
      );
    scanChanges(file, keep, revision - 1n);
    // The scan leaves out the change of a revision bump, which a snapshot of that revision needs.
    const newest: (Change & { readonly key: Uint8Array })[] = [];
    for (const change of changesIn(file, true)) {
      if (change.revision < revision) break;
      if (change.revision === revision)
        newest.push({ key: change.kv.key, place: placeOf(file, change), deleted: change.deleted });
    }
    for (const { key, place, deleted } of newest.reverse()) this.#record(key, place, deleted);
  }

  /** @throws QuorateError E_ARCHIVE_BROKEN unless the transaction continues the revision and the version of each key */
  apply({ revision, events }: Transaction): void {
    if (revision !== this.revision + 1n)
      throw new QuorateError("E_ARCHIVE_BROKEN", `revision ${revision} follows revision ${this.revision}`);
    this.revision = revision;
    this.#newest = [];
    this.#replaced = [];
    for (const [order, { type, kv = KeyValue.create() }] of events.entries()) {
      const deleted = type === Event_EventType.DELETE;
      const version = this.index.get(kv.key)?.version ?? 0n;
      if (deleted ? version === 0n : kv.version !== version + 1n)
        throw new QuorateError(
          "E_ARCHIVE_BROKEN",
          `revision ${revision} does not continue the history of ${keyText(kv.key)}`,
        );
      this.#record(kv.key, this.#spool.add(deleted ? KeyValue.create({ key: kv.key }) : kv, revision, order), deleted);
    }
  }

  /** For a change of the newest revision. */
  #record(key: Uint8Array, place: Place, deleted: boolean): void {
    const replaced = this.index.get(key);
    if (replaced !== undefined && replaced.revision < this.revision) this.#replaced.push(replaced);
    this.#newest.push({ place, deleted });
    // A restore with a revision bump leaves a change without a key.
    if (key.length > 0) this.index.set(key, deleted ? undefined : place);
  }

  /**
   * Write a snapshot without older history, which could exceed the quota. It is compacted to the revision before the
   * newest, since older versions of etcd refuse HashKV at the compact revision.
   */
  async write(path: string): Promise<void> {
    const { compactRevision } = storeState(this.#file);
    const compacted = compactRevision === this.revision ? compactRevision : this.revision - 1n;
    const leases = leasesIn(this.#file);
    for (const { lease } of this.index.places())
      if (lease !== 0n) leases.set(lease, this.leases.get(lease) ?? endedLeaseTtl);
    await writeSnapshot(path, this.#file, {
      key: this.#entries(),
      lease: sortedByKey(Array.from(leases, ([id, ttl]) => leaseEntry(id, ttl))),
      meta: compactedMeta(this.#file, compacted),
    });
  }

  /** The size of the keys and values that `write` writes. The file has unused ends of pages besides. */
  keyBytes(): number {
    const bytesPerEntry = elementBytes + revisionKey(this.revision, 0).length;
    let bytes = 0;
    for (const { place } of this.#changes()) bytes += bytesPerEntry + place.length;
    return bytes;
  }

  /** The keys as they were before the newest revision, and then its changes. The oldest comes first. */
  *#changes(): Generator<Change, void> {
    const replaced = this.#replaced.toSorted(byRevision).reverse();
    for (const place of this.index.placesByRevision()) {
      if (place.revision === this.revision) break;
      for (let next = replaced.at(-1); next !== undefined && byRevision(next, place) < 0; next = replaced.at(-1)) {
        replaced.pop();
        yield { place: next, deleted: false };
      }
      yield { place, deleted: false };
    }
    for (const place of replaced.reverse()) yield { place, deleted: false };
    yield* this.#newest;
  }

  *#entries(): Generator<Pair, void> {
    for (const { place, deleted } of this.#changes())
      yield {
        key: revisionKey(place.revision, place.order, deleted),
        value: place.file.read(place.position, place.length),
      };
  }
}

const byRevision = (one: Place, other: Place): number =>
  Number(one.revision - other.revision) || one.order - other.order;
