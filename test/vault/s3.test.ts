/**
 * The S3 vault against a mock with the quirks that are reported of real stores.
 * @module-tag slow
 */
import { afterAll, beforeEach, describe, expect, onTestFinished, test, vi } from "vitest";
import { removeInBatches } from "../../src/adapters/vault/in-bulk.ts";
import { wholeOf } from "../../src/adapters/vault/whole.ts";
import { vaultAt, vaultContract } from "./contract.ts";
import { mockEnvironment, MockS3, type Quirks } from "./mock-s3.ts";

const store = await MockS3.start();
afterAll(() => {
  store.stop();
  vi.unstubAllEnvs();
});
beforeEach(() => {
  for (const [name, value] of Object.entries(mockEnvironment)) vi.stubEnv(name, value);
  store.objects.clear();
  store.uploads.clear();
  store.requests = {};
});

async function vaultWith(quirks: Quirks, timeoutMs?: number) {
  store.quirks = quirks;
  const vault = await vaultAt(store.url("v"), timeoutMs);
  onTestFinished(() => vault.close());
  return vault;
}

function putMany(count: number): string[] {
  const names = Array.from({ length: count }, (_, index) => `a/${String(index).padStart(5, "0")}`);
  for (const name of names) store.put(`v/${name}`, { body: Buffer.alloc(0) });
  return names;
}

const sizes = [5, 9 << 20];

describe("a store without a region that refuses CRC32 and lists no time of uploads", () => {
  beforeEach(() => void (store.quirks = { noCrc32: true, noInitiated: true }));
  vaultContract(store.url, async () => store.uploads.size);
});

describe.each([undefined, 501, 400] as const)("If-None-Match is refused with: %s", (noConditions) => {
  test.each([
    ["PutObject", 5],
    ["UploadPart", 9 << 20],
    ["CompleteMultipartUpload", 9 << 20],
  ])("an object is created although the answer to %s was lost", async (losesAnswer, size) => {
    const vault = await vaultWith({ noConditions });
    await vault.create("a/first", []);
    store.quirks.losesAnswer = losesAnswer;
    expect(await vault.create("a/x", [Buffer.alloc(size, 1)])).toBe("created");
    expect(store.quirks.losesAnswer).toBeUndefined();
    expect(store.objects.get("v/a/x")?.body.length).toBe(size);
  });

  test.each(sizes)("an equal object of %i bytes from another call is not taken for its own", async (size) => {
    const vault = await vaultWith({ noConditions });
    expect(await vault.create("a/x", [Buffer.alloc(size)])).toBe("created");
    const first = store.objects.get("v/a/x");
    expect(await vault.create("a/x", [Buffer.alloc(size)])).toBe("exists");
    expect(store.objects.get("v/a/x") === first).toBe(true);
    expect(store.uploads.size).toBe(0);
  });
});

test("an upload without a listed time is swept by the age of its first part", async () => {
  const vault = await vaultWith({ noInitiated: true });
  const body = Buffer.alloc(1);
  store.uploads.set("old", { key: "v/a/old", at: Date.now() - 7_200_000, body, parts: [body] });
  store.uploads.set("new", { key: "v/a/new", at: Date.now(), body, parts: [body] });
  store.uploads.set("unknown", { key: "v/a/unknown", at: 0, body, parts: [] });
  await vault.sweep("a/", 3_600_000);
  expect([...store.uploads.keys()]).toEqual(["new", "unknown"]);
});

test("an object in GLACIER is offline until it is restored", async () => {
  const vault = await vaultWith({});
  store.put("v/a/cold", { body: Buffer.of(1), storageClass: "GLACIER" });
  store.put("v/a/restored", { body: Buffer.of(1), storageClass: "GLACIER", restored: true });
  expect((await vault.list("a/")).map(({ offlineIn }) => offlineIn)).toEqual(["GLACIER", undefined]);
  await expect(wholeOf(vault.read("a/cold"), 1)).rejects.toThrow("a/cold: it is offline in GLACIER; restore it");
});

test("a refused request names the permission that it needs", async () => {
  const refuses = { ListObjectsV2: 403, PutObject: 403, HeadObject: 403, ListMultipartUploads: 403 };
  const vault = await vaultWith({ refuses });
  await expect(vault.list("a/")).rejects.toThrow("needs s3:ListBucket)");
  await expect(vault.create("a/x", [])).rejects.toThrow("needs s3:PutObject)");
  await expect(vault.isLocked("a/x")).rejects.toThrow("HTTP 403 (this needs s3:GetObject)");
  await expect(vault.sweep("a/", 0)).rejects.toThrow("needs s3:ListBucketMultipartUploads)");
});

test("each page of a listing counts as progress", async () => {
  putMany(14);
  const vault = await vaultWith({ pageSize: 1, pageMs: 250 }, 3_000);
  expect(await vault.list("a/")).toHaveLength(14);
});

test.each([
  [false, { HeadObject: 3, DeleteObjects: 3 }],
  [true, { HeadObject: 3, DeleteObjects: 3, ListObjectVersions: expect.toBeOneOf([3, 4, 5, 6]) }],
])("2,500 objects are removed in three batches (versions: %s)", async (versions, requests) => {
  const names = putMany(2_501);
  await removeInBatches(await vaultWith({ versions }), names.slice(1).reverse());
  expect([...store.objects.keys()]).toEqual(["v/a/00000"]);
  expect(store.requests).toEqual(requests);
  expect(store.hidden).toEqual([]);
});

test.each<Record<string, number>>([{ DeleteObjects: 501 }, { ListObjectVersions: 403 }])(
  "objects are removed one by one where the store answers %j",
  async (refuses) => {
    await removeInBatches(await vaultWith({ versions: true, refuses }), putMany(30));
    expect([store.objects.size, store.hidden]).toEqual([0, []]);
  },
);

test("a locked object in a batch is reported, and is not hidden", async () => {
  const names = putMany(5);
  store.put("v/a/00002", { body: Buffer.alloc(0), lockedUntil: new Date(Date.now() + 1e8).toISOString() });
  await expect(removeInBatches(await vaultWith({ versions: true }), names)).rejects.toThrow("without a lock");
  expect([[...store.objects.keys()], store.hidden]).toEqual([["v/a/00002"], []]);
});
