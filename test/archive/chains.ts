/** Chains without etcd. The backup has revision 7, and each later revision puts its own number. */
import { readChain } from "../../src/data/archive/chain.ts";
import { contentsIn } from "../../src/data/archive/contents.ts";
import type { Content } from "../../src/data/archive/transactions.ts";
import { writeSegment } from "../../src/data/archive/write-segment.ts";
import { Event, KeyValue } from "../../src/adapters/etcd/proto/kv.ts";
import type { Vault } from "../../src/adapters/vault/vault.ts";
import { QuorateError } from "../../src/base/errors/errors.ts";
import type { Backup } from "../../src/data/backup/backup.ts";
import { readCatalogue } from "../../src/data/backup/catalogue.ts";
import { chooseBackup } from "../../src/data/backup/choose.ts";
import type { Store } from "../../src/data/backup/store.ts";
import { putBackup, storeWith } from "../backup/stores.ts";

export const range = (first: number, last: number) => Array.from({ length: last - first + 1 }, (_, n) => first + n);

/** @param delayMs revision R was received at R seconds, and this much later */
export function contentOf(first: number, last: number, delayMs = 0): Content {
  const transactions = range(first, last).map((number) => {
    const kv = KeyValue.create({ key: Buffer.from("k"), value: Buffer.from(`${number}`), modRevision: BigInt(number) });
    return { revision: BigInt(number), seenAt: number * 1000 + delayMs, events: [Event.create({ kv })] };
  });
  return { transactions, leases: new Map() };
}

/** A vault as a program for the first release wrote it: without the optional members. */
export function memoryVault(url = "memory"): Vault & { objects: Map<string, Buffer> } {
  const objects = new Map<string, Buffer>();
  return {
    url,
    objects,
    async create(name, content) {
      const chunks = [];
      for await (const chunk of content) chunks.push(chunk);
      if (objects.has(name)) return "exists";
      objects.set(name, Buffer.concat(chunks));
      return "created";
    },
    async *read(name) {
      yield objects.get(name) ?? Promise.reject(new QuorateError("E_VAULT", `cannot read ${name}`));
    },
    list: async (folder) =>
      [...objects]
        .filter(([name]) => name.startsWith(folder))
        .map(([name, { length }]) => ({ name, size: length, modifiedAt: 0 })),
    isLocked: async () => false,
    remove: async (name) => void objects.delete(name),
    sweep: async () => undefined,
    close: async () => undefined,
  };
}

/** @param vaults instead of those of the settings */
export async function chainWith(settings: object = {}, vaults?: Vault[]) {
  const opened = await storeWith(settings);
  const store: Store = { ...opened.store, vaults: vaults ?? opened.store.vaults };
  await putBackup(store, 1);
  const backup = chooseBackup(await readCatalogue(store));
  /** One segment for each revision, unless `each` is larger. */
  async function write(first: number, last: number, { epoch = 1, each = 1, delayMs = 0, to = store.vaults } = {}) {
    for (let from = first; from <= last; from += each) {
      const content = contentOf(from, Math.min(last, from + each - 1), delayMs);
      for (const failure of (await writeSegment(store, to, backup, epoch, content)).values()) throw failure;
    }
  }
  return { store, backup, write, folder: opened.folder, world: { backups: async () => store } };
}

/** The values that a replay would apply, in order. @param between runs after each content */
export async function valuesIn(store: Store, backup: Backup, between = async (): Promise<unknown> => undefined) {
  const chain = await readChain(backup);
  const values: number[] = [];
  for await (const { transactions } of contentsIn(store, chain, { first: 8n, last: chain.end })) {
    for (const { revision, events } of transactions)
      if (revision === BigInt(8 + values.length))
        values.push(Number(Buffer.from(events[0]?.kv?.value ?? []).toString()));
    await between();
  }
  return values;
}
