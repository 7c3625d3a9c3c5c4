/** A file is hashed again only when it has changed. */
import { createHash } from "node:crypto";
import { mkdtempSync, rmSync, utimesSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { afterAll, expect, test } from "vitest";
import { digestOf } from "../../src/adapters/release/digest.ts";

const folder = mkdtempSync(join(tmpdir(), "quorate-digest-"));
afterAll(() => rmSync(folder, { recursive: true }));

const sha256Of = (text: string): string => createHash("sha256").update(text).digest("hex");

test("an unchanged file is read once, and a changed one again although its size and mtime are the same", async () => {
  const file = join(folder, "etcd");
  for (const text of ["first", "other"]) {
    writeFileSync(file, text);
    utimesSync(file, 1_000, 1_000);
    // A file that has only just changed is never remembered.
    await sleep(50);
    const digest = await digestOf(file);
    expect(digest).toEqual({ sha256: sha256Of(text), size: 5 });
    expect(await digestOf(file)).toBe(digest);
  }
});

test("changes that follow each other at once are all seen", async () => {
  const file = join(folder, "etcdctl");
  for (let count = 10; count < 40; count += 1) {
    writeFileSync(file, String(count));
    expect((await digestOf(file)).sha256).toBe(sha256Of(String(count)));
  }
});
