/** File actions on this machine, where tests can also check the real files. */
import { mkdir, mkdtemp, readdir, readFile, rm, stat, writeFile } from "node:fs/promises";
import { execFileSync, spawnSync } from "node:child_process";
import { dirname, join } from "node:path";
import { afterEach, beforeEach, describe, expect, test } from "vitest";
import { failureOf } from "../../src/adapters/host/commands/command-failure.ts";
import type { HostAction } from "../../src/adapters/host/host.ts";
import { localTrial, me, type LocalTrial } from "./local-trial.ts";
import { holder } from "./trial.ts";

let trial: LocalTrial;
beforeEach(async () => {
  trial = await localTrial();
});
afterEach(() => trial.remove());

const at = (path: string): string => join(trial.folder, path);
const folder = (path: string, mode = "0750"): HostAction => ({ do: "make-directory", path: at(path), mode, ...me });

describe("file actions on this machine", () => {
  test("hard-link a local file instead of copying it, also when repeated, and leave no temporary files", async () => {
    await writeFile(at("etcd"), "binary", { mode: 0o755 });
    const place = { ...trial.put("bin/etcd", "binary", "0755"), file: at("etcd") } as HostAction;
    for (const _ of [1, 2, 3]) await trial.open().act([folder("bin"), place]);
    expect((await stat(at("bin/etcd"))).ino).toBe((await stat(at("etcd"))).ino);
    expect(await readdir(at("bin"))).toEqual(["etcd"]);
    expect(await readdir(trial.folder)).toEqual(["bin", "etcd"]);
  });

  test("copy a local file when its mode differs or it is on another file system", async () => {
    await writeFile(at("etcd"), "binary", { mode: 0o755 });
    const other = await mkdtemp("/dev/shm/quorate-place-");
    try {
      for (const [path, mode] of [
        [at("other-mode"), "0700"],
        [join(other, "etcd"), "0755"],
      ] as const) {
        const place = { ...trial.put("x", "binary", mode), path, file: at("etcd") } as HostAction;
        await trial.open().act([place]);
        expect([(await stat(path)).mode & 0o777, await readFile(path, "utf8")]).toEqual([
          Number.parseInt(mode, 8),
          "binary",
        ]);
      }
      expect((await stat(at("etcd"))).mode & 0o777).toBe(0o755);
    } finally {
      await rm(other, { recursive: true });
    }
  });

  test("verify the digest of a copied file", async () => {
    await writeFile(at("etcd"), "changed", { mode: 0o755 });
    const place = { ...trial.put("copy", "binary", "0700"), file: at("etcd") } as HostAction;
    await expect(trial.open().act([place])).rejects.toMatchObject({ code: "E_HOST_DIGEST" });
    expect(await readdir(trial.folder)).toEqual(["etcd"]);
  });

  test("create missing parent folders with mode 0755 for any umask", async () => {
    const before = process.umask(0o077);
    try {
      await trial.open().act([folder("wide/open/own", "0700")]);
    } finally {
      process.umask(before);
    }
    const modes = await Promise.all(
      ["wide", "wide/open", "wide/open/own"].map(async (path) => (await stat(at(path))).mode & 0o777),
    );
    expect(modes).toEqual([0o755, 0o755, 0o700]);
  });

  test("remove temporary files of a killed process, and keep those of a running one", async () => {
    const dead = spawnSync("true").pid;
    await mkdir(at(`.quorate-${dead}-abcdef`));
    await writeFile(at(`.quorate-${dead}-123456`), "half");
    await writeFile(at(`.quorate-${process.ppid}-123456`), "half");
    await trial.open().act([trial.put("file", "whole")]);
    expect((await readdir(trial.folder)).sort()).toEqual([`.quorate-${process.ppid}-123456`, "file"]);
  });

  test.each([
    ["a file", (): HostAction => trial.put("taken", "1")],
    ["a link", (): HostAction => ({ do: "link", path: at("taken"), target: at("x") })],
  ])("refuse to replace a folder with %s", async (_, action) => {
    await mkdir(at("taken"));
    await expect(trial.open().act([action()])).rejects.toMatchObject({ code: "E_HOST_IN_THE_WAY" });
    expect(await readdir(trial.folder)).toEqual(["taken"]);
  });

  test("replace a link at the target path, and leave the file behind it unchanged", async () => {
    await writeFile(at("elsewhere"), "theirs");
    execFileSync("ln", ["-s", at("elsewhere"), at("file")]);
    await trial.open().act([trial.put("file", "ours")]);
    expect([await readFile(at("elsewhere"), "utf8"), await readFile(at("file"), "utf8")]).toEqual(["theirs", "ours"]);
  });

  test("refuse to seal a release without binaries", async () => {
    await mkdir(at("empty"));
    const error = trial.open().act([{ do: "seal-release", path: at("empty") }]);
    await expect(error).rejects.toMatchObject({
      code: "E_HOST_COMMAND",
      message: expect.stringContaining("holds no binaries") as string,
    });
  });

  test("append on a new line after an incomplete last line", async () => {
    await writeFile(at("log"), "half");
    await trial.open().act([{ do: "append", path: at("log"), text: "whole\n" }]);
    expect(await readFile(at("log"), "utf8")).toBe("half\nwhole\n");
  });

  test("fail after another run has taken over the lock", async () => {
    const [host, thief] = [trial.open(), trial.open()];
    await host.lock(holder("ann"));
    await thief.lock(holder("bob"), true);
    await expect(host.act([trial.put("late", "1")])).rejects.toMatchObject({ code: "E_LOCK_LOST" });
    expect(await readdir(dirname(at("late")))).not.toContain("late");
  });

  test("refuse a path that contains ..", async () => {
    const action = { ...trial.put("x", "1"), path: `${trial.folder}/../x` } as HostAction;
    await expect(trial.open().act([action])).rejects.toMatchObject({ code: "E_HOST_VALUE" });
  });
});

test.each([
  ["cat: write error: No space left on device", "E_NO_SPACE"],
  ["cat: write error: Disk quota exceeded", "E_NO_SPACE"],
  ["mktemp: failed to create directory: Read-only file system", "E_READ_ONLY"],
  ["mktemp: failed to create directory: Permission denied", "E_HOST_COMMAND"],
])("%j is reported as %s", (stderr, code) => {
  const answer = { status: 1, stderr, stdout: Buffer.alloc(0) };
  expect(failureOf("a", { intent: "write /x" }, answer)).toMatchObject({
    code,
    message: expect.stringContaining("write /x") as string,
  });
});
