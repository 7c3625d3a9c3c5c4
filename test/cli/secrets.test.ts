import { chmodSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { secretsOf } from "../../src/cli/secrets.ts";
import { fakeTerminal } from "./fake-terminal.ts";

describe("a secret", () => {
  let folder = "";
  let file = "";
  beforeAll(() => {
    folder = mkdtempSync(join(tmpdir(), "quorate-secrets-"));
    file = join(folder, "password");
    writeFileSync(file, "correct horse\r\nsecond line\n", { mode: 0o600 });
  });
  afterAll(() => rmSync(folder, { recursive: true, force: true }));

  it("is the first line of the file in the flag", async () => {
    const { sudoPassword } = secretsOf(fakeTerminal().session, { sudoPasswordFile: file });
    expect((await sudoPassword("a")).reveal()).toBe("correct horse");
  });

  it("is the first line of the file in the environment variable", async () => {
    const { sudoPassword } = secretsOf(fakeTerminal({ env: { QUORATE_SUDO_PASSWORD_FILE: file } }).session, {});
    expect((await sudoPassword("a")).reveal()).toBe("correct horse");
  });

  it("is asked for once for all hosts", async () => {
    const terminal = fakeTerminal({ interactive: true });
    terminal.type("battery staple");
    const { sudoPassword } = secretsOf(terminal.session, {});
    const all = await Promise.all(["a", "b", "c"].map(sudoPassword));
    expect(all.map((secret) => secret.reveal())).toEqual(["battery staple", "battery staple", "battery staple"]);
    expect(terminal.err().match(/Password/g)).toHaveLength(1);
    expect(terminal.err()).not.toContain("battery");
  });

  it("cannot be asked for without a terminal", async () => {
    await expect(secretsOf(fakeTerminal().session, {}).sudoPassword("a")).rejects.toMatchObject({
      code: "E_NO_TERMINAL",
      next: "give it with --sudo-password-file FILE",
    });
  });

  it("in a file that other users can read is used with a warning", async () => {
    const open = join(folder, "open");
    writeFileSync(open, "known to all\n");
    chmodSync(open, 0o644);
    const terminal = fakeTerminal();
    await secretsOf(terminal.session, { sudoPasswordFile: open }).sudoPassword("a");
    expect(terminal.err()).toContain(`chmod 600 ${open}`);
  });

  it("in a missing file is a usage error", async () => {
    await expect(
      secretsOf(fakeTerminal().session, { sudoPasswordFile: join(folder, "nowhere") }).sudoPassword("a"),
    ).rejects.toMatchObject({ code: "E_USAGE" });
  });

  it("for a new CA key is optional", async () => {
    expect(await secretsOf(fakeTerminal({ interactive: true }).session, {}).passphrase("protect")).toBeUndefined();
  });

  it("for a new CA key is asked for twice, and refused when the entries differ", async () => {
    const terminal = fakeTerminal({ interactive: true });
    for (const line of ["one", "two"]) terminal.type(line);
    await expect(secretsOf(terminal.session, { encryptCaKey: true }).passphrase("protect")).rejects.toThrow(
      "the two entries differ",
    );
  });

  it("for an existing CA key is asked for when no file is named", async () => {
    const terminal = fakeTerminal({ interactive: true });
    terminal.type("open sesame");
    expect((await secretsOf(terminal.session, {}).passphrase("unlock"))?.reveal()).toBe("open sesame");
  });
});
