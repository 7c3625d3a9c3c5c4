import { existsSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { smallDisk } from "../support/small-disk.ts";
import { vaultAt, vaultContract } from "./contract.ts";

const root = mkdtempSync(join(tmpdir(), "quorate-vault-"));
afterAll(() => rmSync(root, { recursive: true }));
const filesIn = (folder: string): string[] =>
  existsSync(folder) ? readdirSync(folder, { recursive: true, encoding: "utf8" }) : [];

vaultContract(
  (name) => join(root, name),
  async (name) => filesIn(join(root, name)).filter((path) => path.includes("/.")).length,
);

test.each([100_000, 3 << 20])("a disk too small for %i bytes is reported, and keeps no part of them", async (size) => {
  const disk = await smallDisk(65_536);
  try {
    await expect((await vaultAt(disk.path)).create("a/x", [Buffer.alloc(size)])).rejects.toThrow(
      "cannot write a/x: ENOSPC",
    );
    expect(filesIn(disk.path)).toEqual([".gitignore"]);
  } finally {
    await disk.unmount();
  }
});

test("a vault that cannot be listed does not count as empty", async () => {
  writeFileSync(join(root, "file"), "");
  await expect((await vaultAt(join(root, "file"))).list("a/")).rejects.toMatchObject({ code: "E_VAULT" });
});
