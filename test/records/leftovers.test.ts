import { mkdir, mkdtemp, readdir, rm, utimes, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, test } from "vitest";
import { makeRecordsFolder } from "../../src/base/files/durable-file.ts";

test("removes temporary files of killed processes next to the records after a day", async () => {
  const base = await mkdtemp(join(tmpdir(), "quorate-leftovers-"));
  try {
    const state = join(base, ".quorate/etcd");
    await mkdir(state, { recursive: true });
    const [old, recent] = [".roster.json.0123456789ab", ".roster.json.ba9876543210"];
    for (const name of [old, recent, "roster.json"]) await writeFile(join(state, name), "{}");
    await mkdir(join(base, ".quorate/.etcd.0123456789ab"));
    const before = new Date(Date.now() - 25 * 3_600_000);
    for (const path of [join(state, old), join(state, "roster.json"), join(base, ".quorate/.etcd.0123456789ab")])
      await utimes(path, before, before);
    await makeRecordsFolder(state);
    expect((await readdir(state)).toSorted()).toEqual([recent, "roster.json"]);
    expect((await readdir(join(base, ".quorate"))).toSorted()).toEqual([".gitignore", "etcd"]);
  } finally {
    await rm(base, { recursive: true, force: true });
  }
});
