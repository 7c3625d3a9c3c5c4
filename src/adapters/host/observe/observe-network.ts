/** Parses addresses and listeners from files under /proc/net. Pure; accepts any input. */

export interface Listener {
  readonly port: number;
  readonly inode: string;
}

/**
 * Local addresses from the text of /proc/net/fib_trie (IPv4: the line before a `/32 host LOCAL`) and
 * /proc/net/if_inet6, one after the other.
 */
export function addressesOf(text: string): string[] {
  const found = new Set<string>();
  let leaf = "";
  for (const line of text.split("\n")) {
    const address = /^\s*\|-- (\d{1,3}(?:\.\d{1,3}){3})$/.exec(line);
    if (address !== null) leaf = address[1] ?? "";
    else if (/^\s*\/32 host LOCAL$/.test(line) && leaf !== "") found.add(leaf);
    const six = /^([0-9a-f]{32}) [0-9a-f]{2} [0-9a-f]{2} [0-9a-f]{2} [0-9a-f]{2}\s/.exec(line);
    if (six?.[1] !== undefined) found.add(ipv6Text(six[1]));
  }
  return [...found];
}

/** Listening sockets from lines of /proc/net/tcp and tcp6. */
export function listenersOf(lines: readonly string[]): Listener[] {
  return lines.flatMap((line) => {
    const [, local = "", , state, , , , , , inode = ""] = line.trim().split(/\s+/);
    const port = /^(?:[0-9A-F]{8}|[0-9A-F]{32}):([0-9A-F]{4})$/.exec(local)?.[1];
    if (port === undefined || state !== "0A" || !/^\d{1,12}$/.test(inode)) return [];
    return [{ port: Number.parseInt(port, 16), inode }];
  });
}

/** 32 hex digits as RFC 5952 text; an IPv4-mapped address as IPv4. */
export function ipv6Text(hex: string): string {
  const mapped = /^0{20}f{4}([0-9a-f]{8})$/.exec(hex);
  if (mapped?.[1] !== undefined)
    return (mapped[1].match(/../g) ?? []).map((byte) => Number.parseInt(byte, 16)).join(".");
  return new URL(`http://[${(hex.match(/.{4}/g) ?? []).join(":")}]`).hostname.slice(1, -1);
}
