/** An incomplete file never counts as saved when a disk fills up, on the operator's machine or on a host. */
import { createHash, randomBytes } from "node:crypto";
import { existsSync } from "node:fs";
import { mkdir, mkdtemp, readdir, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir, userInfo } from "node:os";
import { execFileSync, spawnSync } from "node:child_process";
import { join } from "node:path";
import { afterEach, beforeEach, describe, expect, test } from "vitest";
import { openLedger } from "../../src/adapters/records/folder-ledger.ts";
import { savedIn, saveIn } from "../../src/adapters/records/saved-snapshots.ts";
import type { HostAction } from "../../src/adapters/host/host.ts";
import { openLocalHost } from "../../src/adapters/host/local-host.ts";
import { smallDisk, type SmallDisk } from "../support/small-disk.ts";

/** A snapshot in etcd's format: the pages of the database and their SHA-256. */
function snapshotOf(pages: number): Buffer {
  const database = randomBytes(pages * 4_096);
  return Buffer.concat([database, createHash("sha256").update(database).digest()]);
}

async function* inOneChunk(bytes: Uint8Array): AsyncGenerator<Uint8Array> {
  yield bytes;
}

async function* inChunks(bytes: Uint8Array): AsyncGenerator<Uint8Array> {
  for (let at = 0; at < bytes.length; at += 32_768) yield bytes.subarray(at, at + 32_768);
}

describe("a snapshot", () => {
  let folder: string;
  beforeEach(async () => {
    folder = await mkdtemp(join(tmpdir(), "quorate-saved-"));
  });
  afterEach(() => rm(folder, { recursive: true, force: true }));

  test.each([
    ["in one chunk", inOneChunk],
    ["in several chunks", inChunks],
  ])("that arrives %s is saved unchanged", async (_, send) => {
    const bytes = snapshotOf(18);
    await saveIn(folder, "before 3.6", send(bytes));
    expect(await savedIn(folder)).toMatchObject([{ label: "before 3.6" }]);
    const [file = "", ...others] = await readdir(folder);
    expect(others).toEqual([]);
    expect((await readFile(join(folder, file))).equals(bytes)).toBe(true);
  });

  test.each([
    ["without its checksum", (bytes: Buffer) => bytes.subarray(0, -32)],
    ["with a missing page", (bytes: Buffer) => bytes.subarray(4_096)],
    ["without any bytes", () => Buffer.alloc(0)],
  ])("%s is refused, and no file is left", async (_, damage) => {
    await expect(saveIn(folder, "x", inChunks(damage(snapshotOf(3))))).rejects.toMatchObject({ code: "E_SNAPSHOT" });
    expect(await readdir(folder)).toEqual([]);
  });

  test("with an impossible length does not count as saved", async () => {
    await writeFile(join(folder, "before 3.6.1763832000000.db"), snapshotOf(18).subarray(0, 65_536));
    expect(await savedIn(folder)).toEqual([]);
  });

  test("of a killed run that is incomplete is removed by the next run", async () => {
    const dead = spawnSync("true").pid;
    await writeFile(join(folder, `x.1.db.${dead}.part`), "half");
    await writeFile(join(folder, `x.1.db.${process.ppid}.part`), "another's");
    await saveIn(folder, "x", inOneChunk(snapshotOf(1)));
    expect((await readdir(folder)).filter((name) => name.endsWith(".part"))).toEqual([`x.1.db.${process.ppid}.part`]);
  });
});

describe("on a disk that fills up", () => {
  let disk: SmallDisk;
  beforeEach(async () => {
    disk = await smallDisk(65_536);
  });
  afterEach(() => disk.unmount());

  test.each([
    ["one write", inOneChunk],
    ["many writes", inChunks],
  ])("a snapshot that arrives in %s is not saved, and no file is left", async (_, send) => {
    await expect(saveIn(disk.path, "before 3.6", send(snapshotOf(18)))).rejects.toMatchObject({ code: "E_JOURNAL" });
    expect(await savedIn(disk.path)).toEqual([]);
    expect(await readdir(disk.path)).toEqual([]);
  });

  test("a host keeps the old file and reports the full disk", async () => {
    const host = openLocalHost("a", {
      state: join(disk.path, "state"),
      readIdentity: () => undefined,
    });
    const me = { owner: userInfo().username, group: execFileSync("id", ["-gn"], { encoding: "utf8" }).trim() };
    const put = (name: string, bytes: Buffer): HostAction => ({
      ...{ do: "put-file", path: join(disk.path, name), mode: "0644", ...me },
      sha256: createHash("sha256").update(bytes).digest("hex"),
      bytes: async () => bytes,
    });
    try {
      await host.act([put("file", Buffer.from("old"))]);
      const large = put("file", randomBytes(73_728));
      await expect(host.act([large])).rejects.toMatchObject({ code: "E_NO_SPACE" });
      await expect(host.act([large, put("second", Buffer.from("x"))])).rejects.toMatchObject({ code: "E_NO_SPACE" });
      expect(await readFile(join(disk.path, "file"), "utf8")).toBe("old");
      expect((await readdir(disk.path)).toSorted()).toEqual(["file"]);
      const line: HostAction = { do: "append", path: join(disk.path, "log"), text: `${"x".repeat(90_000)}\n` };
      await expect(host.act([line])).rejects.toMatchObject({ code: "E_NO_SPACE" });
    } finally {
      await host.close();
    }
  });
});

describe("the folder of the operator's records", () => {
  test.each([
    [".quorate/demo", ".quorate/.gitignore", /^\*\n$/],
    ["records", "records/.gitignore", /^\/version\.json$[^]*^\/runs\/$/m],
  ])("is ignored by git: %s", async (state, ignore, lines) => {
    const folder = await mkdtemp(join(tmpdir(), "quorate-saved-"));
    try {
      await mkdir(join(folder, ".git"));
      const ledger = openLedger(join(folder, state));
      expect(existsSync(join(folder, ignore))).toBe(false);
      await ledger.recordVersion("3.5.30");
      await ledger.append("run", ["{}"]);
      expect(await readFile(join(folder, ignore), "utf8")).toMatch(lines);
    } finally {
      await rm(folder, { recursive: true });
    }
  });
});
