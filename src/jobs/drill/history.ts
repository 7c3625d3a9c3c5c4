/**
 * The requests of clients to a cluster, and the answers: plain JSON, so that it can be saved and checked again later.
 * Times are milliseconds since the history began. Revisions are etcd's, as numbers: exact up to 2^53.
 */
export interface History {
  readonly format: 1;
  /** ISO 8601, UTC: the instant that all times count from. */
  readonly startedAt: string;
  /** When the clients were stopped. Operations that had started may have ended later. */
  readonly endedAt: number;
  readonly prefix: string;
  /** Names of the clients, as in their operations. */
  readonly writers: readonly string[];
  readonly readers: readonly string[];
  /** The keys before the first operation. */
  readonly initial: readonly Stored[];
  /** The last one is not by one of the writers. No write follows it, so all watches can be compared up to it. */
  readonly writes: readonly Write[];
  readonly reads: readonly Read[];
  /** The reads of the witness that got no value. They are no failures, since it asks only the member with the fault. */
  readonly refusals?: readonly Refusal[] | undefined;
  readonly watches: readonly WatchRecord[];
  readonly leases: readonly LeaseRecord[];
  /** All keys under the prefix, read when no write could follow any more; undefined when they could not be read. */
  readonly final: readonly Stored[] | undefined;
  readonly intervals: readonly Interval[];
  /** The limit of operations was reached, and the clients stopped early. */
  readonly full: boolean;
}

/** The client that sends its reads to one member. Several of them are open at a time. */
export const witnessName = "witness";

export interface Refusal {
  readonly invoked: number;
  readonly returned: number;
  readonly why: string;
}

/** A key in etcd. */
export interface Stored {
  readonly key: string;
  readonly value: string;
  readonly revision: number;
  /** How often the key was written since it was created. */
  readonly version: number;
}

/** One attempt that did not succeed. */
export interface Retry {
  readonly via: string;
  /** When the attempt ended. */
  readonly at: number;
  readonly why: string;
}

interface Operation {
  readonly client: string;
  readonly invoked: number;
  readonly returned: number;
  /** URL of the endpoint that answered; undefined when it failed. */
  readonly via?: string | undefined;
  /** Revision of the store in the answer's header. */
  readonly seen?: number | undefined;
  /** Why the client gave up. A write that failed may nevertheless have been applied, also later. */
  readonly failure?: string | undefined;
  /** The first few failed attempts. */
  readonly retries?: readonly Retry[] | undefined;
}

/** One value, written to one or more keys in one transaction. It is applied at most once, even if it is sent again. */
export interface Write extends Operation {
  readonly keys: readonly string[];
  /** Unique in the history. */
  readonly value: string;
  /** Undefined when it failed. */
  readonly revision?: number | undefined;
}

/** A linearizable read of one key. */
export interface Read extends Operation {
  readonly key: string;
  /** Undefined when it failed, and when there was no such key. */
  readonly value?: string | undefined;
  /** Revision at which the key was last written; 0 when there was no such key; undefined when the read failed. */
  readonly revision?: number | undefined;
}

/** The events that one watcher got for all keys with its prefix, in this order. */
export interface WatchRecord {
  readonly prefix: string;
  /** First revision of which it requested events. */
  readonly from: number;
  readonly events: readonly WatchEvent[];
  /** How often it resumed at another endpoint. */
  readonly resumed: number;
  /** Why it gave up. */
  readonly failure?: string | undefined;
}

export interface WatchEvent {
  readonly key: string;
  /** Undefined: the key was deleted. */
  readonly value?: string | undefined;
  readonly revision: number;
}

/** A lease that a client tried to keep alive until the end. */
export interface LeaseRecord {
  readonly keepAlives: number;
  /** Why the lease expired, or why the client could not keep it alive. */
  readonly failure?: string | undefined;
}

/** A named interval, such as "control" and "change". Several intervals can have the same name. */
export interface Interval {
  readonly name: string;
  readonly from: number;
  readonly to: number;
}
