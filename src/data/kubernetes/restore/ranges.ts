/** Addresses and ports as numbers, and the ranges from which Services get them. */
import { isIPv4, isIPv6, SocketAddress } from "node:net";

/** Both ends can be given out. */
export interface Range {
  readonly first: bigint;
  readonly last: bigint;
}

/** Added to addresses of IPv6, so that none has the number of one of IPv4. */
const ipv6Start = 1n << 128n;

export const isIpv6Number = (address: bigint): boolean => address >= ipv6Start;

/** @returns undefined for a text that is no address, such as "None" */
export function addressNumber(text: string): bigint | undefined {
  if (isIPv4(text)) return text.split(".").reduce((sum, part) => (sum << 8n) + BigInt(part), 0n);
  if (!isIPv6(text) || /[.%]/.test(text)) return undefined;
  const [head = [], tail = []] = text.split("::").map((half) => half.split(":").filter(Boolean));
  const groups = [...head, ...Array<string>(8 - head.length - tail.length).fill("0"), ...tail];
  return groups.reduce((sum, group) => (sum << 16n) + BigInt(`0x${group}`), 0n) + ipv6Start;
}

export function addressText(address: bigint): string {
  if (!isIpv6Number(address)) return [24n, 16n, 8n, 0n].map((shift) => (address >> shift) & 255n).join(".");
  const groups = (address - ipv6Start).toString(16).padStart(32, "0").match(/.{4}/g) ?? [];
  return new SocketAddress({ address: groups.join(":"), family: "ipv6" }).address;
}

/** @param text "10.96.0.0/12" or "30000-32767" */
export function rangeOf(text: string): Range | undefined {
  const [, first, last] = /^(\d+)-(\d+)$/.exec(text) ?? [];
  if (first !== undefined && last !== undefined) return { first: BigInt(first), last: BigInt(last) };
  const [, network = "", bits = "0"] = /^(.*)\/(\d{1,3})$/.exec(text) ?? [];
  const base = addressNumber(network);
  if (base === undefined) return undefined;
  const size = 1n << BigInt((isIpv6Number(base) ? 128 : 32) - Number(bits));
  // Only IPv4 has an address for broadcasts.
  if (isIpv6Number(base)) return { first: base + 1n, last: base + size - 1n };
  return { first: base + 1n, last: base + size - 2n };
}

export const includes = ({ first, last }: Range, number: bigint): boolean => first <= number && number <= last;

/** The bitmaps of IPv6 end here. */
const widest = 65_534n;

/** The highest free number: Kubernetes leaves the low ones to those who ask for a certain one. */
export function freeIn(ranges: readonly Range[], isTaken: (number: bigint) => boolean): bigint | undefined {
  for (const { first, last } of ranges)
    for (let number = last - first > widest ? first + widest : last; number >= first; number -= 1n)
      if (!isTaken(number)) return number;
  return undefined;
}
