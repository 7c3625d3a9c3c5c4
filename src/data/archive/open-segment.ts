/** Collects the transactions of the next segment, and the TTLs of their leases, which a watch does not report. */
import { ifEtcdFails } from "../../adapters/etcd/cluster.ts";
import type { Lease } from "../../adapters/etcd/keys/api.ts";
import type { Content, Transaction } from "./transactions.ts";

/** A segment ends after the transaction that reaches one of these limits, so no transaction is split. */
const [mostBytes, mostEvents] = [8 << 20, 20_000];
const mostRequests = 64;

export class OpenSegment {
  readonly transactions: Transaction[] = [];
  readonly #lease: Pick<Lease, "timeToLive">;
  readonly #ttls = new Map([[0n, 0n]]);
  readonly #requests: Promise<unknown>[] = [];
  #bytes = 0;
  #events = 0;

  constructor(lease: Pick<Lease, "timeToLive">) {
    this.#lease = lease;
  }

  get isFull(): boolean {
    return this.#bytes >= mostBytes || this.#events >= mostEvents;
  }

  /** A TTL is requested at once, since the lease may end soon. */
  async add(transaction: Transaction): Promise<void> {
    this.transactions.push(transaction);
    for (const { kv } of transaction.events) {
      this.#events += 1;
      this.#bytes += (kv?.key.length ?? 0) + (kv?.value.length ?? 0);
      if (kv === undefined || this.#ttls.has(kv.lease)) continue;
      this.#ttls.set(kv.lease, 0n);
      if (this.#requests.push(this.#request(kv.lease, this.#lease)) >= mostRequests) await this.#requests.shift();
    }
  }

  async #request(id: bigint, lease: Pick<Lease, "timeToLive">): Promise<void> {
    const answer = await lease.timeToLive(id, {}, { deadline: 5_000 }).catch(ifEtcdFails(undefined));
    this.#ttls.set(id, answer?.grantedTTL ?? unanswered);
  }

  /** @param elsewhere another member, for the TTLs that the watched one did not report before it failed */
  async content(elsewhere: () => Promise<Lease | undefined>): Promise<Content> {
    await Promise.all(this.#requests);
    const open = [...this.#ttls].filter(([, ttl]) => ttl === unanswered);
    const other = open.length === 0 ? undefined : await elsewhere();
    if (other !== undefined) await Promise.all(open.map(([id]) => this.#request(id, other)));
    return { transactions: this.transactions, leases: new Map([...this.#ttls].filter(([, ttl]) => ttl > 0n)) };
  }
}

const unanswered = -1n;
