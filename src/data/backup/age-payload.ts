/** The payload of an age v1 file (c2sp.org/age), by node:crypto, which is many times faster than the age library. */
import { createCipheriv, createDecipheriv, hkdfSync, randomBytes } from "node:crypto";
import type { Chunks } from "../../adapters/vault/vault.ts";
import { blocksOf } from "./blocks.ts";
import type { Envelope, Keyring } from "./store.ts";

const [blockBytes, authTagLength, saltBytes] = [64 << 10, 16, 16];
const headerLimitBytes = 1 << 20;

const payloadKey = (fileKey: Uint8Array, salt: Uint8Array): Buffer =>
  Buffer.from(hkdfSync("sha256", fileKey, salt, "payload", 32));

function nonceOf(counter: number, last: boolean): Buffer {
  const nonce = Buffer.alloc(12);
  nonce.writeUIntBE(counter, 5, 6);
  nonce[11] = Number(last);
  return nonce;
}

/** Bytes up to the end of the line with the header's MAC; undefined when that line is not there yet. */
export function headerLength(file: Buffer): number | undefined {
  const mac = file.indexOf("\n--- ");
  return (mac >= 0 && file.indexOf("\n", mac + 1) + 1) || undefined;
}

export async function* encrypted(content: Chunks, { header, fileKey }: Envelope): AsyncGenerator<Uint8Array> {
  const salt = randomBytes(saltBytes);
  const key = payloadKey(fileKey, salt);
  yield Buffer.concat([header, salt]);
  let counter = 0;
  for await (const { block, last } of blocksOf(content, blockBytes)) {
    const cipher = createCipheriv("chacha20-poly1305", key, nonceOf(counter++, last), { authTagLength });
    yield cipher.update(block);
    cipher.final();
    yield cipher.getAuthTag();
  }
}

/** Yields only authenticated blocks. @throws Error when the file was changed, cut or re-ordered */
export async function* decrypted(file: Chunks, keys: Pick<Keyring, "fileKey">): AsyncGenerator<Uint8Array> {
  let key: Buffer | undefined;
  async function* payload(): AsyncGenerator<Uint8Array> {
    let start = Buffer.alloc(0);
    for await (const chunk of file) {
      if (key !== undefined) yield chunk;
      else if (start.length > headerLimitBytes) return;
      else {
        start = Buffer.concat([start, chunk]);
        const end = headerLength(start) ?? Infinity;
        if (start.length < end + saltBytes) continue;
        key = payloadKey(await keys.fileKey(start.subarray(0, end)), start.subarray(end, end + saltBytes));
        yield start.subarray(end + saltBytes);
      }
    }
  }
  let counter = 0;
  for await (const { block, last } of blocksOf(payload(), blockBytes + authTagLength)) {
    if (key === undefined) throw new Error("it has no age header");
    const cipher = createDecipheriv("chacha20-poly1305", key, nonceOf(counter++, last), { authTagLength });
    cipher.setAuthTag(block.subarray(-authTagLength));
    const plain = cipher.update(block.subarray(0, -authTagLength));
    cipher.final();
    yield plain;
  }
}
