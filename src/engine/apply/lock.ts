/**
 * Allows one run at a time. Every reachable host is locked by the connection that sends the commands, so the lock ends
 * with the quorate process, even after a crash. The first host (by name) decides between two runs that start together.
 */
import { hostname } from "node:os";
import { userName } from "../../base/files/user-name.js";
import { QuorateError } from "../../base/errors/errors.js";
import { awaitedLater } from "../../base/files/write-stream.js";
import type { Host, LockHolder } from "../../adapters/host/host.js";

export interface Lock {
  /** Resolves when all calls of `alongside` are done; rejects when one fails. */
  readonly alongside: Promise<void>;
  release(): Promise<void>;
}

/**
 * @param options `alongside` is called right after each host's lock request: same round trip, but the host is locked
 * @throws QuorateError E_LOCKED, naming the holder; no lock is held then
 */
export async function takeLock(
  hosts: readonly Host[],
  holder: LockHolder,
  options: { steal?: boolean; alongside?: (host: Host) => Promise<void> } = {},
): Promise<Lock> {
  const ordered = [...hosts].sort((a, b) => (a.name < b.name ? -1 : 1));
  const held: Host[] = [];
  const lookups: Promise<void>[] = [];
  const release = async (): Promise<void> => {
    await Promise.allSettled(held.map((host) => host.unlock()));
  };
  const take = async (host: Host): Promise<void> => {
    const asked = host.lock(holder, options.steal);
    if (options.alongside !== undefined) lookups.push(awaitedLater(options.alongside(host)));
    const other = await asked;
    // The run has the lock already: two members may be on one host, such as before and after a change of paths.
    if (other?.run === holder.run) return;
    if (other !== undefined) throw lockedBy(host.name, other);
    held.push(host);
  };
  const [first, ...rest] = ordered;
  try {
    if (first !== undefined) await take(first);
    const outcomes = await Promise.allSettled(rest.map(take));
    const refused = outcomes.find((outcome) => outcome.status === "rejected");
    if (refused !== undefined) throw refused.reason;
  } catch (error) {
    await Promise.allSettled(lookups);
    await release();
    throw error;
  }
  return { release, alongside: Promise.all(lookups).then(() => undefined) };
}

/** @param at milliseconds since 1970 */
export const holderOf = (command: string, run: string, at: number): LockHolder => ({
  operator: userName(),
  machine: hostname(),
  pid: process.pid,
  ...{ command, since: new Date(at).toISOString(), run },
});

export function lockedBy(host: string, { operator, machine, pid, command, since }: LockHolder): QuorateError {
  const message = `${operator} on ${machine} (pid ${pid}) has held the lock since ${since}: ${command}`;
  return new QuorateError("E_LOCKED", message, { where: host });
}
