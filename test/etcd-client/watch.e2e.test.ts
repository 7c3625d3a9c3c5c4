/** @module-tag promise/versions */
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { openClient, prefixEnd, type EtcdClient, type WatchBatch, type WatchOptions } from "./client.ts";
import type { EtcdError } from "../../src/adapters/etcd/cluster.ts";
import { testedVersions } from "../support/etcd-binaries.ts";
import { realEtcd, type RealEtcd } from "../support/real-etcd.ts";
import { until } from "../support/until.ts";

const text = (bytes: Uint8Array | undefined): string => Buffer.from(bytes ?? []).toString();

describe.each(testedVersions)("a watch on etcd %s", (version) => {
  let etcd: RealEtcd;
  /** Only for watches. It closes a connection after half a second without data, to keep the tests short. */
  let client: EtcdClient;
  /** For all other calls, with default timeouts, so that they succeed on a slow machine. */
  let defaultClient: EtcdClient;

  beforeAll(async () => {
    etcd = await realEtcd({
      version,
      args: [version.startsWith("3.4") ? "" : "--experimental-watch-progress-notify-interval=200ms"].filter(Boolean),
    });
    client = openClient(etcd.members[0]?.clientUrl ?? "", {
      tls: async () => etcd.tls,
      timeouts: { connect: 5_000, keepalive: 500, answer: 500 },
    });
    defaultClient = openClient(client.url, { tls: async () => etcd.tls });
  });
  afterAll(async () => {
    await client?.close();
    await defaultClient?.close();
    await etcd?.remove();
  });

  /** A watch that collects events until it is stopped. */
  function follow(key: string, options: WatchOptions = {}) {
    const controller = new AbortController();
    const batches: WatchBatch[] = [];
    const interruptions: EtcdError[] = [];
    const done = (async () => {
      const all = {
        signal: controller.signal,
        onInterruption: (reason: EtcdError) => interruptions.push(reason),
        ...options,
      };
      for await (const batch of client.watch(key, all)) batches.push(batch);
    })();
    done.catch(() => undefined);
    const received = (): string[] =>
      batches.flatMap(({ events }) =>
        events.map(({ type, kv }) => `${type === 0 ? "put" : "delete"} ${text(kv?.key)}=${text(kv?.value)}`),
      );
    const stop = (): Promise<void> => {
      controller.abort();
      return done;
    };
    return { received, batches, interruptions, done, stop };
  }

  it("returns every change from a revision on, in order, with the previous value", async () => {
    const { header } = await defaultClient.kv.put("a/1", "x");
    await defaultClient.kv.put("a/1", "y");
    const watch = follow("a/", { rangeEnd: prefixEnd("a/"), startRevision: header?.revision ?? 0n, prevKv: true });
    await defaultClient.kv.deleteRange("a/1");
    await until(() => watch.received().length === 3);
    expect(watch.received()).toEqual(["put a/1=x", "put a/1=y", "delete a/1="]);
    expect(text(watch.batches.at(-1)?.events.at(-1)?.prevKv?.value)).toBe("y");
    await watch.stop();
  });

  it("returns only new changes without a start revision", async () => {
    await defaultClient.kv.put("b", "before");
    const watch = follow("b");
    let turn = 0;
    await until(async () => {
      await defaultClient.kv.put("b", `now ${(turn += 1)}`);
      return watch.received().length > 0;
    });
    expect(watch.received()).not.toContain("put b=before");
    await watch.stop();
  });

  it("omits filtered events", async () => {
    const { header } = await defaultClient.kv.put("f", "1");
    const watch = follow("f", { startRevision: header?.revision ?? 0n, filters: [0] });
    await defaultClient.kv.put("f", "2");
    await defaultClient.kv.deleteRange("f");
    await until(() => watch.received().length > 0);
    expect(watch.received()).toEqual(["delete f="]);
    await watch.stop();
  });

  it("ends when the reader leaves the loop", async () => {
    const { header } = await defaultClient.kv.put("l", "1");
    for await (const batch of client.watch("l", { startRevision: header?.revision ?? 0n })) {
      expect(batch.revision).toBe(header?.revision);
      break;
    }
    await defaultClient.kv.put("l", "2");
  });

  it("returns every change exactly once when the member is restarted or killed", async () => {
    const [member] = etcd.members;
    const { header } = await defaultClient.kv.put("r", "0");
    const watch = follow("r", { startRevision: header?.revision ?? 0n });
    const expected = ["put r=0"];
    for (let turn = 1; turn <= 3; turn += 1) {
      await until(() => watch.received().length === expected.length);
      if (turn === 2) await member?.kill();
      else await member?.stop();
      member?.start();
      await etcd.ready();
      for (const part of ["x", "y"]) {
        await defaultClient.kv.put("r", `${turn}${part}`);
        expected.push(`put r=${turn}${part}`);
      }
    }
    await until(() => watch.received().length >= expected.length);
    expect(watch.received()).toEqual(expected);
    expect(watch.interruptions.length).toBeGreaterThanOrEqual(3);
    await watch.stop();
  });

  it("keeps its first start revision when the member restarts before any change", async () => {
    const [member] = etcd.members;
    const watch = follow("n");
    // There is no direct sign that the watch has started. A later watch that returns an event confirms it.
    const other = await defaultClient.kv.put("other", "1");
    for await (const _ of client.watch("other", { startRevision: other.header?.revision ?? 0n })) break;
    await member?.stop();
    member?.start();
    await etcd.ready();
    const writer = openClient(client.url, { tls: async () => etcd.tls });
    await writer.kv.put("n", "first");
    await writer.close();
    await until(() => watch.received().length > 0);
    expect(watch.received()).toEqual(["put n=first"]);
    await watch.stop();
  });

  it("continues after the member was paused", async () => {
    const [member] = etcd.members;
    const { header } = await defaultClient.kv.put("z", "0");
    const watch = follow("z", { startRevision: header?.revision ?? 0n });
    await until(() => watch.received().length === 1);
    await member?.pause();
    await until(() => watch.interruptions.length > 0);
    member?.resume();
    await until(async () => (await defaultClient.kv.put("z", "1").catch(() => undefined)) !== undefined);
    await until(() => watch.received().includes("put z=1"));
    await watch.stop();
  });

  it("throws CompactedError when its start revision is compacted", async () => {
    const { header } = await defaultClient.kv.put("h", "1");
    await defaultClient.kv.put("h", "2");
    const compacted = (await defaultClient.kv.put("h", "3")).header?.revision ?? 0n;
    await defaultClient.kv.compact(compacted);
    const watch = follow("h", { startRevision: header?.revision ?? 0n });
    await expect(watch.done).rejects.toMatchObject({ name: "CompactedError", compactRevision: compacted, status: 11 });
  });

  it("misses no change silently when history is compacted while it is disconnected", async () => {
    const [member] = etcd.members;
    const { header } = await defaultClient.kv.put("w", "1");
    const watch = follow("w", { startRevision: header?.revision ?? 0n });
    await until(() => watch.received().length === 1);
    // The watch loses its connection while another client continues to write, as after a network failure.
    await member?.pause();
    await until(() => watch.interruptions.length > 0);
    member?.resume();
    const writer = openClient(client.url, { tls: async () => etcd.tls });
    try {
      const changes: bigint[] = [];
      for (let turn = 2; turn < 5; turn += 1)
        changes.push((await writer.kv.put("w", `${turn}`)).header?.revision ?? 0n);
      await writer.kv.compact(changes.at(-1) ?? 0n);
    } finally {
      await writer.close();
    }
    // Either the watch resumed in time and received all changes, or it throws. It never skips a change.
    const outcome = await Promise.race([
      watch.done.catch((error: Error) => error.name),
      until(() => watch.received().length === 4).then(() => "complete"),
    ]);
    expect(["CompactedError", "complete"]).toContain(outcome);
    if (outcome === "complete") await watch.stop();
  });

  it("fails immediately when the member is unreachable at the first attempt", async () => {
    const unreachable = openClient("https://127.0.0.1:1", { tls: async () => etcd.tls });
    await expect(unreachable.watch("x").next()).rejects.toMatchObject({ kind: "refused", sent: false });
    await unreachable.close();
  });

  it("reports its progress on request", async () => {
    if (version.startsWith("3.4")) {
      // In 3.4 the interval is always ten minutes, so the test only checks that etcd accepts the option.
      const { header } = await defaultClient.kv.put("g", "1");
      const watch = follow("g", { progressNotify: true, startRevision: header?.revision ?? 0n });
      await until(() => watch.received().length === 1);
      await watch.stop();
      return;
    }
    const watch = follow("g", { progressNotify: true });
    const { header } = await defaultClient.kv.put("elsewhere", "1");
    await until(() =>
      watch.batches.some(({ events, revision }) => events.length === 0 && revision >= (header?.revision ?? 0n)),
    );
    expect(watch.received()).toEqual([]);
    await watch.stop();
  });
});
