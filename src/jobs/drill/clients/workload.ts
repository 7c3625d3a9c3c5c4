/** Runs ordinary clients on a cluster, and records everything that they do. */
import { setMaxListeners } from "node:events";
import { QuorateError } from "../../../base/errors/errors.ts";
import { prefixEnd } from "../../../adapters/etcd/keys/bytes.ts";
import { compare, op } from "../../../adapters/etcd/keys/txn.ts";
import type { WorkloadClient } from "./client.ts";
import type { History, Stored } from "../history.ts";
import { judge } from "../oracle/judge.ts";
import { controlName, type Limits, type Verdict } from "../verdict.ts";
import { pause, request, revisionNumber, type ClientSet } from "./client-set.ts";
import { Endpoints } from "./endpoints.ts";
import { ownKeys, ownPrefix, padded, sharedKey, sharedPrefix, unpadded } from "./keys.ts";
import { holdLease } from "./leaseholder.ts";
import { read } from "./reader.ts";
import { Recorder } from "./recorder.ts";
import { watch, type Watcher } from "./watcher.ts";
import { witness, type WitnessOptions } from "./witness.ts";
import { write, writeLast } from "./writer.ts";

export interface WorkloadOptions {
  /** Client URLs of all members. Called whenever they are needed, so the result may change. */
  readonly endpoints: () => readonly string[];
  readonly open: (url: string) => WorkloadClient;
  /** Default: 4. Maximum: 30. */
  readonly writers?: number;
  /** Default: 2. */
  readonly readers?: number;
  /** Milliseconds between the starts of two operations of one client. Default: 100. */
  readonly pace?: number;
  /** Default: 128. */
  readonly valueBytes?: number;
  /** Timeouts in milliseconds: of one attempt, by default 300; and of one request, by default 10 000. */
  readonly attempt?: number;
  readonly overall?: number;
  /**
   * "turns", the default: each request goes to the next endpoint, as with etcd's own clients since 3.4. "home": each
   * client uses one endpoint while that answers, so that two members are never unused by all clients at the same time.
   */
  readonly spread?: "turns" | "home";
  /**
   * Milliseconds between refreshes of the endpoints from the member list. Default: 1000. "never": use only `endpoints`.
   */
  readonly sync?: number | "never";
  /** Prefix of all keys, which are deleted at the end. Default: a unique one. */
  readonly prefix?: string;
  /** Number of operations, of about 300 bytes each, after which the clients stop. Default: 400 000. */
  readonly operations?: number;
  /** The TTL of the lease that is kept alive. Default: 10. */
  readonly leaseSeconds?: number;
  /** A further reader, of one member alone. */
  readonly witness?: WitnessOptions | undefined;
}

export interface Workload {
  /** Writes that were acknowledged so far. */
  readonly acknowledged: number;
  /** Milliseconds since the history began. */
  readonly now: () => number;
  /** Records the time that `act` takes as a named interval, such as "change". */
  during<T>(name: string, act: () => Promise<T>): Promise<T>;
  /** Waits for this many milliseconds, and records them as the interval "control". */
  control(milliseconds: number): Promise<void>;
  /** Ends all clients, reads all keys a last time, and deletes them. Can be called once. */
  finish(): Promise<History>;
  /** Like `finish`, and checks the history. */
  stop(limits?: Partial<Limits>): Promise<Verdict>;
}

/** Milliseconds within which watchers have to see the last write. */
const watchTimeoutMs = 15_000;

/** Resolves when the clients have started. @throws QuorateError E_DRILL when the keys cannot be prepared. */
export async function startWorkload(options: WorkloadOptions): Promise<Workload> {
  const ending = new AbortController();
  const watching = new AbortController();
  setMaxListeners(0, ending.signal, watching.signal);
  const set = clientSet(options, ending.signal);
  const writers = Array.from({ length: options.writers ?? 4 }, (_, index) => `w${index + 1}`);
  const readers = Array.from({ length: options.readers ?? 2 }, (_, index) => `r${index + 1}`);
  const { prefix, recorder } = set;
  const keys: [string, ...string[]] = [sharedKey(prefix), ...writers.flatMap((writer) => ownKeys(prefix, writer))];
  const initial = await prepare(set, keys).catch(async (error: unknown) => {
    await set.endpoints.close();
    throw error;
  });
  const from = Math.max(...initial.map(({ revision }) => revision)) + 1;
  const prefixes = [...writers.map((writer) => ownPrefix(prefix, writer)), sharedPrefix(prefix)];
  const watchers = prefixes.map((one) => watch(set, one, from, watching.signal));
  const at = (home: number): ClientSet =>
    options.spread === "home" ? { ...set, persistence: { ...set.persistence, home } } : set;
  const watched = options.witness;
  const clients = Promise.all([
    ...writers.map((writer, index) => write(at(index), writer)),
    ...readers.map((reader, index) => read(at(index), reader, keys, index * 3)),
    holdLease(set, options.leaseSeconds),
    watched && witness(set, { url: watched.url, client: options.open(watched.url) }, keys, watched.deadline),
  ]);
  clients.catch(() => undefined); // finish() reports the error

  const workload: Workload = {
    get acknowledged() {
      return recorder.acknowledged;
    },
    now: recorder.now,
    async during(name, act) {
      const begin = recorder.now();
      try {
        return await act();
      } finally {
        recorder.interval({ name, from: begin, to: recorder.now() });
      }
    },
    control: (milliseconds) => workload.during(controlName, () => pause(milliseconds, ending.signal)),
    async finish() {
      const endedAt = recorder.now();
      ending.abort();
      try {
        await clients;
        const closed = await writeLast(set, keys);
        await seen(watchers, recorder, recorder.now() + watchTimeoutMs);
        watching.abort();
        await Promise.all(watchers.map(({ done }) => done));
        const final = closed ? await allKeys(set) : undefined;
        await request(set, (client, call) => client.kv.deleteRange(prefix, { rangeEnd: prefixEnd(prefix) }, call));
        return { ...recorder.history({ prefix, writers, readers, initial, final }), endedAt };
      } finally {
        watching.abort();
        await set.endpoints.close();
      }
    },
    stop: async (limits) => judge(await workload.finish(), limits),
  };
  return workload;
}

function clientSet(options: WorkloadOptions, ending: AbortSignal): ClientSet {
  return {
    endpoints: new Endpoints({
      given: options.endpoints,
      open: options.open,
      sync: options.sync === "never" ? undefined : (options.sync ?? 1_000),
    }),
    recorder: new Recorder(options.operations ?? 400_000),
    persistence: { attempt: options.attempt ?? 300, overall: options.overall ?? 10_000 },
    prefix: options.prefix ?? `quorate-workload/${Date.now().toString(36)}${Math.random().toString(36).slice(2, 8)}/`,
    pace: options.pace ?? 100,
    valueBytes: options.valueBytes ?? 128,
    ending,
  };
}

/** Writes the first value of every key, in one transaction that is safe to send twice. */
async function prepare(set: ClientSet, keys: readonly string[]): Promise<Stored[]> {
  const first = padded("0", set.valueBytes);
  const txn = {
    compare: [compare.version(keys[0] ?? "", "=", 0n)],
    success: keys.map((key) => op.put(key, first)),
  };
  const { failure } = await request(set, (client, call) => client.kv.txn(txn, call));
  const stored = failure === undefined ? await allKeys(set) : undefined;
  if (stored?.length !== keys.length)
    throw new QuorateError(
      "E_DRILL",
      `the workload's keys could not be prepared: ${failure ?? "they are not all there"}`,
    );
  return stored;
}

async function allKeys(set: ClientSet): Promise<Stored[] | undefined> {
  const whole = { rangeEnd: prefixEnd(set.prefix) };
  const { answer } = await request(set, (client, call) => client.kv.range(set.prefix, whole, call));
  return answer?.kvs
    .filter(({ lease }) => lease === 0n)
    .map(({ key, value, modRevision, version }) => ({
      key: Buffer.from(key).toString(),
      value: unpadded(Buffer.from(value).toString()),
      revision: revisionNumber(modRevision),
      version: Number(version),
    }));
}

/** Waits until every watcher has seen the last write below its prefix, or until a time, on the recorder's clock. */
async function seen(watchers: readonly Watcher[], recorder: Recorder, until: number): Promise<void> {
  while (recorder.now() < until && !watchers.every(({ prefix, reached }) => reached >= recorder.newest(prefix)))
    await new Promise((resolve) => setTimeout(resolve, 10));
}
