/** Measures for how long a client that tries a write every 300 ms cannot write. */
import { setTimeout as pause } from "node:timers/promises";
import { openClient } from "../test/etcd-client/client.ts";
import type { Identity } from "./anchors/raw-read.ts";

const intervalMs = 300;
/** A write may take longer than the interval; the next one is sent meanwhile. */
const deadlineMs = 2_000;
const giveUpMs = 300_000;

export interface Writes {
  /** When each write was acknowledged, as `performance.now()`, in order. */
  readonly acknowledged: readonly number[];
  /** @returns when the first write that was sent after this time was acknowledged @throws Error after five minutes */
  firstAfter(time: number): Promise<number>;
  stop(): Promise<void>;
}

/** Each try has new connections, and goes to all members at once, so that no back-off adds to the result. */
export function keepWriting(urls: readonly string[], identity: Identity | undefined): Writes {
  const writes: { sent: number; done: number }[] = [];
  const open = new Set<Promise<void>>();
  const writeTo = async (url: string): Promise<void> => {
    const client = openClient(url, { tls: async () => identity, deadline: deadlineMs });
    await client.kv.put("bench/outage", "written").finally(() => client.close());
  };
  const tryOnce = (): void => {
    const sent = performance.now();
    const tries = urls.map(writeTo);
    Promise.any(tries).then(
      () => writes.push({ sent, done: performance.now() }),
      () => undefined,
    );
    const ended: Promise<void> = Promise.allSettled(tries).then(() => void open.delete(ended));
    open.add(ended);
  };
  const timer = setInterval(tryOnce, intervalMs);
  tryOnce();
  return {
    get acknowledged() {
      return writes.map(({ done }) => done);
    },
    async firstAfter(time) {
      const end = performance.now() + giveUpMs;
      while (performance.now() < end) {
        const first = writes.find(({ sent }) => sent >= time);
        if (first !== undefined) return first.done;
        await pause(20);
      }
      throw new Error(`no write succeeded at ${urls.join(", ")}`);
    },
    async stop() {
      clearInterval(timer);
      await Promise.all(open);
    },
  };
}

/** For a cluster that takes no writes. @returns milliseconds from the start of `act` to the first write */
export async function untilFirstWrite(
  urls: readonly string[],
  identity: Identity | undefined,
  act: () => Promise<unknown>,
): Promise<number> {
  const begin = performance.now();
  const writes = keepWriting(urls, identity);
  try {
    await act();
    return (await writes.firstAfter(begin)) - begin;
  } finally {
    await writes.stop();
  }
}

/** For a cluster that takes writes. @returns milliseconds of the longest time between two writes while `act` runs */
export async function outageDuring(
  urls: readonly string[],
  identity: Identity | undefined,
  act: () => Promise<unknown>,
): Promise<number> {
  const writes = keepWriting(urls, identity);
  try {
    await writes.firstAfter(0);
    await act();
    await writes.firstAfter(performance.now());
    const times = writes.acknowledged;
    return Math.max(...times.slice(1).map((time, index) => time - (times[index] ?? time)));
  } finally {
    await writes.stop();
  }
}
