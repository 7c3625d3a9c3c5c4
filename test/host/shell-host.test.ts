import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { afterEach, beforeEach, expect, it } from "vitest";
import { QuorateError } from "../../src/base/errors/errors.ts";
import { lostShell } from "../../src/adapters/host/commands/command-failure.ts";
import { openLocalShell } from "../../src/adapters/host/local-host.ts";
import { openSshHost } from "../../src/adapters/host/ssh/ssh-host.ts";
import { ShellHost } from "../../src/adapters/host/shell-host.ts";
import type { Shell } from "../../src/adapters/host/shell.ts";
import { holder } from "./host-contract.ts";
import { localTrial, type LocalTrial } from "./local-trial.ts";

let trial: LocalTrial;
let host: ShellHost;
const shells: Shell[] = [];
beforeEach(async () => {
  trial = await localTrial();
  const open = (): Shell => {
    const shell = openLocalShell("a");
    shells.push(shell);
    return shell;
  };
  host = new ShellHost("a", open, { state: trial.state, readIdentity: () => undefined });
});
afterEach(async () => {
  await host.close();
  shells.length = 0;
  await trial.remove();
});

const killShell = async (): Promise<void> => {
  const shell = shells.at(-1) as Shell;
  process.kill(shell.pid as number, "SIGKILL");
  await expect.poll(() => shell.ended).toBeDefined();
};

it("connects once, at the first request", async () => {
  expect(shells).toHaveLength(0);
  await Promise.all([trial.observe(host), host.act([trial.put("f", "x")]), trial.observe(host)]);
  expect(shells).toHaveLength(1);
});

it("reconnects after its shell was killed", async () => {
  await trial.observe(host);
  await killShell();
  await host.act([trial.put("f", "again")]);
  expect(await readFile(join(trial.folder, "f"), "utf8")).toBe("again");
});

it("observes but refuses changes after the shell that held the lock was killed", async () => {
  await host.lock(holder("ann"));
  await killShell();
  expect((await trial.observe(host)).lock).toBeUndefined();
  await expect(host.act([trial.put("f", "x")])).rejects.toMatchObject({ code: "E_LOCK_LOST" });
  expect(await host.lock(holder("ann"))).toBeUndefined();
  await host.act([trial.put("f", "x")]);
});

it("fails with E_SSH_MISSING when the ssh program is missing", async () => {
  const target = {
    kind: "ssh",
    host: "db1",
    user: undefined,
    port: undefined,
    identity: undefined,
    jump: undefined,
    ports: "direct",
    become: "none",
  } as const;
  const gone = openSshHost("a", target, {
    state: trial.state,
    readIdentity: () => undefined,
    program: join(trial.folder, "no-ssh"),
  });
  await expect(trial.observe(gone)).rejects.toMatchObject({ code: "E_SSH_MISSING" });
  await expect(gone.act([trial.put("f", "x")])).rejects.toMatchObject({ code: "E_SSH_MISSING" });
  await gone.close();
});

it("reports which action failed, and why", async () => {
  const error: unknown = await host.act([trial.put("no/such/f", "x")]).catch((reason: unknown) => reason);
  expect(error).toBeInstanceOf(QuorateError);
  expect((error as QuorateError).message).toBe(
    `a: could not write ${trial.folder}/no/such/f: ${trial.folder}/no/such is not a directory`,
  );
});

it("counts a batch of actions as one round trip", async () => {
  await host.act([trial.put("a", "1"), trial.put("b", "2"), trial.put("c", "3")]);
  await trial.observe(host);
  expect(host.roundTrips).toBe(2);
});

it("reports a closed shell with E_HOST_LOST", () => {
  expect(lostShell("a", { status: undefined, ready: true, chatter: "", stderr: "", reason: "closed" }).code).toBe(
    "E_HOST_LOST",
  );
});
