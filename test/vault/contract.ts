/** What every vault must do. */
import { randomBytes, randomUUID } from "node:crypto";
import { beforeEach, expect, test } from "vitest";
import { parseVault } from "../../src/cluster-file/vault-url.ts";
import { withReadAhead } from "../../src/adapters/vault/in-bulk.ts";
import { openVault } from "../../src/adapters/vault/open-vault.ts";
import type { Vault } from "../../src/adapters/vault/vault.ts";
import { wholeOf } from "../../src/adapters/vault/whole.ts";

export function vaultAt(url: string, timeoutMs = 120_000): Promise<Vault> {
  const spec = parseVault(url, (path) => path);
  if (typeof spec === "string") throw new Error(spec);
  return openVault(spec, timeoutMs);
}

/**
 * @param urlOf a vault of this name
 * @param unfinished counts the unfinished uploads in it, without the vault's code
 * @param isAtRest whether the store has all that a paused upload has sent
 */
export function vaultContract(
  urlOf: (name: string) => string,
  unfinished: (name: string) => Promise<number>,
  isAtRest: (name: string) => Promise<boolean> = async () => true,
): void {
  /** More than two parts of a multipart upload. */
  const large = randomBytes(17 << 20);
  const sizes = [0, 5, large.length];
  let vault: Vault;
  let id: string;
  beforeEach(async () => {
    vault = await vaultAt(urlOf((id = randomUUID())));
    return () => vault.close();
  });
  const read = (name: string): Promise<Buffer> => wholeOf(vault.read(name), Infinity);
  const names = async (folder = "a/"): Promise<string[]> => (await vault.list(folder)).map(({ name }) => name);
  async function* thenWaits(size: number, end: () => Promise<unknown>): AsyncGenerator<Buffer> {
    yield large.subarray(0, size);
    await end();
  }

  test.each(sizes)("returns the %i bytes that it was given, and never replaces them", async (size) => {
    expect(await vault.create("a/b/c.db", [large.subarray(0, size)])).toBe("created");
    expect(await vault.create("a/b/c.db", [Buffer.alloc(size + 1)])).toBe("exists");
    expect((await read("a/b/c.db")).equals(large.subarray(0, size))).toBe(true);
    expect(await vault.list("a/")).toEqual([{ name: "a/b/c.db", size, modifiedAt: expect.closeTo(Date.now(), -7) }]);
    expect(await unfinished(id)).toBe(0);
  });

  test.each(["as listed", "gone", "", "longer now"])("reads ahead what it reads singly, with one %j", async (state) => {
    const contents = { "a/1/x": "one\n", "a/2/x": "two", "a/3/x": "", "a/4/x": "\0föur" };
    for (const [name, text] of Object.entries(contents)) await vault.create(name, [Buffer.from(text)]);
    const listed = await vault.list("a/");
    if (state !== "as listed") await vault.remove("a/2/x");
    if (state === "" || state === "longer now") await vault.create("a/2/x", [Buffer.from(state)]);
    const ahead = await withReadAhead(vault, listed);
    const texts = listed.map(({ name }) => wholeOf(ahead.read(name), Infinity).then(String, () => "gone"));
    expect(await Promise.all(texts)).toEqual(["one\n", state === "as listed" ? "two" : state, "", "\0föur"]);
  });

  test("lets exactly one of several writers create a name", async () => {
    const results = await Promise.all([0, 1, 2, 3, 4].map((writer) => vault.create("a/x", [Buffer.of(writer)])));
    expect(results.filter((result) => result === "created")).toHaveLength(1);
    expect([...(await read("a/x"))]).toEqual([results.indexOf("created")]);
  });

  test.each(sizes)("keeps nothing of content that fails after %i bytes, and passes on its error", async (size) => {
    const failure = new Error("the source failed");
    await expect(
      vault.create(
        "a/x",
        thenWaits(size, () => Promise.reject(failure)),
      ),
    ).rejects.toBe(failure);
    expect([await names(), await unfinished(id)]).toEqual([[], 0]);
  });

  test("hides an unfinished upload, and sweeps it only when it is old enough", async () => {
    await vault.create("a/whole", []);
    let finish = (): void => undefined;
    const paused = new Promise<void>((resolve) => (finish = resolve));
    const writing = vault
      .create(
        "a/x",
        thenWaits(large.length, () => paused),
      )
      .catch((error: unknown) => error);
    await expect.poll(() => unfinished(id), { timeout: 60_000 }).toBe(1);
    await expect.poll(() => isAtRest(id), { timeout: 60_000 }).toBe(true);
    await vault.sweep("a/", 3_600_000);
    expect([await names(), await unfinished(id)]).toEqual([["a/whole"], 1]);
    await vault.sweep("a/", 0);
    finish();
    expect(await writing).toMatchObject({ code: "E_VAULT" });
    expect(await names()).toEqual(["a/whole"]);
  });

  test("lists only what is below a folder, sorted, and removes only what is named", async () => {
    expect(await names()).toEqual([]);
    for (const name of ["a/z", "ab/c", "a/b/c", "a/b/d"]) await vault.create(name, []);
    expect(await names()).toEqual(["a/b/c", "a/b/d", "a/z"]);
    expect(await vault.isLocked("a/b/c")).toBe(false);
    for (const name of ["a/b/c", "a/b/c", "none/x"]) await vault.remove(name);
    expect(await names()).toEqual(["a/b/d", "a/z"]);
    await expect(read("a/b/c")).rejects.toMatchObject({ code: "E_VAULT" });
  });

  test("removes a batch from several folders, also when some of it is gone", async () => {
    for (const name of ["a/b/c", "a/b/d", "a/e", "a/f"]) await vault.create(name, []);
    await vault.removeAll?.(["a/b/c", "a/b/d", "a/e", "a/gone", "none/x"]);
    expect(await names()).toEqual(["a/f"]);
  });

  test("still works after reads that were given up or interrupted", async () => {
    await vault.create("a/x", [large]);
    await expect(wholeOf(vault.read("a/x"), 1)).rejects.toThrow("more than 1 bytes");
    await expect(wholeOf(vault.read("a/x", AbortSignal.abort()), 1)).rejects.toMatchObject({ code: "E_INTERRUPTED" });
    expect(await names()).toEqual(["a/x"]);
  });

  test("refuses names that could leave it", async () => {
    for (const name of ["../x", "/x", "a/../../x", "-rf", "a b"])
      await expect(vault.remove(name)).rejects.toThrow("not a name");
  });
}
