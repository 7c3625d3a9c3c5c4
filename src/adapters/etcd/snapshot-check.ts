/** A snapshot ends with the SHA-256 of its other bytes (v3rpc/maintenance.go). */
import { createHash } from "node:crypto";
import { EtcdError } from "./cluster.ts";
import { grpcStatus } from "./transport/status.ts";

const digestBytes = 32;

/**
 * Passes on every byte, also the digest, because `snapshot restore` checks it.
 * @param onWhole gets the SHA-256 of all bytes in hex, which costs no second pass over them
 * @throws EtcdError with status DATA_LOSS when the digest does not match
 */
export async function* checkDigest(
  snapshot: AsyncIterable<Uint8Array>,
  onWhole?: (sha256: string) => void,
): AsyncGenerator<Uint8Array, void, undefined> {
  const hash = createHash("sha256");
  // The last 32 bytes received may be the digest, so they are hashed only when more data follows.
  let tail: Uint8Array = Buffer.alloc(0);
  for await (const chunk of snapshot) {
    const isLong = chunk.length >= digestBytes;
    if (isLong) hash.update(tail);
    const joined: Uint8Array = isLong ? chunk : Buffer.concat([tail, chunk]);
    const rest = Math.max(0, joined.length - digestBytes);
    hash.update(joined.subarray(0, rest));
    tail = joined.subarray(rest);
    yield chunk;
  }
  if (!hash.copy().digest().equals(tail))
    throw new EtcdError("status", "the snapshot does not match its own checksum", grpcStatus.DATA_LOSS);
  onWhole?.(hash.update(tail).digest("hex"));
}
