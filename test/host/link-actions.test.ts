/** Actions that run as root follow no link in a path that another user could have created. */
import { spawnSync } from "node:child_process";
import { chmodSync, lchownSync, chownSync } from "node:fs";
import { lstat, mkdir, mkdtemp, readdir, readFile, readlink, rm, symlink, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, describe, expect, test } from "vitest";
import { commandsFor } from "../../src/adapters/host/commands/commands.ts";
import type { HostAction } from "../../src/adapters/host/host.ts";
import { lockScript } from "../../src/adapters/host/lock-script.ts";
import { me } from "./local-trial.ts";
import { holder, sha256 } from "./trial.ts";

const root = process.geteuid?.() === 0;
const nobody = 65_534;
const nothing = (): void => undefined;

/** Every kind of action, on `PLACE/file` or on PLACE itself. */
const actionsIn = (place: string): Readonly<Record<string, HostAction>> => {
  const path = join(place, "file");
  const state = place;
  return {
    "make-directory": { do: "make-directory", path: join(place, "folder"), mode: "0755", ...me },
    "put-file": { do: "put-file", path, mode: "0644", ...me, sha256: sha256("x"), bytes: async () => Buffer.from("x") },
    link: { do: "link", path, target: "/etc/passwd" },
    "seal-release": { do: "seal-release", path: place, verified: {} },
    "move-aside": { do: "move-aside", path, to: join(place, "moved") },
    "move-aside, to there": { do: "move-aside", path: "/proc/version", to: join(place, "moved") },
    remove: { do: "remove", path },
    append: { do: "append", path, text: "line\n" },
    "read-file": { do: "read-file", path, answer: nothing },
    "list-files": { do: "list-files", path: place, answer: nothing },
    "read-part": { do: "read-part", path, offset: 0, length: 9, answer: nothing },
    "copy-folder": { do: "copy-folder", path: place, to: join(place, "copy") },
    "stage-copy": { do: "stage-copy", path: "/proc/sys", to: join(place, "copy") },
    "publish-copy": { do: "publish-copy", path: place },
    "discard-copy": { do: "discard-copy", path: place },
    "own-sets": { do: "own-sets", path: place, ...me },
    "receive-file": {
      do: "receive-file",
      staged: place,
      name: "member/snap/db",
      source: { file: "/proc/version", length: 0 },
      sha256: undefined,
      ...me,
    },
    "receive-changes": {
      do: "receive-changes",
      staged: join(state, "staged"),
      name: "member/snap/db",
      base: path,
      changes: { file: "/dev/null", length: 0, blockBytes: 512, runs: [] },
      length: 9,
      sha256: "",
      answer: nothing,
      ...me,
    },
    "search-files": { do: "search-files", path: place, names: ["file"], patterns: ["x"], answer: nothing },
    "write-in-work-copy": {
      do: "write-in-work-copy",
      directory: place,
      name: "snap/db",
      offset: 0,
      content: Buffer.from("x"),
      sha256: sha256("x"),
    },
    "take-work-copy": { do: "take-work-copy", directory: place, staged: join(place, "staged") },
    "make-key": { do: "make-key", path: join(place, "key"), algorithm: "ecdsa-p256", ...me, csr: nothing },
    "check-v2-store": { do: "check-v2-store", etcdutl: "/bin/true", data: "/none", wal: place, state, answer: nothing },
    "check-v2-store, its folder": {
      ...{ do: "check-v2-store", etcdutl: "/bin/true", data: "/none", wal: "/none" },
      ...{ state, answer: nothing },
    },
  };
};
const kinds = Object.keys(actionsIn("/x"));

describe("an action that runs as root", () => {
  let base: string;
  beforeEach(async () => {
    base = await mkdtemp(join(tmpdir(), "quorate-ways-"));
    await mkdir(join(base, "victim/sub"), { recursive: true });
    for (const file of ["victim/file", "victim/sub/file"]) await writeFile(join(base, file), "the victim's\n");
  });
  afterEach(() => rm(base, { recursive: true, force: true }));

  /** Sets user_id=0, so that the script applies the checks for root also when another user runs the tests. */
  const sh = (script: string, input = "") =>
    spawnSync("sh", ["-c", `user_id=0\numask 077\n${script}`], { input, encoding: "utf8" });
  const run = async (action: HostAction) => {
    const [command] = commandsFor([action]);
    return sh(command?.script ?? "", Buffer.from((await command?.payload?.()) ?? []).toString());
  };
  const refusal = (link: string) => ({
    status: 84,
    stderr: `${link} is a link that a user other than root could have created\n`,
  });
  const victims = async () => [
    (await readdir(join(base, "victim"))).sort(),
    await readdir(join(base, "victim/sub")),
    await readFile(join(base, "victim/sub/file"), "utf8"),
  ];

  /** A folder that belongs to etcd's user, with a link that this user could have created. */
  async function hostile(target: string): Promise<string> {
    const link = join(base, "etcd/link");
    await mkdir(join(base, "etcd"));
    await symlink(target, link);
    if (root) lchownSync(link, nobody, nobody);
    if (root) chownSync(join(base, "etcd"), nobody, nobody);
    else chmodSync(join(base, "etcd"), 0o777);
    return link;
  }

  test.each(kinds)("refuses a path through a link of etcd's user: %s", async (kind) => {
    const link = await hostile(join(base, "victim"));
    for (const place of [link, join(link, "sub")]) {
      expect(await run(actionsIn(place)[kind] as HostAction)).toMatchObject(refusal(link));
      expect(await victims()).toEqual([["file", "sub"], ["file"], "the victim's\n"]);
    }
  });

  test("refuses to take the lock through such a link", async () => {
    const link = await hostile(join(base, "victim"));
    for (const state of [link, join(link, "sub")])
      expect(sh(lockScript(state, holder("ann"), false))).toMatchObject(refusal(link));
    expect(await victims()).toEqual([["file", "sub"], ["file"], "the victim's\n"]);
  });

  test("neither reads nor appends to a file that is such a link, and replaces the link when it writes a file", async () => {
    const link = await hostile(join(base, "victim/sub/file"));
    expect(await run({ do: "append", path: link, text: "more" })).toMatchObject(refusal(link));
    expect(await run({ do: "read-file", path: link, answer: nothing })).toMatchObject({ ...refusal(link), stdout: "" });
    expect(await run({ do: "make-key", path: link, algorithm: "ed25519", ...me, csr: nothing })).toMatchObject(
      refusal(link),
    );
    const put = actionsIn(join(base, "etcd"))["put-file"] as Extract<HostAction, { do: "put-file" }>;
    expect(await run({ ...put, path: link })).toMatchObject({ status: 0, stderr: "" });
    expect((await lstat(link)).isFile()).toBe(true);
    expect(await victims()).toEqual([["file", "sub"], ["file"], "the victim's\n"]);
  });

  test("leaves the target of a link unchanged that replaces an emptied folder at the last moment", async () => {
    const data = join(base, "data");
    await mkdir(data);
    chmodSync(join(base, "victim"), 0o700);
    const [command] = commandsFor([{ do: "remove", path: data, data: true }]);
    const swapping = `rm() { return 1; }; ls() { rmdir ${data}; ln -s victim ${data}; }`;
    const ran = sh(`${swapping}\n${command?.script}`);
    expect((await lstat(join(base, "victim"))).mode & 0o777).toBe(0o700);
    expect(ran).toMatchObject(refusal(data));
  });

  if (root) {
    test("follows a link that only root could have created, also a relative one", async () => {
      await mkdir(join(base, "lib"));
      await mkdir(join(base, "data"));
      await symlink("../data", join(base, "lib/relative"));
      await symlink(join(base, "lib/relative"), join(base, "lib/etcd"));
      const place = join(base, "lib/etcd");
      for (const kind of ["make-directory", "put-file", "append", "make-key"])
        expect(await run(actionsIn(place)[kind] as HostAction)).toMatchObject({ status: 0, stderr: "" });
      expect(await run(actionsIn(place)["read-file"] as HostAction)).toMatchObject({ status: 0, stdout: "x\nline\n" });
      expect(await run(actionsIn(place)["move-aside"] as HostAction)).toMatchObject({ status: 0, stderr: "" });
      expect((await readdir(join(base, "data"))).sort()).toEqual(["folder", "key", "moved"]);
      expect(sh(lockScript(place, holder("ann"), false)).stdout).toBe("ours\n");
      expect(await readlink(place)).toBe(join(base, "lib/relative"));
    });

    test("checks the target of a trusted link for untrusted links too", async () => {
      const link = await hostile(join(base, "victim"));
      await symlink(join(link, "sub"), join(base, "trusted"));
      expect(await run(actionsIn(join(base, "trusted")).remove as HostAction)).toMatchObject(refusal(link));
    });

    test("refuses root's own link in a folder that other users can write to", async () => {
      await mkdir(join(base, "shared"));
      chmodSync(join(base, "shared"), 0o1777);
      await symlink(join(base, "victim/sub"), join(base, "shared/link"));
      expect(await run(actionsIn(join(base, "shared/link")).remove as HostAction)).toMatchObject(
        refusal(join(base, "shared/link")),
      );
    });
  }
});
