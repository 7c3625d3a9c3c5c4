/**
 * Allows one run at a time. Every reachable host is locked by the connection that sends the commands, so the lock ends
 * with the quorate process, even after a crash. The first host (by name) decides between two runs that start together.
 * A host that cannot be written still tells who holds its lock. A run that writes nothing there goes on without it.
 */
import { QuorateError } from "../../base/errors/errors.ts";
import { again, byHand } from "../../base/errors/advice.ts";
import { awaitedLater } from "../../base/files/write-stream.ts";
import type { Host, LockHolder } from "../../adapters/host/host.ts";
import type { Connection } from "../../cluster-file/connection.ts";
import { actorOf } from "../../world/actor.ts";

export interface Lock {
  /** Resolves when all calls of `alongside` are done; rejects when one fails. */
  readonly alongside: Promise<void>;
  /** The hosts that could not be written, and so are not locked. */
  readonly unwritable: readonly string[];
  release(): Promise<void>;
}

export interface LockOptions {
  readonly steal?: boolean;
  /** Called right after each host's lock request: same round trip, but the host is locked. */
  readonly alongside?: (host: Host) => Promise<void>;
  /** Whether the run writes files on this host, which it may only with the lock. By default, it does on all. */
  readonly writesOn?: (host: Host) => boolean;
}

export const isWriteFailure = (error: unknown): error is QuorateError =>
  error instanceof QuorateError && (error.code === "E_NO_SPACE" || error.code === "E_READ_ONLY");

/**
 * @throws QuorateError E_LOCKED, naming the holder; E_NO_SPACE or E_READ_ONLY for a host that the run writes on, or when
 * no host could be locked. No lock is held then
 */
export async function takeLock(hosts: readonly Host[], holder: LockHolder, options: LockOptions = {}): Promise<Lock> {
  const waiting = hosts.toSorted((a, b) => (a.name < b.name ? -1 : 1));
  const held: Host[] = [];
  const failures = new Map<string, QuorateError>();
  const lookups: Promise<void>[] = [];
  const release = async (): Promise<void> => {
    await Promise.allSettled(held.map((host) => host.unlock()));
  };
  async function take(host: Host): Promise<void> {
    const asked = host.lock(holder, options.steal);
    if (options.alongside !== undefined) lookups.push(awaitedLater(options.alongside(host)));
    try {
      const other = await asked;
      // The run has the lock already: two members may be on one host, such as before and after a change of paths.
      if (other?.run === holder.run) return;
      if (other !== undefined) throw lockedBy(host.name, other);
      held.push(host);
    } catch (error) {
      if (!isWriteFailure(error) || options.writesOn?.(host) !== false) throw error;
      failures.set(host.name, error);
    }
  }
  try {
    // One at a time, until the host that decides is locked.
    while (held.length === 0 && waiting.length > 0) await Promise.all(waiting.splice(0, 1).map(take));
    const outcomes = await Promise.allSettled(waiting.map(take));
    const refused = outcomes.find((outcome) => outcome.status === "rejected");
    if (refused !== undefined) throw refused.reason;
    const [failure] = failures.values();
    if (failure !== undefined && held.length === 0) throw withNoHostLocked(failure);
  } catch (error) {
    await Promise.allSettled(lookups);
    await release();
    throw error;
  }
  return { release, unwritable: [...failures.keys()], alongside: Promise.all(lookups).then(() => undefined) };
}

const withNoHostLocked = ({ code, message, details }: QuorateError): QuorateError =>
  new QuorateError(code, `no host can be written, and a run needs the lock of at least one; ${message}`, {
    where: details.where,
    remedies: [byHand`on one of the hosts, free some space or remount the disk read-write`, again],
  });

/** @param at milliseconds since 1970 @param cluster whose records may name the person */
export const holderOf = (command: string, run: string, at: number, cluster?: Connection): LockHolder => ({
  ...actorOf(cluster),
  pid: process.pid,
  ...{ command, since: new Date(at).toISOString(), run },
});

export function lockedBy(host: string, { operator, machine, pid, command, since }: LockHolder): QuorateError {
  const message = `${operator} on ${machine} (pid ${pid}) has held the lock since ${since}: ${command}`;
  return new QuorateError("E_LOCKED", message, { where: host });
}
