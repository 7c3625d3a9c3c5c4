import * as fc from "fast-check";
import { expect, test } from "vitest";
import { EtcdError } from "../../src/adapters/etcd/cluster.ts";
import type { Kv } from "../../src/adapters/etcd/keys/api.ts";
import { bytesOf, prefixRange } from "../../src/adapters/etcd/keys/bytes.ts";
import { KeyValue, type KeyValue as Stored } from "../../src/adapters/etcd/proto/kv.ts";
import { RangeResponse } from "../../src/adapters/etcd/proto/rpc.ts";
import { keyPages } from "../../src/data/keys/key-pages.ts";

const textOf = (bytes: Uint8Array) => Buffer.from(bytes).toString("latin1");

/** Four of these fill a page. */
const value = new Uint8Array(2 << 20);

/** Answers as etcd does, and adds up the keys that etcd would count. */
function etcdWith(names: readonly string[]) {
  const sorted = [...new Set(names)].sort();
  const stored = (name: string): Stored => ({ ...KeyValue.create(), key: Buffer.from(name, "latin1"), value });
  const work = { counted: 0, requests: 0 };
  const range: Kv["range"] = async (key, { rangeEnd = "", limit = 0n } = {}) => {
    const start = textOf(bytesOf(key));
    const end = textOf(bytesOf(rangeEnd));
    const inRange = sorted.filter((name) => name >= start && (end === "\0" || name < end));
    work.counted += inRange.length;
    work.requests += 1;
    const kvs = inRange.slice(0, Number(limit)).map(stored);
    return { ...RangeResponse.create(), kvs, more: kvs.length < inRange.length, count: BigInt(inRange.length) };
  };
  return { sorted, work, range };
}

function pagesBelow(kv: Pick<Kv, "range">, prefix: string) {
  return keyPages(kv, { ...prefixRange(Buffer.from(prefix, "latin1")), revision: 1n, keysOnly: false }, (error) => {
    throw error;
  });
}

async function namesBelow(kv: Pick<Kv, "range">, prefix: string) {
  const names: string[] = [];
  for await (const page of pagesBelow(kv, prefix)) names.push(...page.map(({ key }) => textOf(key)));
  return names;
}

test("the pages have each key of the prefix once and in order, whatever bytes the keys have", async () => {
  const unit = fc.constantFrom("\0", "\u0001", "a", "\u00fe", "\u00ff");
  const names = fc.array(fc.string({ unit, minLength: 1, maxLength: 7 }), { minLength: 600, maxLength: 1500 });
  const property = fc.asyncProperty(names, fc.string({ unit, maxLength: 1 }), async (all, prefix) => {
    const etcd = etcdWith(all);
    expect(await namesBelow(etcd, prefix)).toEqual(etcd.sorted.filter((name) => name.startsWith(prefix)));
  });
  await fc.assert(property, { numRuns: 25 });
});

test("etcd counts far fewer keys than if each page reached to the end of the range", async () => {
  const count = 4_000;
  const etcd = etcdWith(Array.from({ length: count }, (_, number) => `/app/${String(number).padStart(6, "0")}`));
  expect(await namesBelow(etcd, "/app/")).toHaveLength(count);
  const pages = count / 4;
  expect(etcd.work.counted).toBeLessThan((pages * count) / 2 / 10);
  expect(etcd.work.requests).toBeLessThan(1.5 * pages);
});

test("the next page is asked for before the caller has finished one, and its failure waits for the caller", async () => {
  const etcd = etcdWith(Array.from({ length: 40 }, (_, number) => `/app/${number}`));
  let asked = 0;
  const range: Kv["range"] = (key, options) => {
    asked += 1;
    return asked === 1 ? etcd.range(key, options) : Promise.reject(new EtcdError("status", "compacted", 11));
  };
  const pages = pagesBelow({ range }, "");
  expect((await pages.next()).value).toHaveLength(32);
  expect(asked).toBe(2);
  await expect(pages.next()).rejects.toThrow("compacted");
});
