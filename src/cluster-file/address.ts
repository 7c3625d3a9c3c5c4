/** IP addresses and host names as etcd and certificates see them. */
import { isAnyAddress } from "./any-address.ts";

export type Address =
  | { readonly kind: "ipv4" | "ipv6" | "name"; readonly text: string }
  | { readonly kind: "wrong"; readonly why: string; readonly next?: string | undefined };

/** These two agree with those of node:net, which code that decides may not import. */
export function isIPv6(text: string): boolean {
  const address = /^([\da-f.]*:[\da-f:.]*)(?:%[\da-z.:-]+)?$/i.exec(text)?.[1];
  return address !== undefined && URL.canParse(`http://[${address}]`);
}

export const isIPv4 = (text: string): boolean => /^(?:(?:25[0-5]|2[0-4]\d|1\d\d|[1-9]?\d)(?:\.(?!$)|$)){4}$/.test(text);

/** The canonical spelling of an address: no brackets, IPv6 shortened as in RFC 5952, host names in lower case. */
export function parseAddress(written: string): Address {
  const bracketed = /^\[(.*)\]$/.exec(written)?.[1];
  const text = bracketed ?? written;
  if (isIPv4(text) && bracketed === undefined) return { kind: "ipv4", text };
  if (isIPv6(text)) return ipv6(text);
  if (bracketed !== undefined) return { kind: "wrong", why: "brackets belong around an IPv6 address only" };
  if (/^[a-z]+:\/\//i.test(text))
    return { kind: "wrong", why: "is a URL", next: "write the host alone; the port has a field of its own" };
  if (/^[^:]+:\d+$/.test(text) || /^\[.*\]:\d+$/.test(text))
    return { kind: "wrong", why: "has a port", next: "write the host alone; the port has a field of its own" };
  return hostName(text);
}

function ipv6(text: string): Address {
  if (text.includes("%"))
    return {
      kind: "wrong",
      why: "has a zone, which neither URLs nor certificates can carry",
      next: "use a global or unique local address",
    };
  const short = new URL(`http://[${text}]`).hostname.slice(1, -1);
  if (!short.startsWith("::ffff:")) return { kind: "ipv6", text: short };
  const next = "write the IPv4 address itself";
  return {
    kind: "wrong",
    why: "is an IPv4 address inside an IPv6 one: certificates name one and peers see the other",
    next,
  };
}

/** RFC 1123: labels of letters, digits and inner dashes. */
function hostName(text: string): Address {
  if (/^[\d.]+$/.test(text))
    return {
      kind: "wrong",
      why: "is neither an IPv4 address nor a host name",
      next: "an IPv4 address has four numbers from 0 to 255",
    };
  if (text.includes(":")) return { kind: "wrong", why: "is not an IPv6 address" };
  const isName =
    text.length <= 253 && text.split(".").every((label) => /^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$/i.test(label));
  return isName
    ? { kind: "name", text: text.toLowerCase() }
    : { kind: "wrong", why: "is not a host name: letters, digits and inner dashes, with dots between" };
}

/** A name in a certificate may also be a wildcard, such as *.etcd.example, and have underscores, as clients accept it. */
export function parseCertificateName(written: string): Address {
  const address = parseAddress(written.replace(/^\*\./, "").replaceAll("_", "x"));
  if (address.kind === "wrong") return address;
  return written.startsWith("*.") && address.kind !== "name"
    ? { kind: "wrong", why: "is a wildcard for an IP address" }
    : { ...address, text: written.toLowerCase() };
}

/** https://10.64.3.7:2379, https://[fd00::7]:2379 */
export const urlOf = (scheme: string, host: string, port: number): string =>
  `${scheme}://${isIPv6(host) ? `[${host}]` : host}:${port}`;

export const isLoopback = (host: string): boolean =>
  host === "::1" || host === "localhost" || (isIPv4(host) && host.startsWith("127."));

export { isAnyAddress };

/** Why other machines cannot dial this address; undefined when they can. Does not check for loopback. */
export function undiallable(host: string): string | undefined {
  if (!isIPv4(host) && !isIPv6(host)) return undefined;
  if (isAnyAddress(host)) return "stands for every address of a machine, not for one";
  const first = Number(host.split(".")[0]);
  if (isIPv4(host) ? first === 0 || first >= 224 : host.startsWith("ff")) return "is not the address of a single host";
  if (/^fe[89ab]/.test(host)) return "is a link-local address, which needs a zone that URLs cannot carry";
  return undefined;
}
