import { open, type FileHandle } from "node:fs/promises";

const batchBytes = 1 << 20;
const syncAfterBytes = 32 << 20;

/**
 * Create a file with mode 0600 from a stream, in constant memory. Fails when the file exists.
 * @param durable sync it to disk; most of that happens while it is written
 */
export async function writeStream(
  path: string,
  content: AsyncIterable<Uint8Array> | Iterable<Uint8Array>,
  { durable = false } = {},
): Promise<void> {
  const file = await open(path, "wx", 0o600);
  let [writing, syncing] = [Promise.resolve(), Promise.resolve()];
  let [held, unsynced] = [0, 0];
  const batch: Uint8Array[] = [];
  try {
    for await (const chunk of content) {
      batch.push(chunk);
      held += chunk.length;
      if (held < batchBytes) continue;
      await writing;
      writing = awaitedLater(writeAll(file, batch.splice(0), held));
      [held, unsynced] = [0, unsynced + held];
      if (!durable || unsynced < syncAfterBytes) continue;
      await syncing;
      [syncing, unsynced] = [awaitedLater(file.datasync()), 0];
    }
    await Promise.all([writing, syncing]);
    await writeAll(file, batch, held);
    if (durable) await file.sync();
  } finally {
    await file.close();
  }
}

/** A full disk takes a part of a write without an error, and reports it for the rest. */
async function writeAll(file: FileHandle, chunks: readonly Uint8Array[], bytes: number): Promise<void> {
  const { bytesWritten } = await file.writev(chunks);
  if (bytesWritten < bytes) await file.writeFile(Buffer.concat(chunks).subarray(bytesWritten));
}

/** Keeps Node from ending the process when this promise rejects before it is awaited. */
export function awaitedLater<T>(work: Promise<T>): Promise<T> {
  work.catch(() => undefined);
  return work;
}
