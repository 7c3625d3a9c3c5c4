/**
 * Excludes runs on other machines where there are no hosts to lock. The lock is a lease with a fixed ID: etcd grants it
 * only once, it ends soon after its holder, and no key is written. A full etcd grants no lease, but still renews one.
 */
import { asEtcdError, EtcdError } from "../../adapters/etcd/cluster.ts";
import type { Lease } from "../../adapters/etcd/keys/api.ts";
import { etcdErrorName } from "../../adapters/etcd/keys/error-names.ts";
import { QuorateError } from "../../base/errors/errors.ts";
import type { Site } from "../../world/upkeep-world.ts";

/** "quorate!" in ASCII. */
export const lockLeaseId = 0x71756f7261746521n;
const ttlMs = 10_000;
const renewalMs = 2_000;
const pollMs = 250;
/** etcd lengthens a lease when its election timeout is long, and after each election. */
const longestWaitMs = 60_000;
const call = { deadline: 3_000 };

export class LeaseLock {
  readonly #site: Site;
  readonly #mayWrite: boolean;
  readonly #stop = new AbortController();
  /** By the wall clock, which also counts the time for which this machine sleeps; undefined without the lease. */
  #renewedAt: number | undefined;
  #renewing: Promise<void> | undefined;

  /** @param mayWrite false for a full cluster, on which asking for a lease would raise the alarm */
  constructor(site: Site, mayWrite: boolean) {
    this.#site = site;
    this.#mayWrite = mayWrite;
  }

  /**
   * Takes the lease, also again after it may have ended. On a full cluster it only checks that nobody else has it.
   * @throws QuorateError E_LOCKED, E_CHANGE_REFUSED
   */
  async hold(): Promise<void> {
    if (this.#isHeld()) return;
    this.#renewedAt = undefined;
    const { clock } = this.#site.world;
    const until = clock.elapsed() + longestWaitMs;
    let before: bigint | undefined;
    // One rise of the time that is left may come from an election. A second one shows a holder that lives.
    for (let rises = 0; rises < 2 && clock.elapsed() < until; await clock.sleep(pollMs)) {
      const { TTL: left } = await this.#askAny((lease) => lease.timeToLive(lockLeaseId, {}, call));
      if (left < 0n && (await this.#grant()) !== "taken") return;
      if (before !== undefined && left > before) rises += 1;
      before = left;
    }
    throw new QuorateError("E_LOCKED", `another run holds the lease ${lockLeaseId.toString(16)} in etcd`, {
      next: "wait for it to end; it runs on another machine, or with another directory for records",
    });
  }

  async release(): Promise<void> {
    this.#stop.abort();
    await this.#renewing;
    // A lease that may have ended may be another run's by now.
    if (this.#isHeld()) await this.#askAny((lease) => lease.revoke(lockLeaseId, call));
  }

  #isHeld(): boolean {
    return this.#renewedAt !== undefined && Math.abs(this.#site.world.clock.now() - this.#renewedAt) < ttlMs;
  }

  async #grant(): Promise<"granted" | "full" | "taken"> {
    if (!this.#mayWrite) return "full";
    const at = this.#site.world.clock.now();
    const outcome = await this.#askAny(async (lease) => {
      const answer = await lease.grant(BigInt(ttlMs / 1_000), lockLeaseId, call).catch(asEtcdError);
      if (!(answer instanceof EtcdError)) return "granted";
      if (etcdErrorName(answer) === "NoSpace") return "full";
      if (etcdErrorName(answer) === "LeaseExist") return "taken";
      throw answer;
    });
    if (outcome !== "granted") return outcome;
    this.#renewedAt = at;
    this.#renewing ??= this.#keepRenewing();
    return outcome;
  }

  async #keepRenewing(): Promise<void> {
    const { clock } = this.#site.world;
    const { signal } = this.#stop;
    for (;;) {
      await clock.sleep(renewalMs, signal).catch(() => undefined);
      if (signal.aborted) return;
      if (this.#isHeld()) await this.#renew();
    }
  }

  /** Through all members at once, since one of them may be paused. */
  async #renew(): Promise<void> {
    const at = this.#site.world.clock.now();
    const leases = await this.#leases();
    this.#renewedAt = await Promise.any(leases.map((lease) => lease.keepAliveOnce(lockLeaseId, call))).then(
      () => at,
      ({ errors }: AggregateError) =>
        errors.some((error) => error instanceof EtcdError && etcdErrorName(error) === "LeaseNotFound")
          ? undefined
          : this.#renewedAt,
    );
  }

  async #askAny<T>(request: (lease: Lease) => Promise<T>): Promise<T> {
    let found = "";
    for (const lease of await this.#leases()) {
      try {
        return await request(lease);
      } catch (error) {
        found = asEtcdError(error).message;
      }
    }
    throw new QuorateError("E_CHANGE_REFUSED", `no member handles the lease that is the lock: ${found}`);
  }

  #leases(): Promise<Lease[]> {
    const { spec, world } = this.#site;
    return Promise.all(spec.members.map(async ({ client }) => (await world.cluster.member(client.url).keys()).lease));
  }
}
