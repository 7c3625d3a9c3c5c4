/** The clients of a workload, and what etcd has told them. They share no code with the replay. */
import type { Dice } from "../../cases/dice.ts";
import { Event_EventType } from "../../../src/adapters/etcd/proto/kv.ts";
import type { RequestOp } from "../../../src/adapters/etcd/proto/rpc.ts";
import { compare, op, openClient, type CallOptions, type EtcdClient } from "../../etcd-client/client.ts";
import { operationsIn, type Requests } from "./requests.ts";

export const textOf = (bytes: Uint8Array | undefined): string => Buffer.from(bytes ?? []).toString();

/** Each number is the WAL entry from which a reason to refuse requests is in force. */
export interface Causes {
  alarm: bigint | undefined;
  authentication: bigint | undefined;
  readonly revoked: Map<bigint, bigint>;
}

export interface Deleted {
  readonly key: string;
  readonly value: string;
  readonly revision: bigint;
}

export class Clients {
  readonly etcd: EtcdClient;
  readonly causes: Causes = { alarm: undefined, authentication: undefined, revoked: new Map() };
  /** The watch has seen these values stored. */
  readonly stored: Set<string> = new Set();
  readonly deleted: Deleted[] = [];
  /** Each value that etcd has refused has the entry that a WAL needs in order to show that. */
  readonly refused: Map<string, bigint> = new Map();
  readonly #tokens: Map<string, string> = new Map();
  readonly #present: Map<string, string> = new Map();
  readonly #dice: Dice;
  readonly #requests: Requests;
  readonly #stop: AbortController = new AbortController();
  #watching: Promise<void> = Promise.resolve();

  constructor(url: string, dice: Dice, requests: Requests) {
    this.etcd = openClient(url, { tls: async () => undefined, deadline: 60_000 });
    this.#dice = dice;
    this.#requests = requests;
  }

  async watch(watcher: EtcdClient): Promise<void> {
    const { kvs, header } = await watcher.kv.range("\0", { rangeEnd: "\0" });
    for (const { key, value } of kvs) this.#present.set(textOf(key), textOf(value));
    this.#requests.revision = header!.revision;
    this.#watching = this.#follow(watcher).finally(() => watcher.close());
    await this.caughtUp();
  }

  async #follow(watcher: EtcdClient): Promise<void> {
    const options = { rangeEnd: "\0", startRevision: this.#requests.revision + 1n, signal: this.#stop.signal };
    for await (const { events } of watcher.watch("\0", options))
      for (const { type, kv } of events) {
        const key = textOf(kv!.key);
        const revision = kv!.modRevision;
        if (type === Event_EventType.DELETE) this.deleted.push({ key, value: this.#present.get(key)!, revision });
        this.#present.set(key, textOf(kv!.value));
        this.stored.add(textOf(kv!.value));
        this.#requests.revision = revision;
      }
  }

  /** Writes a key, and waits until the watch has it. */
  async caughtUp(): Promise<void> {
    const { header } = await this.asRoot((call) => this.etcd.kv.put("mark", "", {}, call));
    while (this.#requests.revision < header!.revision)
      await Promise.race([this.#watching, new Promise((resolve) => setTimeout(resolve, 2))]);
  }

  async close(): Promise<void> {
    this.#stop.abort();
    await this.#watching;
    await this.etcd.close();
  }

  /** A client logs in again when its token is refused, and does not repeat the request. @param user "" has no login */
  async as<T>(user: string, send: (call: CallOptions) => Promise<T>): Promise<T | Error> {
    const token = this.#tokens.get(user);
    const answer = await send(token === undefined ? {} : { metadata: { token } }).catch((error: Error) => error);
    if (user === "" || !(answer instanceof Error) || !/token|name is empty|is old/.test(answer.message)) return answer;
    const login = await this.etcd.auth.authenticate(user, user).catch(() => undefined);
    if (login === undefined) this.#tokens.delete(user);
    else this.#tokens.set(user, login.token);
    return answer;
  }

  async asRoot<T>(send: (call: CallOptions) => Promise<T>): Promise<T> {
    const first = await this.as("root", send);
    const answer = first instanceof Error ? await this.as("root", send) : first;
    if (answer instanceof Error) throw answer;
    return answer;
  }

  async send(user: string, operation: RequestOp): Promise<void> {
    const { kv } = this.etcd;
    const { request } = operation;
    const answer = await this.as<unknown>(user, (call) => {
      if (request?.$case === "requestPut") return kv.put(request.value.key, request.value.value, request.value, call);
      if (request?.$case === "requestDeleteRange") return kv.deleteRange(request.value.key, request.value, call);
      return kv.txn(request?.$case === "requestTxn" ? request.value : { success: [operation] }, call);
    });
    if (answer instanceof Error) this.#noteRefusal(user, operation, answer);
  }

  #noteRefusal(user: string, operation: RequestOp, { message }: Error): void {
    const { alarm, authentication, revoked } = this.causes;
    const isDenied = /permission denied|name is empty/.test(message) && (user === "" || user === "guest");
    for (const one of operationsIn(operation)) {
      if (one.$case !== "requestPut") continue;
      let since = /lease not found/.test(message) ? revoked.get(one.value.lease) : undefined;
      if (/space exceeded|corrupt/.test(message)) since = alarm;
      if (isDenied) since = authentication;
      if (since !== undefined) this.refused.set(textOf(one.value.value), since);
    }
  }

  /** Several clients read one revision of a key, and each tries to replace it. */
  async race(user: string, key: string): Promise<void> {
    const values = Array.from({ length: 1 + this.#dice.below(3) }, () => this.#requests.value());
    const read = await this.#revisionOf(key);
    if (read !== undefined)
      await Promise.all(values.map((value) => this.send(user, guarded(key, read, op.put(key, value)))));
  }

  /** An API server first tries the revision in its cache, and then the one that etcd has. */
  async asApiServer(key: string, cache: Map<string, bigint>): Promise<void> {
    const isDeletion = this.#dice.oneIn(10);
    const isStale = this.#dice.oneIn(4);
    const first = op.put(key, this.#requests.value());
    const second = op.put(key, this.#requests.value());
    if (isStale) await this.send("root", guarded(key, cache.get(key) ?? 0n, first));
    const read = await this.#revisionOf(key);
    if (read === undefined) return;
    cache.set(key, read);
    await this.send("root", guarded(key, read, isDeletion && read > 0n ? op.deleteRange(key) : second));
  }

  async #revisionOf(key: string): Promise<bigint | undefined> {
    const answer = await this.as("root", (call) => this.etcd.kv.range(key, {}, call));
    return answer instanceof Error ? undefined : (answer.kvs[0]?.modRevision ?? 0n);
  }
}

const guarded = (key: string, read: bigint, write: RequestOp): RequestOp =>
  op.txn({ compare: [compare.modRevision(key, "=", read)], success: [write], failure: [op.range(key)] });
