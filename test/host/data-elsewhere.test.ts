/**
 * Data behind a link or on a separate disk is moved aside and removed without loss, also after a killed attempt.
 * @module-tag slow
 */
import { execFileSync, spawnSync } from "node:child_process";
import { chmodSync } from "node:fs";
import {
  mkdir,
  mkdtemp,
  readdir,
  readFile,
  readlink,
  realpath,
  rename,
  rm,
  stat,
  symlink,
  writeFile,
} from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, describe, expect, test } from "vitest";
import { moveAside, removePath } from "../../src/adapters/host/commands/file-commands.ts";
import { smallDisk } from "../support/small-disk.ts";

const user = process.geteuid?.() ?? 0;
const sh = (script: string) => {
  const { status, stderr } = spawnSync("sh", ["-c", `user_id=${user}\numask 077\n${script}`], { encoding: "utf8" });
  return { status, stderr };
};
const fine = { status: 0, stderr: "" };
const modeOf = async (path: string): Promise<string> => ((await stat(path)).mode & 0o777).toString(8);

let base: string;
beforeEach(async () => {
  base = await realpath(await mkdtemp(join(tmpdir(), "quorate-elsewhere-")));
  await mkdir(join(base, "disk/etcd/member"), { recursive: true });
  chmodSync(join(base, "disk/etcd"), 0o750);
  for (const file of ["member/db", ".hidden"]) await writeFile(join(base, "disk/etcd", file), file);
  await symlink(join(base, "disk/etcd"), join(base, "data"));
});
afterEach(() => rm(base, { recursive: true, force: true }));

const move = (ending: string): string =>
  moveAside({ do: "move-aside", path: join(base, "data"), to: join(base, `data${ending}`) }).script;

describe("moving aside data behind a link", () => {
  /** Programs that change files; the shell is killed right before or right after one of them runs. */
  const changing = ["mkdir", "ln", "chown", "chmod", "mv"];
  const dying = (program: string, moment: "before" | "after"): string =>
    [
      `mkdir ${base}/bin; real=$(command -v ${program})`,
      `printf '%s\\n' '#!/bin/sh' '${moment === "after" ? `'"$real"' "$@"` : ":"}' "kill -9 $$" > ${base}/bin/${program}`,
      `chmod +x ${base}/bin/${program}; PATH=${base}/bin:$PATH`,
    ].join("\n");
  const kills = changing.flatMap((program) =>
    (["before", "after"] as const).flatMap((moment) => [".1", ".2"].map((again) => [moment, program, again] as const)),
  );

  test.each(kills)(
    "completes after a kill %s %s, when it is repeated with the ending %s",
    async (moment, program, again) => {
      const killed = sh(`${dying(program, moment)}\n${move(".1")}`);
      // Only root runs chown.
      if (program !== "chown" || user === 0) expect(killed.status).toBeNull();
      expect((await stat(join(base, "data"))).isDirectory()).toBe(true);
      await expectMoved(again);
    },
  );

  test("completes after a kill between two files", async () => {
    sh(`${dying("mv", "before")}\n${move(".1")}`);
    await rename(join(base, "data/.hidden"), join(base, "data.1/.hidden"));
    await expectMoved(".1");
    expect(await contentOf("data.1")).toEqual(["member/db", ".hidden"]);
  });

  async function expectMoved(ending: string): Promise<void> {
    expect(sh(move(ending))).toEqual(fine);
    expect([await readdir(join(base, "data")), await modeOf(join(base, "data"))]).toEqual([[], "755"]);
    const found = await Promise.all([".1", ".2"].map((one) => contentOf(`data${one}`)));
    expect(found.flat().sort()).toEqual([".hidden", "member/db"]);
  }

  const contentOf = async (name: string): Promise<string[]> => {
    const read = ["member/db", ".hidden"].map((file) => readFile(join(base, name, file), "utf8").catch(() => ""));
    return (await Promise.all(read)).filter((text) => text !== "");
  };

  test("creates a folder with the same mode next to the link's target, and links the new name to it", async () => {
    for (const _ of [1, 2]) expect(sh(move(".old"))).toEqual(fine);
    expect(await readlink(join(base, "data.old"))).toBe(join(base, "disk/etcd.old"));
    expect(await modeOf(join(base, "disk/etcd.old"))).toBe("750");
    expect(await readlink(join(base, "data"))).toBe(join(base, "disk/etcd"));
  });

  test("refuses to overwrite an existing path", async () => {
    const refusal = (path: string) => ({ status: 82, stderr: `${join(base, path)} exists already\n` });
    await symlink("/nowhere", join(base, "data.link"));
    expect(sh(move(".link"))).toEqual(refusal("data.link"));
    await mkdir(join(base, "disk/etcd.full/x"), { recursive: true });
    expect(sh(move(".full"))).toEqual(refusal("disk/etcd.full"));

    expect(sh(move(".old"))).toEqual(fine);
    await mkdir(join(base, "data/member"));
    expect(sh(move(".old"))).toMatchObject({ status: expect.toSatisfy((code) => [1, 82].includes(code)) });
    expect(await readdir(join(base, "data"))).toEqual(["member"]);
    expect(await contentOf("data.old")).toEqual(["member/db", ".hidden"]);
  });
});

describe.runIf(user === 0)("data on a separate disk", () => {
  let disk: Awaited<ReturnType<typeof smallDisk>>;
  beforeEach(async () => {
    disk = await smallDisk(1 << 20);
    await mkdir(join(disk.path, "member"));
    await writeFile(join(disk.path, "member/db"), "x");
  });
  afterEach(() => disk.unmount());

  test("is removed; the mount point stays, with its original mode", async () => {
    for (const _ of [1, 2]) expect(sh(removePath({ do: "remove", path: disk.path, data: true }).script)).toEqual(fine);
    expect([await readdir(disk.path), await modeOf(disk.path)]).toEqual([[], "755"]);
  });

  test("is removed, but for earlier data that was moved aside inside it", async () => {
    await mkdir(join(disk.path, "member.aside-1/snap"), { recursive: true });
    for (const _ of [1, 2]) expect(sh(removePath({ do: "remove", path: disk.path, data: true }).script)).toEqual(fine);
    const left = await readdir(disk.path, { recursive: true });
    expect([left, await modeOf(disk.path)]).toEqual([["member.aside-1", "member.aside-1/snap"], "755"]);
  });

  /** Runs `work` while `source` is also mounted at `place`. */
  async function whileBound<T>(source: string, place: string, work: () => Promise<T>): Promise<T> {
    await mkdir(place, { recursive: true });
    execFileSync("mount", ["--bind", source, place]);
    try {
      return await work();
    } finally {
      execFileSync("umount", [place]);
    }
  }

  test("is removed from a bind mount of the same disk", () => {
    const place = join(base, "bound");
    return whileBound(join(base, "disk/etcd"), place, async () => {
      expect(sh(removePath({ do: "remove", path: place, data: true }).script)).toEqual(fine);
      expect([await readdir(place), await modeOf(place)]).toEqual([[], "755"]);
    });
  });

  test("is kept, with an error, when the disk is mounted at a subfolder", () => {
    const former = join(base, "former");
    return whileBound(disk.path, join(former, "wal"), async () => {
      const { status, stderr } = sh(removePath({ do: "remove", path: former, data: true }).script);
      expect([status, stderr]).toEqual([1, expect.stringContaining("on a different device")]);
      expect(await readdir(disk.path)).toEqual(["member"]);
    });
  });

  test("is not moved aside through a link to the mount point, because no folder next to it is on the same disk", async () => {
    await rm(join(base, "data"));
    await symlink(disk.path, join(base, "data"));
    expect(sh(move(".old"))).toEqual({ status: 1, stderr: `${disk.path} is a mount point\n` });
    expect(await readdir(base)).toEqual(["data", "disk"]);
    expect(await readdir(disk.path)).toEqual(["member"]);
  });

  test("is not moved aside from a bind mount of the same disk, because that would copy all data", async () => {
    const place = join(base, "bound");
    await rm(join(base, "data"));
    await symlink(place, join(base, "data"));
    await whileBound(join(base, "disk/etcd"), place, async () => {
      expect(sh(move(".old"))).toEqual({ status: 1, stderr: `${place} is a mount point\n` });
      expect(await readdir(place)).toEqual([".hidden", "member"]);
    });
  });
});

test.runIf(user === 0)("removing data fails when the user may not read it", async () => {
  const place = join(base, "disk/etcd");
  for (const [path, mode] of [
    [base, 0o755],
    [join(base, "disk"), 0o777],
    [place, 0o700],
  ] as const)
    chmodSync(path, mode);
  const { script } = removePath({ do: "remove", path: place, data: true });
  const { status } = spawnSync("sh", ["-c", `user_id=65534\n${script}`], { uid: 65534, gid: 65534 });
  expect([status, await readdir(place)]).toEqual([1, [".hidden", "member"]]);
});
