/**
 * The members judge certificates by the clocks of their hosts. So these clocks say what is due, and nothing is signed
 * while this machine's clock differs from them: nobody here can tell which one is right.
 */
import { count } from "../errors/count.ts";
import { QuorateError } from "../errors/errors.ts";

/** By member: the clock of its host minus this machine's, in milliseconds. Hosts that did not tell are absent. */
export type Skews = Readonly<Record<string, number>>;

const minuteMs = 60_000;
const hourMs = 60 * minuteMs;

/** A minute less than certificates are back-dated, since a skew is measured as the least that is possible. */
const toleratedMs = 9 * minuteMs;

/** Half of the shortest lifetime of a certificate. */
const farAheadMs = 12 * hourMs;

/** The skew that more than half of the hosts have at least; 0 if that is within the tolerance. */
export function commonSkew(skews: Skews): number {
  const sorted = Object.values(skews).sort((a, b) => a - b);
  const behind = sorted[Math.floor(sorted.length / 2)] ?? 0;
  const ahead = sorted[Math.ceil(sorted.length / 2) - 1] ?? 0;
  return behind < -toleratedMs ? behind : ahead > toleratedMs ? ahead : 0;
}

/** How most hosts' clocks differ from this machine's, as a clause; undefined when they do not. */
export function commonClockFault(skews: Skews): string | undefined {
  const skew = commonSkew(skews);
  return skew === 0 ? undefined : `this machine's clock is ${distance(-skew)} those of the hosts`;
}

/** Why a certificate that is signed now might not be valid on some host, as a clause; undefined when it would be. */
export function clockFault(skews: Skews): string | undefined {
  const off = Object.entries(skews).find(([, skew]) => skew < -toleratedMs || skew > farAheadMs);
  return commonClockFault(skews) ?? (off && `the clock of ${off[0]} is ${distance(off[1])} this machine's`);
}

function distance(skewMs: number): string {
  const hours = Math.abs(skewMs) / hourMs;
  const direction = skewMs > 0 ? "ahead of" : "behind";
  if (hours < 2) return `${count(Math.round(hours * 60), "minute")} ${direction}`;
  return `${hours < 48 ? count(Math.round(hours), "hour") : count(Math.round(hours / 24), "day")} ${direction}`;
}

export const unsignedText = (fault: string): string => `${fault}, so nothing is signed: it might not be valid there`;

/** @param fault from `clockFault` or `commonClockFault` @throws QuorateError E_CLOCK_SKEW */
export function demandNoClockFault(fault: string | undefined): void {
  if (fault !== undefined) throw new QuorateError("E_CLOCK_SKEW", unsignedText(fault));
}
