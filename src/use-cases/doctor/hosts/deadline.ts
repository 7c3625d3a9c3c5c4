/** Hosts for which nobody waits beyond a deadline. What they were asked goes on until they are closed. */
import type { Host } from "../../../adapters/host/host.js";
import { QuorateError } from "../../../base/errors/errors.js";
import { within } from "../../../base/time/within.js";
import type { HostSpec, Spec } from "../../../cluster-file/spec.js";
import type { World } from "../../../world/world.js";

/** With the start of quorate and the judging, the answer comes within 15 s. */
export const hostDeadlineMs = 11_000;

export interface Grace {
  /** How long after its last answer the next one may come. */
  readonly perAnswerMs: number;
  readonly mostMs: number;
}

/** An overloaded host is slow, and has the evidence that is needed. A step may take 3 s of sampling and 4 s of dials. */
const usualGrace: Grace = { perAnswerMs: 7_000, mostMs: 19_000 };

export const noGrace: Grace = { perAnswerMs: 0, mostMs: 0 };

const expired = Symbol("expired");

/** @param ms counted from now @param grace the time after the deadline for a host that keeps answering */
export function hostWithDeadline(host: Host, ms: number = hostDeadlineMs, grace: Grace = usualGrace): Host {
  const message = `${host.name}: its host has not answered within ${Math.round(ms / 1_000)} s`;
  const late = new QuorateError("E_HOST_SILENT", message, { where: host.name });
  let end = performance.now() + ms;
  const latestEnd = end + grace.mostMs;
  async function inTime<T>(ask: () => Promise<T>): Promise<T> {
    let asking: Promise<T> | undefined;
    // The answer to another request may have moved the end.
    while (performance.now() < end) {
      const answer = await within(end - performance.now(), (asking ??= ask()), expired);
      if (answer === expired) continue;
      end = Math.min(latestEnd, Math.max(end, performance.now() + grace.perAnswerMs));
      return answer;
    }
    host.abandon?.();
    throw late;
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

/** The same world, in which the deadline of each host begins with its first use. */
export function withHostDeadline(spec: Spec, world: World, deadlineMs: number = hostDeadlineMs): World {
  const specs = spec.members.map(({ host }) => host);
  const hosts = new Map<string, Host>();
  function host(name: string): Host {
    const bounded = hosts.get(name) ?? hostWithDeadline(world.host(name), deadlineFor(specs, deadlineMs));
    hosts.set(name, bounded);
    return bounded;
  }
  return Object.create(world, { host: { value: host } }) as World;
}
