/** @module-tag slow */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { generateX25519Identity, identityToRecipient } from "age-encryption";
import { expect, test } from "vitest";
import { readChain } from "../../src/data/archive/chain.ts";
import { levelVaults } from "../../src/data/archive/copy-chain.ts";
import { mergeChain } from "../../src/data/archive/merge.ts";
import { positionIn } from "../../src/data/archive/position.ts";
import { revisionAt } from "../../src/data/archive/revision-at.ts";
import type { Vault } from "../../src/adapters/vault/vault.ts";
import { QuorateError } from "../../src/base/errors/errors.ts";
import { mergeChains } from "../../src/jobs/archive/merge.ts";
import { storeWith } from "../backup/stores.ts";
import { chainWith, memoryVault, range, valuesIn } from "./chains.ts";

/** Revisions 8 to 29 in one segment each, of which 8 to 17 can be merged. */
async function inMemory(last = 29) {
  const vault = memoryVault();
  const chain = await chainWith({}, [vault]);
  await chain.write(8, last);
  const warnings: string[] = [];
  const warn = ({ message }: Error) => void warnings.push(message);
  return {
    ...chain,
    vault,
    warnings,
    merge: (through: Vault = vault, isComplete = true) =>
      mergeChain(chain.store, through, chain.backup, { isComplete, warn }),
    values: (between?: () => Promise<unknown>) => valuesIn(chain.store, chain.backup, between),
    names: (part = "") =>
      [...vault.objects.keys()].filter((name) => name.startsWith("archive/") && name.includes(part)),
  };
}

test("a machine without an identity merges encrypted segments of several writers, and keeps their times", async () => {
  const identity = await generateX25519Identity();
  const encrypt = { recipients: [await identityToRecipient(identity)] };
  const { backup, write, folder } = await chainWith({ encrypt });
  await write(8, 17, { each: 2 });
  await write(15, 32, { epoch: 2, delayMs: 900 });
  const { world } = await storeWith({ encrypt }, {}, folder);
  expect(await mergeChains(world)).toMatchObject({ chains: [{ read: 11, written: 1, removed: 22 }], problems: [] });
  await expect(valuesIn(await world.backups(), backup)).rejects.toMatchObject({ code: "E_BACKUP_KEY" });
  writeFileSync(join(folder, "identity"), identity, { mode: 0o600 });
  const { store } = await storeWith({ encrypt }, { identities: [join(folder, "identity")] }, folder);
  expect(await valuesIn(store, backup)).toEqual(range(8, 32));
  const chain = await readChain(backup);
  expect(chain.segments.length).toBe(13);
  expect(await revisionAt(store, chain, 16_000)).toMatchObject({ revision: 16n });
  expect(await revisionAt(store, chain, 19_000)).toMatchObject({ revision: 18n });
  expect(await mergeChains(world)).toEqual({ chains: [], problems: [] });
});

test("a merge that is killed at any change loses nothing, and the next one ends in the same place", async () => {
  const { vault, merge, values, names, warnings } = await inMemory();
  const before = new Map(vault.objects);
  await merge();
  const end = names().sort();
  expect(end).toHaveLength(2 * 13);
  for (let changes = 0; changes < 22; changes += 1) {
    vault.objects.clear();
    for (const [name, bytes] of before) vault.objects.set(name, bytes);
    let left = changes;
    const unlessKilled = () => ((left -= 1) < 0 ? Promise.reject(new Error("killed")) : Promise.resolve());
    const create: Vault["create"] = (name, content) => unlessKilled().then(() => vault.create(name, content));
    const remove = (name: string) => unlessKilled().then(() => vault.remove(name));
    await expect(merge({ ...vault, create, remove })).rejects.toThrow("killed");
    if (changes % 5 < 2) expect(await values()).toEqual(range(8, 29));
    await merge();
    expect(names().sort()).toEqual(end);
  }
  expect(warnings).toEqual([]);
});

test("a reader continues when a merge removes the segments that it has listed", async () => {
  const { merge, values, names } = await inMemory(45);
  let merging: Promise<unknown> | undefined;
  expect(await values(() => (merging ??= merge()))).toEqual(range(8, 45));
  expect(names()).toHaveLength(2 * 13);
});

test("a listing that misses both the merged segment and those that it replaces is repeated", async () => {
  const { vault, merge, backup } = await inMemory();
  await merge();
  const { list } = vault;
  vault.list = async (folder) => {
    vault.list = list;
    return (await list(folder)).filter(({ name }) => !name.includes(".merged"));
  };
  expect(await readChain(backup)).toMatchObject({ end: 29n, afterGap: undefined });
});

test("merges of different groups run beside each other and a writer", async () => {
  const { merge, write, values, warnings, names } = await inMemory();
  const later = async (last: number) => write(last - 4, last).then(() => merge());
  await Promise.all([merge(), merge(), later(34).then(() => Promise.all([merge(), later(39)]))]);
  expect(await values()).toEqual(range(8, 39));
  expect(warnings).toEqual([]);
  expect(names(".events").length).toBeLessThan(16);
});

test.each(["locks", "refuses"])("a vault that %s is merged once, and cleaned when it allows that", async (how) => {
  const { vault, merge, values, names, warnings } = await inMemory();
  const remove = () => Promise.reject(new QuorateError("E_VAULT", "denied"));
  const keeping = { ...vault, remove, isLocked: async () => how === "locks" };
  const keptFor = how === "locks" ? "locked" : "denied";
  expect(await merge(keeping)).toMatchObject({ written: 1, removed: 0, keptFor });
  expect(await merge(keeping)).toMatchObject({ written: 0, removed: 0, keptFor });
  const read: string[] = [];
  const original = vault.read;
  vault.read = (name) => (read.push(name), original(name));
  expect(await values()).toEqual(range(8, 29));
  expect(read).toHaveLength(2 * 13);
  expect(await merge()).toMatchObject({ written: 0, removed: 20, keptFor: undefined });
  expect([names().length, warnings]).toEqual([2 * 13, []]);
});

const flipped = (bytes?: Buffer) => Buffer.from(bytes ?? "").map((byte, at) => byte ^ Number(at === 70)) as Buffer;

test.each<[string, (objects: Map<string, Buffer>, content: string, header: string) => unknown]>([
  ["changed", (objects, content) => objects.set(content, flipped(objects.get(content)))],
  ["cut", (objects, content) => objects.set(content, Buffer.from(objects.get(content) ?? "").subarray(0, -1))],
  ["unsigned", (objects, _, header) => objects.set(header, Buffer.from(`${objects.get(header)}`.split("\n")[0] ?? ""))],
  [
    "renamed",
    (objects, ...both) => {
      for (const name of both) objects.set(name.replace("17-", "19-"), objects.get(name) as Buffer);
      for (const name of both) objects.delete(name);
    },
  ],
])("a merged segment that is %s is refused, and replaces nothing", async (_, spoil) => {
  const { vault, merge, values, names, warnings } = await inMemory();
  await merge({ ...vault, isLocked: async () => true });
  spoil(vault.objects, ...(names(".merged") as [string, string]));
  expect(await merge()).toMatchObject({ removed: 0 });
  expect(warnings).toHaveLength(1);
  expect(await values()).toEqual(range(8, 29));
  for (const name of names("-000000000010-")) vault.objects.delete(name);
  await expect(values()).rejects.toMatchObject({ code: "E_ARCHIVE_BROKEN" });
});

test("a merge signs no segment that was changed, even where unsigned ones are accepted", async () => {
  const { vault, store, backup, values, names } = await inMemory();
  const [header = ""] = names("-000000000012-").filter((name) => name.endsWith(".jsonl"));
  vault.objects.set(header, Buffer.from(`${vault.objects.get(header)}`.replace("1970", "1971")));
  const lenient = { ...store, keys: { ...store.keys, allowUnsigned: true } };
  const { chains, problems } = await mergeChains({ backups: async () => lenient });
  expect([chains, problems]).toMatchObject([[{ written: 2, removed: 18 }], [{ code: "E_ARCHIVE_BROKEN" }]]);
  await expect(values()).rejects.toThrow("was changed after it was signed");
  expect(await valuesIn(lenient, backup)).toEqual(range(8, 29));
});

test("a gap stays a gap, and a writer continues from the merged segment before it", async () => {
  const { vault, store, backup, merge, names } = await inMemory();
  for (const name of names("-000000000013-")) vault.objects.delete(name);
  const before = await positionIn(store, await readChain(backup));
  expect(await merge()).toMatchObject({ written: 2 });
  const chain = await readChain(backup);
  expect(chain).toMatchObject({ end: 12n, afterGap: 14n });
  expect(await positionIn(store, chain)).toEqual(before);
});

test("a chain that is still written is merged in steps of 120 segments", async () => {
  const { vault, merge, write } = await inMemory(138);
  expect(await merge(vault, false)).toMatchObject({ written: 0 });
  await write(139, 139);
  expect(await merge(vault, false)).toMatchObject({ read: 120, written: 1 });
});

test("a vault gets only the revisions that it lacks, whatever the others have merged", async () => {
  const one = memoryVault("one");
  const other = memoryVault("other");
  const { store, backup, write } = await chainWith({}, [one, other]);
  await write(8, 28);
  await write(29, 29, { to: [other] });
  await mergeChain(store, one, backup, { isComplete: true, warn: expect.fail as never });
  const sizes = [one.objects.size + 2, other.objects.size];
  expect(await levelVaults(store, backup)).toEqual(new Map());
  expect([one.objects.size, other.objects.size]).toEqual(sizes);
});
