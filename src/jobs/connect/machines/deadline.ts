/** Hosts for which nobody waits beyond a deadline. What they were asked goes on until they are closed. */
import type { Host } from "../../../adapters/host/host.ts";
import { QuorateError } from "../../../base/errors/errors.ts";
import { within } from "../../../base/time/within.ts";
import type { HostSpec, Spec } from "../../../cluster-file/spec.ts";
import type { World } from "../../../world/world.ts";

/** With the start of quorate and the judging, the answer comes within 15 s. */
export const hostDeadlineMs = 11_000;

/** An overloaded host is slow, and has the evidence that is needed. So a host that answers gets two minutes in all. */
const usualGraceMs = 120_000 - hostDeadlineMs;

export const noGrace = 0;

const expired = Symbol("expired");

/** @param ms counted from now @param graceMs the time after that for a host that has answered at all */
export function hostWithDeadline(host: Host, ms: number = hostDeadlineMs, graceMs: number = usualGraceMs): Host {
  const begun = performance.now();
  let hasAnswered = false;
  let late: QuorateError | undefined;
  function limitMs(): number {
    hasAnswered ||= host.hasAnswered?.() === true;
    return hasAnswered ? ms + graceMs : ms;
  }
  const leftMs = (): number => begun + limitMs() - performance.now();
  async function inTime<T>(ask: () => Promise<T>): Promise<T> {
    let asking: Promise<T> | undefined;
    // A sign of life may have moved the end meanwhile.
    while (late === undefined && leftMs() > 0) {
      const answer = await within(leftMs(), (asking ??= ask()), expired);
      if (answer === expired) continue;
      hasAnswered ||= !isUnreachable(answer);
      return answer;
    }
    host.abandon?.();
    late ??= tooLate(host.name, limitMs(), hasAnswered);
    throw late;
  }
  return {
    name: host.name,
    observe: (question) =>
      inTime(() => host.observe(question)).catch((error: unknown) => {
        if (late === undefined || error !== late) throw error;
        return { reach: "unreachable", error: late };
      }),
    act: (actions, progress) => inTime(() => host.act(actions, progress)),
    lock: (holder, steal) => host.lock(holder, steal),
    unlock: () => host.unlock(),
    get roundTrips() {
      return host.roundTrips;
    },
    hasAnswered: () => host.hasAnswered?.() === true,
    abandon: () => host.abandon?.(),
    close: () => host.close(),
  };
}

/** An observation reports a failed connection as a value. */
const isUnreachable = (answer: unknown): boolean =>
  typeof answer === "object" && answer !== null && "reach" in answer && answer.reach === "unreachable";

function tooLate(name: string, limitMs: number, hasAnswered: boolean): QuorateError {
  const limit = `${Math.round(limitMs / 1_000)} s`;
  const why = hasAnswered
    ? `its host answers, but reading it was cut off after ${limit}`
    : `its host has not answered within ${limit}`;
  return new QuorateError("E_HOST_SILENT", { subject: name, text: why }, { where: name });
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
