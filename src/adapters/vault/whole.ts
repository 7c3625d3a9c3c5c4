import { QuorateError } from "../../base/errors/errors.ts";
import type { Chunks } from "./vault.ts";

/** Read a stream into memory. @throws QuorateError E_BACKUP_DAMAGED when it is longer than the limit */
export async function wholeOf(content: Chunks, limitBytes: number): Promise<Buffer> {
  const chunks: Uint8Array[] = [];
  let bytes = 0;
  for await (const chunk of content) {
    bytes += chunk.length;
    if (bytes > limitBytes)
      throw new QuorateError("E_BACKUP_DAMAGED", `the backup location sent more than ${limitBytes} bytes`);
    chunks.push(chunk);
  }
  return Buffer.concat(chunks);
}
