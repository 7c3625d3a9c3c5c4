/** SHA-256 on a second core. A snapshot is hashed as it comes and as it is stored, and each can keep a core busy. */
import { on } from "node:events";
import { Worker } from "node:worker_threads";
import type { Chunks } from "../../adapters/vault/vault.ts";

const slotBytes = 1 << 20;
const slots = 4;

/** It is text, since the executable has no file for it. A length of zero asks for the digest. */
const program = `
  const { parentPort, workerData } = require("node:worker_threads");
  const hash = require("node:crypto").createHash("sha256");
  parentPort.on("message", ({ start, length }) => {
    hash.update(new Uint8Array(workerData, start, length));
    parentPort.postMessage(length === 0 ? hash.digest("hex") : "");
  });`;

/** Passes the content on unchanged. @param onDigest called after the last chunk, with the digest in hex */
export async function* digestedInThread(content: Chunks, onDigest: (hex: string) => void): AsyncGenerator<Uint8Array> {
  const ring = new Uint8Array(new SharedArrayBuffer(slots * slotBytes));
  const worker = new Worker(program, { eval: true, workerData: ring.buffer, execArgv: [] });
  const answers = on(worker, "message");
  let sent = 0;
  let answered = 0;
  let filled = 0;
  let last = "";
  async function untilOpen(most: number): Promise<void> {
    for (; sent - answered > most; answered += 1) [last] = (await answers.next()).value as [string];
  }
  const start = (): number => (sent % slots) * slotBytes;
  async function send(): Promise<void> {
    worker.postMessage({ start: start(), length: filled }, []);
    sent += 1;
    filled = 0;
    await untilOpen(slots - 1);
  }
  try {
    for await (const chunk of content) {
      for (let at = 0; at < chunk.length;) {
        const piece = chunk.subarray(at, at + slotBytes - filled);
        ring.set(piece, start() + filled);
        filled += piece.length;
        at += piece.length;
        if (filled === slotBytes) await send();
      }
      yield chunk;
    }
    if (filled > 0) await send();
    await send();
    await untilOpen(0);
    onDigest(last);
  } finally {
    await worker.terminate();
  }
}
