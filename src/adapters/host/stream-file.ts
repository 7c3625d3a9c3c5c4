/** Reads files of any size from a host, in constant memory. */
import type { Host } from "./host.ts";

/** Many callers need no more than this. */
const firstPartBytes = 64 << 10;
const leastPartBytes = 256 << 10;
/** Below the limit for one answer of a host. */
const mostPartBytes = 4 << 20;
const partsUnderWay = 3;

/** Sizes in bytes, by name; empty when there is no such folder. @throws QuorateError E_HOST_* */
export async function filesIn(host: Host, path: string): Promise<ReadonlyMap<string, number>> {
  let files: ReadonlyMap<string, number> = new Map();
  await host.act([{ do: "list-files", path, answer: (found) => (files = found) }]);
  return files;
}

/**
 * The first part is small and comes alone. Once the caller asks for more, several are under way, and they grow with
 * what has been read. So a caller that stops early has fetched little in vain.
 * @param start the offset to begin at
 * @throws QuorateError E_HOST_*
 */
export async function* streamFile(host: Host, path: string, start = 0): AsyncGenerator<Uint8Array> {
  let requested = 0;
  const request = (length: number): Part => {
    const bytes = readPart(host, path, start + requested, length);
    bytes.catch(() => undefined); // The caller may stop before it needs this part.
    requested += length;
    return { length, bytes };
  };
  const parts = [request(firstPartBytes)];
  for (let part = parts.shift(); part !== undefined; part = parts.shift()) {
    const bytes = await part.bytes;
    yield bytes;
    if (bytes.length < part.length) return;
    while (parts.length < partsUnderWay)
      parts.push(request(Math.min(Math.max(requested, leastPartBytes), mostPartBytes)));
  }
}

interface Part {
  /** As requested. Fewer bytes come at the end of the file. */
  readonly length: number;
  readonly bytes: Promise<Uint8Array>;
}

async function readPart(host: Host, path: string, offset: number, length: number): Promise<Uint8Array> {
  let part: Uint8Array = new Uint8Array();
  await host.act([{ do: "read-part", path, offset, length, answer: (bytes) => (part = bytes) }]);
  return part;
}
