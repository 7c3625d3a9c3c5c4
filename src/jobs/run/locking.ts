/** The cluster's lock: its holder, taking it over, and holding it. */
import { randomUUID } from "node:crypto";
import { holderOf, isWriteFailure, takeLock } from "../../engine/apply/lock.ts";
import type { LockHolder } from "../../adapters/host/host.ts";
import type { Spec } from "../../cluster-file/spec.ts";
import type { World } from "../../world/world.ts";
import { demandOneHost, observeHosts } from "./survey/observe-hosts.ts";

export interface HeldLock {
  readonly member: string;
  readonly holder: LockHolder;
}

/**
 * Who holds the cluster's lock, by host. A host that cannot be reached is left out.
 * @throws QuorateError E_SSH_* and others when no host can be reached
 */
export async function lockHolders(spec: Spec, world: World): Promise<HeldLock[]> {
  const hosts = await observeHosts(spec, world);
  demandOneHost(hosts);
  return Object.entries(hosts).flatMap(([member, host]) =>
    host.reach === "reachable" && host.lock !== undefined ? [{ member, holder: host.lock }] : [],
  );
}

/** End the holders' sessions on these hosts and release the lock. Their runs are aborted midway. */
export async function stealLock(world: World, held: readonly HeldLock[], spec?: Spec): Promise<void> {
  for (const { member } of held) {
    const host = world.host(member);
    const holder = holderOf("quorate unlock --steal", randomUUID(), world.clock.now(), spec);
    await host.lock(holder, true).catch((error: unknown) => {
      // The holder's session has ended before anything is written, and that frees the lock.
      if (!isWriteFailure(error)) throw error;
    });
    await host.unlock();
  }
}

/**
 * Change the operator's records while the cluster is locked. Hosts that cannot be reached or written are not locked.
 * @param work gets the members whose hosts are locked
 * @throws QuorateError E_LOCKED, and what `work` throws
 */
export async function whileLocked<T>(
  spec: Spec,
  world: World,
  command: string,
  work: (locked: readonly string[]) => Promise<T>,
): Promise<T> {
  const looks = await observeHosts(spec, world);
  const hosts = Object.keys(looks).flatMap((name) => (looks[name]?.reach === "reachable" ? [world.host(name)] : []));
  const lock = await takeLock(hosts, holderOf(command, randomUUID(), world.clock.now(), spec), {
    writesOn: () => false,
  });
  try {
    return await work(hosts.map(({ name }) => name).filter((name) => !lock.unwritable.includes(name)));
  } finally {
    await lock.release();
  }
}
