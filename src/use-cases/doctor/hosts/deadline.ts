/** Hosts for which nobody waits beyond a deadline. What they were asked goes on until they are closed. */
import type { Host } from "../../../adapters/host/host.js";
import { QuorateError } from "../../../base/errors/errors.js";
import type { HostSpec, Spec } from "../../../cluster-file/spec.js";
import type { World } from "../../../world/world.js";

/** With the start of quorate and the judging, the answer comes within 15 s. */
export const hostDeadlineMs = 11_000;

/** @param ms counted from now */
export function hostWithDeadline(host: Host, ms: number = hostDeadlineMs, end: number = performance.now() + ms): Host {
  const message = `${host.name}: its host has not answered within ${Math.round(ms / 1_000)} s`;
  const late = new QuorateError("E_HOST_SILENT", message, { where: host.name });
  async function inTime<T>(ask: () => Promise<T>): Promise<T> {
    if (performance.now() >= end) throw late;
    let timer: NodeJS.Timeout | undefined;
    const expiry = new Promise<never>((_, reject) => {
      timer = setTimeout(() => {
        host.abandon?.();
        reject(late);
      }, end - performance.now());
    });
    return Promise.race([ask(), expiry]).finally(() => clearTimeout(timer));
  }
  return {
    name: host.name,
    observe: (question) =>
      inTime(() => host.observe(question)).catch((error: unknown) => {
        if (error !== late) throw error;
        return { reach: "unreachable", error: late };
      }),
    act: (actions, progress) => inTime(() => host.act(actions, progress)),
    lock: (holder, steal) => host.lock(holder, steal),
    unlock: () => host.unlock(),
    get roundTrips() {
      return host.roundTrips;
    },
    abandon: () => host.abandon?.(),
    close: () => host.close(),
  };
}

/** A person needs time to type sudo's password. */
const typingMs = 120_000;

/** @returns milliseconds */
export const deadlineFor = (hosts: readonly HostSpec[], ms: number = hostDeadlineMs): number =>
  hosts.some((host) => host.kind === "ssh" && host.become === "sudo-password") ? ms + typingMs : ms;

/** The same world, in which all hosts share one deadline that begins now. */
export function withHostDeadline(spec: Spec, world: World, deadlineMs: number = hostDeadlineMs): World {
  const hosts = spec.members.map(({ host }) => host);
  const ms = deadlineFor(hosts, deadlineMs);
  const end = performance.now() + ms;
  return Object.create(world, {
    host: { value: (name: string) => hostWithDeadline(world.host(name), ms, end) },
  }) as World;
}
