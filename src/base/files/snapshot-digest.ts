import { createHash } from "node:crypto";
import { createReadStream } from "node:fs";
import { stat } from "node:fs/promises";
import { buffer } from "node:stream/consumers";

/** etcd appends the SHA-256 of the database to a snapshot. */
export const digestBytes = 32;

/** Whether the last 32 bytes of a file are the SHA-256 of the others. */
export async function endsWithDigest(path: string, onHashed?: (bytes: number) => void): Promise<boolean> {
  const end = (await stat(path)).size - digestBytes;
  if (end <= 0) return false;
  const hash = createHash("sha256");
  const content = createReadStream(path, { end: end - 1, highWaterMark: 1 << 20 });
  for await (const chunk of content) {
    hash.update(chunk as Buffer);
    onHashed?.(content.bytesRead);
  }
  return hash.digest().equals(await buffer(createReadStream(path, { start: end })));
}
