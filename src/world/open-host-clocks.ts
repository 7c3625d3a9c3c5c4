/** Reads the clocks of the members' hosts, unless an observation has just shown them. */
import type { Host } from "../adapters/host/host.ts";
import type { Skews } from "../base/tls/clock-skew.ts";
import type { HostClocks } from "../adapters/pki/host-clocks.ts";
import { within } from "../base/time/within.ts";
import type { MemberSpec, Spec } from "../cluster-file/spec.ts";
import { bareQuestion } from "./bare-question.ts";
import { clock } from "./real-clock.ts";

/** Shorter than any skew that matters, so a reading also ends when this machine's clock is set. */
const freshMs = 5 * 60_000;

/** After the first answer, a host that is away holds nothing up for longer. */
const graceMs = 2_000;

/** @param hostsToAsk by member; none before the cluster exists */
export function openHostClocks(spec: Spec, hostsToAsk: () => Promise<readonly [MemberSpec, Host][]>): HostClocks {
  let last: { readonly at: number; readonly skews: Skews } | undefined;
  let reading: Promise<Skews> | undefined;
  const recent = (): Skews | undefined => (last && Math.abs(clock.now() - last.at) < freshMs ? last.skews : undefined);
  const note = (skews: Skews): void => void (last = { at: clock.now(), skews });

  async function ask(): Promise<Skews> {
    const skews: Record<string, number> = {};
    const answers = (await hostsToAsk()).map(async ([member, host]) => {
      const observed = await host.observe(bareQuestion(member, spec.service));
      if (observed.reach === "unreachable") throw observed.error;
      if (observed.clockSkew !== undefined) skews[member.name] = observed.clockSkew;
    });
    await Promise.any(answers).catch(() => undefined);
    await within(graceMs, Promise.allSettled(answers), undefined);
    note({ ...skews });
    return { ...skews };
  }

  return {
    known: () => recent() ?? {},
    read: async () => recent() ?? (reading ??= ask().finally(() => (reading = undefined))),
    note,
  };
}
