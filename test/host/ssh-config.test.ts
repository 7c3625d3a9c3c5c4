import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { spawnSync } from "node:child_process";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { cipherOptions, effectiveConfig, sessionOptions } from "../../src/adapters/host/ssh/ssh-config.ts";
import { sshLimits } from "../../src/adapters/host/ssh/ssh-config.ts";
import type { SshTarget } from "../../src/adapters/host/ssh/ssh-target.ts";

const target: SshTarget = {
  ...{ kind: "ssh", host: "h", user: undefined, port: undefined, identity: undefined, jump: undefined },
  ...{ ports: "direct", become: "none" },
};

describe("an ssh configuration that disconnects the shell's input", () => {
  const config =
    (...lines: string[]) =>
    (keyword: string): string[] =>
      lines.flatMap((line) => (line.startsWith(`${keyword} `) ? [line.slice(keyword.length + 1)] : []));

  it.each([
    ["sessiontype none", "SessionType=default"],
    ["sessiontype subsystem", "SessionType=default"],
    ["stdinnull yes", "StdinNull=no"],
    ["forkafterauthentication yes", "ForkAfterAuthentication=no"],
  ])("is overridden: %s", (line, option) => {
    expect(sessionOptions(config(line))).toEqual(["-o", option]);
  });

  it("needs no options when the settings are the defaults, or unknown to ssh", () => {
    expect(sessionOptions(config("sessiontype default", "stdinnull no", "forkafterauthentication no"))).toEqual([]);
    expect(sessionOptions(config())).toEqual([]);
  });

  it("is overridden in the effective configuration of the real ssh", async () => {
    const folder = await mkdtemp(join(tmpdir(), "quorate-ssh-config-"));
    const file = join(folder, "config");
    await writeFile(
      file,
      "SessionType none\nStdinNull yes\nForkAfterAuthentication yes\nRemoteCommand reboot\nRequestTTY force\n",
    );
    const environment = { ...process.env, QUORATE_SSH_CONFIG: file };
    const session = sessionOptions(effectiveConfig(target, { environment }));
    const argv = ["-G", "-T", ...sshLimits(5), ...session, "-F", file, "h"];
    const { stdout } = spawnSync("ssh", argv, { encoding: "utf8" });
    expect(stdout).toMatch(/^requesttty false$/m);
    expect(stdout).not.toMatch(
      /^(?:remotecommand reboot|sessiontype none|stdinnull yes|forkafterauthentication yes)$/m,
    );
    await rm(folder, { recursive: true });
  });
});

describe("the order of ciphers", () => {
  const chacha = "chacha20-poly1305@openssh.com";
  const gcm = "aes256-gcm@openssh.com";
  const optionsFor = (...ciphers: string[]) => cipherOptions(() => (ciphers.length === 0 ? [] : [ciphers.join(",")]));

  it("has AES-GCM before ChaCha20, and all others as they were", () => {
    expect(optionsFor(chacha, "aes128-ctr", gcm)).toEqual(["-o", `Ciphers=${gcm},${chacha},aes128-ctr`]);
  });

  it("stays when the configuration prefers another cipher, lacks AES-GCM, or is unknown", () => {
    expect([optionsFor("aes256-ctr", chacha, gcm), optionsFor(chacha, "aes256-ctr"), optionsFor()]).toEqual([
      [],
      [],
      [],
    ]);
  });
});
