/** Where a socket is opened for an address that is reached in another way. */
import { isIP } from "node:net";

export type DialTarget = { readonly host: string } & ({ readonly port: number } | { readonly path: string });

/** @param route the path of a local socket, an IP address to dial in the host's place, or HOST:PORT with IPv6 in brackets */
export function dialTarget({ host, port }: { host: string; port: number }, route: string | undefined): DialTarget {
  if (route === undefined) return { host, port };
  const [, name, ipv6, otherPort] = /^(?:([\w.-]+)|\[([\da-fA-F:.]+)\]):(\d+)$/.exec(route) ?? [];
  const other = name ?? ipv6;
  if (other !== undefined) return { host: other, port: Number(otherPort) };
  return isIP(route) === 0 ? { host, path: route } : { host: route, port };
}
