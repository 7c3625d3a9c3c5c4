/** Creating folders as root does not change the owner or mode of a link's target. */
import { spawnSync } from "node:child_process";
import { lchownSync } from "node:fs";
import { mkdir, mkdtemp, rm, stat, symlink } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, describe, expect, test } from "vitest";
import { makeDirectories } from "../../src/adapters/host/commands/file-commands.ts";
import { me } from "./local-trial.ts";

describe("make-directory as root", () => {
  let folder: string;
  beforeEach(async () => {
    folder = await mkdtemp(join(tmpdir(), "quorate-links-"));
    await mkdir(join(folder, "victim"), { mode: 0o700 });
  });
  afterEach(() => rm(folder, { recursive: true, force: true }));

  /** Sets user_id=0, so that the script applies the checks for root also when another user runs the tests. */
  const make = (path: string) => {
    const { script } = makeDirectories([{ do: "make-directory", path, mode: "0755", ...me }]);
    return spawnSync("sh", ["-c", `user_id=0\n${script}`], { encoding: "utf8" });
  };
  const modeOfVictim = async (): Promise<number> => (await stat(join(folder, "victim"))).mode & 0o777;

  test("refuses a link of another user", { tags: ["promise/links"] }, async () => {
    const link = join(folder, "data");
    await symlink(join(folder, "victim"), link);
    if (process.geteuid?.() === 0) lchownSync(link, 65_534, 65_534);
    const { status, stderr } = make(link);
    expect([status, stderr]).toEqual([84, `${link} is a link that a user other than root could have created\n`]);
    expect(await modeOfVictim()).toBe(0o700);
  });

  test("creates an absent folder, and changes the mode of an existing one", async () => {
    for (const _ of [1, 2]) expect(make(join(folder, "a", "b"))).toMatchObject({ status: 0, stderr: "" });
    expect(make(join(folder, "victim")).status).toBe(0);
    expect(await modeOfVictim()).toBe(0o755);
  });
});
