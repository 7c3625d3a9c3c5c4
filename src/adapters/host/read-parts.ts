/** Learns something of a large file on a host without fetching it. */
import type { Host, HostAction } from "./host.ts";

/** One round trip. Each part has less than 8 MiB, and ends where the file does. @throws QuorateError E_HOST_* */
export async function partsOf(
  host: Host,
  path: string,
  parts: readonly { readonly offset: number; readonly length: number }[],
): Promise<Uint8Array[]> {
  const found: Uint8Array[] = [];
  await host.act(
    parts.map((part, index): HostAction => ({
      do: "read-part",
      path,
      ...part,
      answer: (bytes) => (found[index] = bytes),
    })),
  );
  return found;
}

/**
 * @param patterns extended regular expressions for bytes, none of which is zero or a line's end; a dot
 *   also matches a line's end
 * @returns false also when that cannot be told
 * @throws QuorateError E_HOST_*
 */
export async function hasNoMatch(
  host: Host,
  path: string,
  names: readonly string[],
  patterns: readonly string[],
): Promise<boolean> {
  if (names.length === 0) return true;
  let hasNone = false;
  await host.act([{ do: "search-files", path, names, patterns, answer: (none) => (hasNone = none) }]);
  return hasNone;
}
