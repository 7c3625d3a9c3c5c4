/** The programs that scripts start, and with which arguments. Shell functions stand in for those that need root. */
import { spawnSync } from "node:child_process";
import { mkdir, readdir, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import type { Command } from "../../src/adapters/host/commands/command.ts";
import { commandsFor } from "../../src/adapters/host/commands/commands.ts";
import { makeUser } from "../../src/adapters/host/commands/user-command.ts";
import type { HostAction } from "../../src/adapters/host/host.ts";
import { openLocalShell } from "../../src/adapters/host/local-host.ts";
import { localTrial, me, type LocalTrial } from "./local-trial.ts";

let trial: LocalTrial;
beforeEach(async () => {
  trial = await localTrial();
});
afterEach(() => trial.remove());

const at = (name: string): string => join(trial.folder, name);

/** Defines functions that print their call instead of doing anything. */
const printing = (...programs: readonly string[]): string =>
  programs.map((program) => `${program}() { echo "${program} $*"; }`).join("\n");

const asRoot = String.raw`user_id=0; umask 077
stat() { case $2 in %u*) command stat "$@" | sed 's/^[0-9]*/0/';; *) command stat "$@";; esac; }`;

/** @returns the lines that the command prints when it takes itself for root, and all files for root's */
async function run(command: Command | undefined, before: string): Promise<string[]> {
  const payload = await command?.payload?.();
  const input = payload instanceof Uint8Array ? payload : "";
  const ran = spawnSync("sh", ["-c", [asRoot, before, command?.script].join("\n")], { input, encoding: "utf8" });
  expect(ran).toMatchObject({ status: 0, stderr: "" });
  return ran.stdout.trimEnd().split("\n");
}

describe("make-user", () => {
  const command = (): Command => makeUser({ do: "make-user", name: "etcd", group: "db", home: "/var/lib/etcd" });
  /** The account exists when it is asked for the second time. No real program can be found. */
  const absent = (): string => `PATH=${at("bin")}; asked=; id() { [ -n "$asked" ] || { asked=yes; return 1; }; }`;

  it("creates the group and the user with useradd", async () => {
    expect(await run(command(), `${absent()}\n${printing("groupadd", "useradd")}`)).toEqual([
      "groupadd --system db",
      "useradd --system --gid db --home-dir /var/lib/etcd --no-create-home --shell /usr/sbin/nologin etcd",
    ]);
  });

  it("uses systemd-sysusers without useradd", async () => {
    await mkdir(at("bin"));
    await writeFile(at("bin/systemd-sysusers"), '#!/bin/sh\nexec /bin/cat "$@"\n', { mode: 0o755 });
    expect(await run(command(), absent())).toEqual(["g db -", 'u etcd -:db "etcd" /var/lib/etcd /usr/sbin/nologin']);
  });
});

it("creates consecutive folders in one command, and then sets the owner and mode of each", async () => {
  const folder = (name: string, mode: string, owner: string): HostAction => ({
    do: "make-directory",
    path: at(name),
    mode,
    owner,
    group: owner,
  });
  const commands = commandsFor([
    folder("a", "0700", "root"),
    folder("a/b", "0755", "etcd"),
    folder("c", "0700", "etcd"),
  ]);
  expect(commands.map(({ intent }) => intent)).toEqual([`make the directories ${at("a")}, ${at("a/b")}, ${at("c")}`]);
  const before = `chown() { test -d ${at("c")}; echo "$PWD: chown $*"; }\n${printing("chmod")}`;
  expect(await run(commands[0], before)).toEqual([
    `${at("a")}: chown -- root:root .`,
    "chmod -- 0700 .",
    `${at("a/b")}: chown -- etcd:etcd .`,
    "chmod -- 0755 .",
    `${at("c")}: chown -- etcd:etcd .`,
    "chmod -- 0700 .",
  ]);
});

it("starts chown and sync once for a batch of files, and chmod once for each mode", async () => {
  const [command] = commandsFor([
    trial.put("a", "1", "0600"),
    trial.put("b", "22", "0644"),
    trial.put("c", "", "0600"),
  ]);
  expect(await run(command, printing("chown", "chmod", "sync"))).toEqual([
    `chown -- ${me.owner}:${me.group} 1 2 3`,
    "chmod -- 0600 1 3",
    "chmod -- 0644 2",
    "sync -- 1 2 3",
  ]);
  expect(await Promise.all(["a", "b", "c"].map((name) => readFile(at(name), "utf8")))).toEqual(["1", "22", ""]);
});

it("syncs changed folders once, at the end, unless they are gone", async () => {
  await Promise.all(["e", "f"].map((name) => mkdir(at(name))));
  const last = commandsFor(["e/a", "e/b", "gone/c", "f/d"].map((name) => trial.put(name, "x"))).at(-1);
  expect(await run(last, printing("sync"))).toEqual([`sync -- ${at("e")} ${at("f")}`]);
});

it("seals a release with the digests that were just verified, and hashes only the other files", async () => {
  await Promise.all(["etcd", "etcdctl"].map((name) => writeFile(at(name), "x")));
  const verified = "ab".repeat(32);
  const put = { ...trial.put("etcd", "x"), sha256: verified } as HostAction;
  const [, seal] = commandsFor([put, { do: "seal-release", path: trial.folder }]);
  await run(seal, `${printing("chown")}\nsha256sum() { echo "computed  -"; }`);
  expect(await readFile(at("manifest"), "utf8")).toMatch(
    new RegExp(`^${verified} 1 \\S+ etcd\ncomputed 1 \\S+ etcdctl\n$`),
  );
});

it("removes the temporary files that an upload left when its shell was killed", async () => {
  const shell = openLocalShell("a");
  const [command] = commandsFor([trial.put("f", "x")]);
  const script = `sha256sum() { kill -KILL 0; }\n${command?.script}`;
  const cut = shell.run({ script, payload: async () => new Uint8Array(9) });
  await expect(cut).rejects.toMatchObject({ code: "E_HOST_LOST" });
  await shell.close();
  expect(await readdir(trial.folder)).toHaveLength(1);
  await trial.open().act([trial.put("f", "whole")]);
  expect(await readdir(trial.folder)).toEqual(["f"]);
});
