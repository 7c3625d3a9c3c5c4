/** @module-tag slow */
import { spawnSync } from "node:child_process";
import { chmod, mkdir, readdir, utimes, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { afterEach, beforeEach, expect, it } from "vitest";
import { failureOf } from "../../src/adapters/host/commands/command-failure.ts";
import { lockScript, unlockScript } from "../../src/adapters/host/lock-script.ts";
import { openLocalShell } from "../../src/adapters/host/local-host.ts";
import type { Shell } from "../../src/adapters/host/shell.ts";
import { holder } from "./host-contract.ts";
import { localTrial, type LocalTrial } from "./local-trial.ts";

let trial: LocalTrial;
const shells: Shell[] = [];
const open = (): Shell => {
  const shell = openLocalShell("a");
  shells.push(shell);
  return shell;
};
beforeEach(async () => {
  trial = await localTrial();
});
afterEach(async () => {
  await Promise.all(shells.splice(0).map((shell) => shell.close()));
  await trial.remove();
});

const take = async (shell: Shell, who: string): Promise<boolean> => {
  const answer = await shell.run({ script: lockScript(trial.state, holder(who), false) });
  return answer.stdout.toString("utf8").startsWith("ours");
};

it("lets at most one of several competing shells hold the lock", async () => {
  let holders = 0;
  let taken = 0;
  const contenders = Array.from({ length: 5 }, async (_, index) => {
    const shell = open();
    for (let attempt = 0; attempt < 30; attempt += 1) {
      if (!(await take(shell, `op-${index}`))) continue;
      holders += 1;
      taken += 1;
      expect(holders).toBe(1);
      await shell.run({ script: ":" });
      holders -= 1;
      await shell.run({ script: unlockScript(trial.state) });
    }
  });
  await Promise.all(contenders);
  expect(taken).toBeGreaterThan(10);
});

it.each([
  ["has no state folder yet", false],
  ["has a lock that another user created", true],
])("reports the owner of a folder that the user may not write to, when the host %s", async (_, before) => {
  const folder = before ? join(trial.state, "lock") : trial.folder;
  await mkdir(folder, { recursive: true });
  for (const path of [trial.folder, ...(before ? [trial.state, folder] : [])]) await chmod(path, 0o555);
  const root = process.geteuid?.() === 0;
  const script = `user_id=$(id -u); ${lockScript(trial.state, holder("ann"), false)}`;
  const { status, stderr } = spawnSync("sh", ["-c", script], { encoding: "utf8", ...(root && { uid: 65_534 }) });
  for (const path of [trial.folder, ...(before ? [trial.state, folder] : [])]) await chmod(path, 0o755);
  const answer = { status: status ?? -1, stdout: Buffer.alloc(0), stderr };
  expect(failureOf("a", { intent: "take the lock" }, answer)).toMatchObject({
    code: "E_PERMISSION",
    message: `a: could not take the lock: ${folder} belongs to the user ID ${process.getuid?.()}, with mode 555`,
  });
});

it("refuses the lock to a late shell that reuses a lower number", async () => {
  // The late shell considers the holder of number 1 dead, and finds that number free; meanwhile 2 is held.
  const [first, late] = [open(), open()];
  await take(first, "ann");
  const lateScript = lockScript(trial.state, holder("bob"), false).replace(
    /if claim_number/,
    () => `mv ${trial.state}/lock/1 ${trial.state}/lock/2; lock_number=0; if claim_number`,
  );
  const judgedDead = lateScript.replace("if is_lock_held .; then", 'if [ "$attempt" != 1 ] && is_lock_held .; then');
  const answer = await late.run({ script: judgedDead });
  expect(answer.stdout.toString("utf8")).toMatch(/^held\n.*"ann"/);
  expect(await readdir(join(trial.state, "lock"))).toEqual(["2"]);
});

it("takes a lock that was held before the last boot", async () => {
  await mkdir(join(trial.state, "lock"), { recursive: true });
  await writeFile(
    join(trial.state, "lock", "41"),
    `1 1 00000000-0000-0000-0000-000000000000\n${JSON.stringify(holder("ann"))}\n`,
  );
  expect(await take(open(), "bob")).toBe(true);
});

it("takes the lock when another process reuses the holder's process ID", async () => {
  const boot = (await open().run({ script: "cat /proc/sys/kernel/random/boot_id" })).stdout.toString("utf8").trim();
  await mkdir(join(trial.state, "lock"), { recursive: true });
  await writeFile(join(trial.state, "lock", "9"), `1 12345678901 ${boot}\n{}\n`);
  expect(await take(open(), "bob")).toBe(true);
});

it("lets the shell that holds the lock take it again", async () => {
  const shell = open();
  expect([await take(shell, "ann"), await take(shell, "ann")]).toEqual([true, true]);
});

it("leaves one lock file, regardless of how often the lock is taken", async () => {
  const shell = open();
  for (let round = 0; round < 5; round += 1) {
    await take(shell, "ann");
    await shell.run({ script: unlockScript(trial.state) });
  }
  expect(await readdir(join(trial.state, "lock"))).toHaveLength(1);
});

it("releases the lock after its folder was removed", async () => {
  const shell = open();
  await take(shell, "ann");
  const answer = await shell.run({ script: `rm -rf ${trial.state}; ${unlockScript(trial.state)}` });
  expect(answer.status).toBe(0);
});

it("interrupts the holder's action when another run takes over the lock", async () => {
  const [host, thief] = [trial.open(), trial.open()];
  await host.lock(holder("ann"));
  const slow = host.act([
    {
      do: "put-file",
      path: join(trial.folder, "late"),
      mode: "0644",
      owner: "root",
      group: "root",
      sha256: "ab".repeat(32),
      bytes: () => new Promise(() => undefined),
    },
  ]);
  slow.catch(() => undefined);
  expect(await thief.lock(holder("bob"), true)).toBeUndefined();
  expect((await trial.observe(thief)).lock).toEqual(holder("bob"));
  await expect(host.act([{ do: "append", path: join(trial.folder, "x"), text: "x" }])).rejects.toMatchObject({
    code: "E_LOCK_LOST",
  });
});

it("removes temporary files of killed shells from the lock folder, and keeps those of running ones", async () => {
  const folder = join(trial.state, "lock");
  await mkdir(folder, { recursive: true });
  const [dead, living] = [".quorate-4194999-abcdef", `.quorate-${process.pid}-abcdef`];
  const reused = `.quorate-${process.pid}-123456`;
  for (const name of [dead, living, reused]) await writeFile(join(folder, name), "");
  const before = new Date(Date.now() - 25 * 3_600_000);
  await utimes(join(folder, reused), before, before);
  expect(await take(open(), "ann")).toBe(true);
  expect((await readdir(folder)).toSorted()).toEqual([living, "1"]);
});
