/** Keys, leases and watches at one member, as an interface. 64-bit numbers are bigint. */
import { EtcdError } from "../cluster.ts";
import type { Event, KeyValue } from "../proto/kv.ts";
import type * as rpc from "../proto/rpc.ts";
import type { CallOptions } from "../transport/call-options.ts";
import type { Bytes } from "./bytes.ts";

export type { CallOptions, Event, KeyValue };

export interface KeyClient {
  readonly kv: Kv;
  readonly lease: Lease;
  /** Ends with `options.signal`, with the loop, or with an error; see watch.ts. */
  watch(key: Bytes, options?: WatchOptions): AsyncGenerator<WatchBatch, void, undefined>;
}

export type RangeOptions = Partial<Omit<rpc.RangeRequest, "key" | "rangeEnd">> & { readonly rangeEnd?: Bytes };
export type PutOptions = Partial<Omit<rpc.PutRequest, "key" | "value">>;
export type DeleteRangeOptions = { readonly rangeEnd?: Bytes; readonly prevKv?: boolean };

/** Every call rejects with EtcdError. Calls are not retried. */
export interface Kv {
  /** Linearizable unless `serializable` is set. */
  range(key: Bytes, options?: RangeOptions, call?: CallOptions): Promise<rpc.RangeResponse>;
  put(key: Bytes, value: Bytes, options?: PutOptions, call?: CallOptions): Promise<rpc.PutResponse>;
  deleteRange(key: Bytes, options?: DeleteRangeOptions, call?: CallOptions): Promise<rpc.DeleteRangeResponse>;
  /** Create the parts with `compare` and `op`. */
  txn(txn: Txn, call?: CallOptions): Promise<rpc.TxnResponse>;
  /** Compacts history before this revision; with `physical`, resolves when the member has removed it from its disk. */
  compact(
    revision: bigint,
    options?: { readonly physical?: boolean },
    call?: CallOptions,
  ): Promise<rpc.CompactionResponse>;
}

export interface KeyReading {
  /** Milliseconds, for all pages together. */
  readonly deadline: number;
  /** After so many milliseconds, no further page is asked for. */
  readonly forMs: number;
  /** With more keys than these, only the first page is read: etcd counts all remaining keys for each page. */
  readonly mostKeys?: number | undefined;
  /** The part of the database that is in use. With it, small keys at the start do not lead to a huge page. */
  readonly storedBytes?: bigint | undefined;
  /** The most that a page may have if all its values are as large as `storedBytes` suggests; 4 MiB by default. */
  readonly mostPageBytes?: number | undefined;
  readonly onKey?: ((read: KeyValue) => void) | undefined;
}

export interface Txn {
  /** The transaction succeeds when all comparisons are true, or when there are none. */
  readonly compare?: readonly rpc.Compare[];
  readonly success?: readonly rpc.RequestOp[];
  readonly failure?: readonly rpc.RequestOp[];
}

/** TTLs are in seconds, as in etcd. Every call rejects with EtcdError. */
export interface Lease {
  /** etcd may grant a longer TTL than requested. @param id 0 or undefined: etcd chooses the ID. */
  grant(ttl: bigint, id?: bigint, call?: CallOptions): Promise<rpc.LeaseGrantResponse>;
  /** Deletes the lease and its keys. */
  revoke(id: bigint, call?: CallOptions): Promise<rpc.LeaseRevokeResponse>;
  /** The TTL is -1 when the lease does not exist. */
  timeToLive(
    id: bigint,
    options?: { readonly keys?: boolean },
    call?: CallOptions,
  ): Promise<rpc.LeaseTimeToLiveResponse>;
  leases(call?: CallOptions): Promise<rpc.LeaseLeasesResponse>;
  /** @throws EtcdError with status NOT_FOUND when the lease does not exist. */
  keepAliveOnce(id: bigint, call?: CallOptions): Promise<rpc.LeaseKeepAliveResponse>;
}

export interface WatchOptions {
  readonly rangeEnd?: Bytes;
  /** First revision to return; 0n or undefined: only new changes. */
  readonly startRevision?: bigint;
  readonly prevKv?: boolean;
  /** The member splits large responses, which is slow for many small events. A batch still has complete revisions. */
  readonly fragment?: boolean;
  readonly filters?: readonly rpc.WatchCreateRequest_FilterType[];
  /** Also return batches without events, which report the current revision (every ten minutes by etcd's default). */
  readonly progressNotify?: boolean;
  /** The member ends the watch while it has no leader, and the watch resumes when there is one. True by default. */
  readonly requireLeader?: boolean;
  /** Ends the watch; the loop over it ends without an error. */
  readonly signal?: AbortSignal;
  /** Called when the connection was lost, before it is opened again. */
  readonly onInterruption?: (reason: EtcdError) => void;
}

/** All changes of one or more complete revisions, or none when the batch only reports the progress. */
export interface WatchBatch {
  /** All changes up to and including this revision have been returned. */
  readonly revision: bigint;
  readonly events: readonly Event[];
}

/** The gRPC status OUT_OF_RANGE. */
const outOfRange = 11;

/** The revision to resume from was compacted. Read the keys again, then watch from the revision after that read. */
export class CompactedError extends EtcdError {
  readonly compactRevision: bigint;

  constructor(compactRevision: bigint) {
    super("status", "etcdserver: mvcc: required revision has been compacted", outOfRange);
    this.name = "CompactedError";
    this.compactRevision = compactRevision;
  }
}
