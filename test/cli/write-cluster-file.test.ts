import { lstat, mkdir, mkdtemp, readdir, readFile, rm, stat, symlink, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { replaceClusterFile } from "../../src/cluster-file/write-file.ts";

describe("replacing a cluster file", () => {
  let folder: string;
  beforeEach(async () => {
    folder = await mkdtemp(join(tmpdir(), "quorate-replace-"));
  });
  afterEach(() => rm(folder, { recursive: true, force: true }));

  it("keeps the file's mode and leaves no temporary file", async () => {
    const path = join(folder, "cluster.yaml");
    await writeFile(path, "old\n", { mode: 0o640 });
    await replaceClusterFile(path, "new\n");
    expect(await readFile(path, "utf8")).toBe("new\n");
    expect((await stat(path)).mode & 0o777).toBe(0o640);
    expect(await readdir(folder)).toEqual(["cluster.yaml"]);
  });

  it("replaces the target of a symbolic link", async () => {
    const [path, target] = [join(folder, "cluster.yaml"), join(folder, "kept-in-git.yaml")];
    await writeFile(target, "old\n");
    await symlink(target, path);
    await replaceClusterFile(path, "new\n");
    expect(await readFile(target, "utf8")).toBe("new\n");
    expect((await lstat(path)).isSymbolicLink()).toBe(true);
  });

  it("creates a missing file", async () => {
    const path = join(folder, "cluster.yaml");
    await replaceClusterFile(path, "new\n");
    expect(await readFile(path, "utf8")).toBe("new\n");
  });

  it("leaves no temporary file when it fails", async () => {
    await mkdir(join(folder, "cluster.yaml"));
    await expect(replaceClusterFile(join(folder, "cluster.yaml"), "new\n")).rejects.toThrow("EISDIR");
    expect(await readdir(folder)).toEqual(["cluster.yaml"]);
  });
});
