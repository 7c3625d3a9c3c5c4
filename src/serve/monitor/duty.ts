/** Which of several `quorate serve` is the active one: the one that has the lease on a majority of the hosts. */
import type { Spec } from "../../cluster-file/spec.ts";
import type { LockHolder } from "../../adapters/host/host.ts";
import { quorumOf } from "../../engine/observe/quorum.ts";
import { within } from "../../base/time/within.ts";
import type { World } from "../../world/world.ts";
import { messageOf } from "./problems.ts";
import type { Duty } from "./state.ts";

/** Longer than ssh tries to connect. */
const answerMs = 12_000;

/** Takes or renews the lease. Never rejects because of a host. @param everyMs the pause until the next call */
export async function claimDuty(spec: Spec, world: World, self: LockHolder, everyMs: number): Promise<Duty> {
  const members = [...spec.members].sort((a, b) => (a.name < b.name ? -1 : 1));
  let why: string | undefined;
  const ask = async (seconds: number): Promise<LockHolder[]> => {
    const answers = members.map(async ({ name, paths: { state } }) => {
      const found: LockHolder[] = [];
      const answer = (holder: LockHolder): void => void found.push(holder);
      const asked = world.host(name).act([{ do: "lease", state, holder: self, seconds, answer }]);
      await within(answerMs, asked, undefined).catch((error: unknown) => (why = messageOf(error)));
      return found;
    });
    return (await Promise.all(answers)).flat();
  };
  const holders = await ask((3 * everyMs + answerMs) / 1000);
  const hostsOf = ({ run }: LockHolder): number => holders.filter((one) => one.run === run).length;
  // With equal numbers the first host by name decides, so that exactly one of the two yields.
  const [first = self] = [...holders].sort((a, b) => hostsOf(b) - hostsOf(a));
  if (first.run === self.run)
    return hostsOf(self) >= quorumOf(members.length) ? { role: "active" } : { role: "undecided", why };
  if (hostsOf(self) > 0) await ask(0);
  const { operator, machine, pid, since } = first;
  return { role: "standby", holder: { operator, machine, pid, since } };
}

export function dutyLine({ role, holder }: Duty, hasHosts: boolean): string {
  if (holder !== undefined)
    return `standing by: ${holder.operator} on ${holder.machine} (pid ${holder.pid}, started ${holder.since}) is first`;
  return role === "active"
    ? "active: this process notifies and runs the schedules"
    : `no lease ${hasHosts ? "on a majority of the hosts" : "in the records"}: this process notifies, but runs no schedules`;
}
