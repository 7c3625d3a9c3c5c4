/**
 * Works out what etcd made of the requests in a WAL. A WAL has no results: a comparison may have failed, and a lease,
 * an alarm or a missing permission may have stopped a write. What cannot be decided is taken as applied, with a doubt.
 * Where there is a database to begin with, a recovery lets etcd itself replay them instead.
 */
import { nameOf } from "../../adapters/etcd/database/key-index.js";
import type { PutRequest, RequestOp } from "../../adapters/etcd/proto/rpc.js";
import type { KeyRequest } from "../../adapters/etcd/wal/key-requests.js";
import { isInRange, type Change, type HistorySource, type KeyRange, type Step } from "./history.js";
import { LoggedKeys, type LoggedKey, type LoggedPut } from "./logged-keys.js";
import type { HistoryReading } from "./stored-history.js";

export interface Replaying extends HistoryReading {
  readonly source: HistorySource;
  /** Whether authentication is enabled now. */
  readonly checksPermissions: boolean;
}

/** What one request does. */
interface Path {
  readonly writes: NonNullable<RequestOp["request"]>[];
  /** Keys that it writes if the guess is wrong. */
  readonly otherwise: string[];
  isSure: boolean;
  /** The revision that an API server has read. */
  read: bigint | undefined;
}

interface OpenStep {
  readonly position: bigint;
  readonly changes: Map<string, LoggedPut | Change>;
  readonly ranges: KeyRange[];
  isWrite: boolean;
}

/** Of other keys, only values that comparisons commonly name are kept. */
const smallValueBytes = 256;

export class WalReplay {
  /** Counts only in a WAL that begins with its cluster. */
  revision = 1n;
  /** Whether a comparison had to be guessed. */
  hasGuessed = false;
  readonly ttls = new Map<bigint, bigint>();
  readonly #isComplete: boolean;
  readonly #replaying: Replaying;
  readonly #keys: LoggedKeys;
  readonly #steps: OpenStep[] = [];
  /** Whether each lease exists. */
  readonly #leases = new Map<bigint, boolean>();
  /** Whether each alarm also stops deletions. */
  readonly #alarms = new Map<string, boolean>();
  /** The keys that have had each lease. */
  readonly #leased = new Map<bigint, Set<string>>();

  /** @param isComplete assume that there was no key before the first request, and count revisions */
  constructor(isComplete: boolean, replaying: Replaying) {
    this.#isComplete = isComplete;
    this.#replaying = replaying;
    this.#keys = new LoggedKeys(isComplete, replaying.subject.kubernetesRoot);
  }

  apply(index: bigint, request: KeyRequest): void {
    const position = this.#isComplete ? this.revision + 1n : index;
    const step: OpenStep = { position, changes: new Map(), ranges: [], isWrite: false };
    if (request.kind === "write") this.#write(step, request.operation, request.user);
    else if (request.kind === "revoke") this.#revoke(step, request.lease);
    else if (request.kind === "authentication-disabled") this.#doubtAll();
    else if (request.kind === "alarm") {
      if (request.isRaised) this.#alarms.set(request.alarm, request.stopsDeletions);
      else if (!this.#alarms.delete(request.alarm)) this.#doubtAll();
    } else if (this.#alarms.size === 0 && this.#leases.get(request.lease) !== true) {
      this.#leases.set(request.lease, true);
      this.ttls.set(request.lease, request.ttl);
    }
    if (step.isWrite) this.revision += 1n;
    if (step.changes.size + step.ranges.length > 0) this.#steps.push(step);
  }

  steps(): Step[] {
    const changeOf = ([key, change]: [string, LoggedPut | Change]): Change[] =>
      "key" in change ? [change] : change.value === undefined ? [] : [{ key, value: change.value }];
    return this.#steps.map(({ position, changes, ranges }) => ({
      position,
      changes: [...changes].flatMap(changeOf),
      ranges,
    }));
  }

  #write(step: OpenStep, operation: RequestOp, user: string): void {
    const path: Path = { writes: [], otherwise: [], isSure: true, read: undefined };
    this.#follow(operation, path);
    if (operation.request?.$case === "requestTxn") path.read = this.#keys.revisionReadFor(operation.request.value);
    this.hasGuessed ||= !path.isSure;
    for (const name of path.otherwise) this.#doubt(name, path.read !== undefined);
    const puts = path.writes.flatMap((write) => (write.$case === "requestPut" ? [write.value] : []));
    if ([...this.#alarms.values()].some((stopsDeletions) => stopsDeletions || puts.length > 0)) return;
    const checks = puts.map((put) => this.#accepts(put));
    if (checks.includes(false)) return;
    const isPermitted = !this.#replaying.checksPermissions || user === "root";
    // A read of a compacted revision fails the whole transaction.
    const readsPast = path.writes.some((one) => one.$case === "requestRange" && one.value.revision > 0n);
    const isSure = this.#isComplete || (path.isSure && isPermitted && !readsPast && !checks.includes(undefined));
    for (const write of path.writes) {
      if (write.$case === "requestPut") this.#put(step, write.value, isSure, path.read);
      if (write.$case !== "requestDeleteRange") continue;
      this.#deleteRange(step, { start: nameOf(write.value.key), end: nameOf(write.value.rangeEnd) }, isSure, path.read);
    }
  }

  /** etcd decides all comparisons, also the nested ones, before it writes. */
  #follow({ request }: RequestOp, path: Path): void {
    if (request === undefined) return;
    if (request.$case !== "requestTxn") return void path.writes.push(request);
    const { success, failure } = request.value;
    const { holds, isSure } = this.#keys.decide(request.value);
    path.isSure &&= isSure;
    if (!isSure) path.otherwise.push(...(holds ? failure : success).flatMap(keysPutBy));
    for (const operation of holds ? success : failure) this.#follow(operation, path);
  }

  /** @returns undefined when that is unknown */
  #accepts({ key, lease, ignoreValue, ignoreLease }: PutRequest): boolean | undefined {
    const unknown = this.#isComplete ? false : undefined;
    const known = this.#keys.byName.get(nameOf(key));
    const hasLease = lease === 0n || (this.#leases.get(lease) ?? unknown);
    if (hasLease === false || (!ignoreValue && !ignoreLease)) return hasLease;
    if (known?.isSure !== true) return unknown;
    return known.exists && (known.isApplied ? hasLease : undefined);
  }

  #put(step: OpenStep, request: PutRequest, isSure: boolean, read: bigint | undefined): void {
    const { subject, budget, source } = this.#replaying;
    const name = nameOf(request.key);
    const known = this.#keys.byName.get(name);
    const before = known?.exists === true ? known : undefined;
    const given = request.ignoreValue ? before?.value : request.value;
    const lease = request.ignoreLease ? (before?.lease ?? 0n) : request.lease;
    const modRevision = this.#isComplete ? step.position : 0n;
    const createRevision = before?.createRevision ?? modRevision;
    const numbers = { lease, createRevision, modRevision, version: (before?.version ?? 0n) + 1n };
    let value: Uint8Array | undefined = given && given.length <= smallValueBytes ? new Uint8Array(given) : undefined;
    let put: LoggedPut | undefined;
    if (given !== undefined && subject.has(name)) {
      const kv = budget.keep({ key: request.key, value: given, ...numbers });
      put = { value: { kv, source, doubt: isSure ? undefined : "unconfirmed" } };
      value = kv.value;
      step.changes.set(name, put);
    }
    if (lease !== 0n) this.#leased.set(lease, (this.#leased.get(lease) ?? new Set<string>()).add(name));
    // A creation that fails has found the key.
    const isThere = isSure || before?.isSure === true || read === 0n;
    this.#set(name, { exists: true, isSure: isThere, isApplied: isSure, value, put, ...numbers }, read);
    step.isWrite = true;
  }

  #deleteRange(step: OpenStep, range: KeyRange, isSure: boolean, read: bigint | undefined): void {
    if (range.end === "") return this.#delete(step, range.start, isSure, read);
    for (const name of this.#keys.byName.keys()) if (isInRange(name, range)) this.#delete(step, name, isSure, read);
    const { prefix } = this.#replaying.subject;
    if (!this.#isComplete && (isInRange(prefix, range) || range.start.startsWith(prefix))) step.ranges.push(range);
  }

  #delete(step: OpenStep, name: string, isSure: boolean, read: bigint | undefined): void {
    const known = this.#keys.byName.get(name);
    if (known === undefined ? this.#isComplete : known.isSure && !known.exists) return;
    const change: Change = { key: name, value: undefined, replaces: read || undefined, isUnconfirmed: !isSure };
    if (this.#replaying.subject.has(name)) step.changes.set(name, change);
    const numbers = { lease: 0n, createRevision: 0n, modRevision: 0n, version: 0n };
    this.#set(name, { exists: false, isSure, isApplied: isSure, value: undefined, put: undefined, ...numbers }, read);
    step.isWrite = true;
  }

  #set(
    name: string,
    key: Omit<LoggedKey, "isOfKubernetes" | "compared" | "rounds" | "after">,
    read: bigint | undefined,
  ): void {
    const { byName, horizon: after } = this.#keys;
    const known = byName.get(name);
    const isOfKubernetes = read !== undefined && known?.isOfKubernetes !== false;
    const compared = read || (known?.compared ?? 0n);
    byName.set(name, { ...key, isOfKubernetes, compared, rounds: known?.rounds ?? 0, after });
  }

  #revoke(step: OpenStep, lease: bigint): void {
    this.#leases.set(lease, false);
    for (const name of this.#leased.get(lease) ?? []) {
      const key = this.#keys.byName.get(name);
      if (key?.lease === lease) this.#delete(step, name, key.isApplied, undefined);
    }
    this.#leased.delete(lease);
  }

  /** A request may have written this key, so no later one can confirm the write before it. */
  #doubt(name: string, isOfKubernetes: boolean): void {
    const known = this.#keys.byName.get(name);
    if (known === undefined) return;
    const { put, exists, isSure } = known;
    this.#keys.byName.set(name, {
      ...known,
      isSure: isSure && exists,
      isApplied: false,
      isOfKubernetes: isOfKubernetes && known.isOfKubernetes,
      after: { ...known.after, isInLog: false },
    });
    if (put?.value !== undefined) put.value = { ...put.value, doubt: put.value.doubt ?? "old" };
  }

  /** Something that refuses writes has ended, and has begun before the WAL. */
  #doubtAll(): void {
    if (this.#isComplete) return;
    for (const [name, known] of this.#keys.byName) {
      const { put, exists } = known;
      if (exists) this.#keys.byName.set(name, { ...known, isSure: false, isApplied: false, isOfKubernetes: false });
      if (put?.value !== undefined) put.value = { ...put.value, doubt: "unconfirmed" };
    }
  }
}

function keysPutBy({ request }: RequestOp): string[] {
  if (request?.$case === "requestPut") return [nameOf(request.value.key)];
  return request?.$case === "requestTxn" ? [...request.value.success, ...request.value.failure].flatMap(keysPutBy) : [];
}
