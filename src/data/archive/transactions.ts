/**
 * The content of a segment, as protobuf: `repeated Transaction = 1 { int64 seen_at = 1; repeated mvccpb.Event = 2 }`
 * and `repeated Lease = 2 { int64 id = 1; int64 ttl = 2 }`.
 */
import { createHmac, type KeyObject } from "node:crypto";
import { BinaryReader, BinaryWriter } from "@bufbuild/protobuf/wire";
import { Event } from "../../adapters/etcd/proto/kv.ts";

/** All changes of one revision. */
export interface Transaction {
  readonly revision: bigint;
  /** When the writer received it, in milliseconds since the epoch. etcd itself records no time. */
  readonly seenAt: number;
  readonly events: readonly Event[];
}

export interface Content {
  readonly transactions: readonly Transaction[];
  /** TTLs in seconds by lease ID. */
  readonly leases: ReadonlyMap<bigint, bigint>;
}

const tag = { transaction: 10, lease: 18, seenAt: 8, event: 18, id: 8, ttl: 16 };

/** @param events of complete revisions, in order */
export function transactionsIn(events: readonly Event[], seenAt: number): Transaction[] {
  const all: (Transaction & { events: Event[] })[] = [];
  for (const event of events) {
    const [last, revision] = [all.at(-1), event.kv?.modRevision ?? 0n];
    if (last?.revision === revision) last.events.push(event);
    else all.push({ revision, seenAt, events: [event] });
  }
  return all;
}

export function encodeContent({ transactions, leases }: Content): Uint8Array {
  const writer = new BinaryWriter();
  for (const { seenAt, events } of transactions) {
    writer.uint32(tag.transaction).fork().uint32(tag.seenAt).int64(seenAt);
    for (const event of events) Event.encode(event, writer.uint32(tag.event).fork()).join();
    writer.join();
  }
  for (const [id, ttl] of leases)
    writer.uint32(tag.lease).fork().uint32(tag.id).int64(id).uint32(tag.ttl).int64(ttl).join();
  return writer.finish();
}

/** @param bytes of `encodeContent`, which writes every field, and in order */
export function decodeContent(bytes: Uint8Array): Content {
  const content = { transactions: [] as Transaction[], leases: new Map<bigint, bigint>() };
  for (const reader = new BinaryReader(bytes); reader.pos < reader.len;) {
    const isLease = reader.uint32() === tag.lease;
    const end = reader.uint32() + reader.pos;
    const field = (): BinaryReader => (reader.uint32(), reader);
    const first = BigInt(field().int64());
    if (isLease) content.leases.set(first, BigInt(field().int64()));
    const events: Event[] = [];
    while (reader.pos < end) events.push(Event.decode(reader, field().uint32()));
    content.transactions.push(...transactionsIn(events, Number(first)));
  }
  return content;
}

/** The same for every writer with this signing key. A plain hash in the header would confirm guessed values. */
export const fingerprintOf = (transaction: Transaction, signer: KeyObject): string =>
  createHmac("sha256", signer.export({ type: "pkcs8", format: "der" }))
    .update(encodeContent({ transactions: [{ ...transaction, seenAt: 0 }], leases: new Map() }))
    .digest("hex");
