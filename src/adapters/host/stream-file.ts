/** Reads files of any size from a host, in constant memory. */
import type { Host } from "./host.js";

/** Below the limit for one answer of a host. */
const partBytes = 4 << 20;

/** Sizes in bytes, by name; empty when there is no such folder. @throws QuorateError E_HOST_* */
export async function filesIn(host: Host, path: string): Promise<ReadonlyMap<string, number>> {
  let files: ReadonlyMap<string, number> = new Map();
  await host.act([{ do: "list-files", path, answer: (found) => (files = found) }]);
  return files;
}

/** The next part is requested while the caller works on this one. @throws QuorateError E_HOST_* */
export async function* streamFile(host: Host, path: string): AsyncGenerator<Uint8Array> {
  const partAt = async (offset: number): Promise<Uint8Array> => {
    let part: Uint8Array = new Uint8Array();
    await host.act([{ do: "read-part", path, offset, length: partBytes, answer: (bytes) => (part = bytes) }]);
    return part;
  };
  let part = await partAt(0);
  for (let offset = partBytes; part.length === partBytes; offset += partBytes) {
    const next = partAt(offset);
    next.catch(() => undefined); // The caller may stop before it needs this part.
    yield part;
    part = await next;
  }
  yield part;
}
