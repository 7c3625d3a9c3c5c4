/** @module-tag slow */
import * as fc from "fast-check";
import { existsSync, statSync, watch } from "node:fs";
import { mkdir, readdir, readFile, symlink, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { commandsFor } from "../../src/adapters/host/commands/commands.ts";
import type { HostAction } from "../../src/adapters/host/host.ts";
import { openLocalShell } from "../../src/adapters/host/local-host.ts";
import { localTrial, me, type LocalTrial } from "./local-trial.ts";

const target = { service: { kind: "systemd", unitPath: "/etc/systemd/system/etcd.service" }, state: "/state" } as const;

describe("commandsFor", () => {
  it("writes small files of the same folder and owner in one command, and each binary in its own", () => {
    const put = (path: string, more: { owner?: string; file?: string } = {}): HostAction => ({
      do: "put-file",
      path,
      mode: "0600",
      owner: "root",
      group: "root",
      sha256: "ab".repeat(32),
      bytes: async () => new Uint8Array(),
      ...more,
    });
    const intents = commandsFor([
      ...[put("/e/a"), put("/e/b"), put("/e/c", { owner: "etcd" }), put("/f/d")],
      ...[put("/f/etcd", { file: "/cache/etcd" }), put("/f/etcdctl", { file: "/cache/etcdctl" })],
    ]).map(({ intent }) => intent);
    expect(intents).toEqual([
      "write a, b in /e",
      "write /e/c",
      "write /f/d",
      "write /f/etcd",
      "write /f/etcdctl",
      "sync directories",
    ]);
  });

  it.each<HostAction>([
    { do: "remove", path: "/" },
    { do: "remove", path: "/var/lib" },
    { do: "remove", path: "relative" },
    { do: "move-aside", path: "/etc", to: "/etc.old" },
    { do: "make-user", name: "root; id", group: "etcd", home: "/x" },
    { do: "make-directory", path: "/x", mode: "0755; id", owner: "root", group: "root" },
    { do: "start", unit: "etcd; reboot" },
    { do: "make-key", path: "/k", algorithm: "md5", owner: "root", group: "root", csr: () => undefined },
  ])("refuses %j before it sends a command", (action) => {
    expect(() => commandsFor([action], target)).toThrow(expect.objectContaining({ code: "E_HOST_VALUE" }));
  });

  it("keeps the content of a file out of the script", () => {
    const bytes = async (): Promise<Uint8Array> => new TextEncoder().encode("PRIVATE KEY");
    const put: HostAction = {
      do: "put-file",
      path: "/e/key",
      mode: "0600",
      owner: "root",
      group: "root",
      sha256: "ab".repeat(32),
      bytes,
    };
    expect(JSON.stringify(commandsFor([put]))).not.toContain("PRIVATE KEY");
  });
});

describe("actions on this machine", () => {
  let trial: LocalTrial;
  beforeEach(async () => {
    trial = await localTrial();
  });
  afterEach(async () => {
    await trial.remove();
  });

  const names = fc.string({
    unit: fc.constantFrom("'", '"', ";", "$", "(", ")", "`", "\\", " ", "*", "&", "|", ">", "a", "#", "!", "~"),
    minLength: 1,
    maxLength: 20,
  });

  it("treat shell metacharacters in names and texts literally", async () => {
    const host = trial.open();
    await writeFile(join(trial.folder, "canary"), "alive");
    await fc.assert(
      fc.property(names, names, async (name, other) => {
        const folder = `d-${name}`;
        await host.act([
          { do: "make-directory", path: join(trial.folder, folder), mode: "0700", ...me },
          trial.put(`${folder}/f-${name}`, other),
          { do: "append", path: join(trial.folder, folder, `f-${name}`), text: name },
          { do: "link", path: join(trial.folder, folder, "live"), target: join(trial.folder, `t-${other}`) },
        ]);
        const observed = await trial.observe(host, {
          texts: [join(trial.folder, folder, `f-${name}`)],
          stats: [join(trial.folder, folder, "live")],
        });
        expect(Object.values(observed.texts)).toEqual([`${other}\n${name}`]);
        expect(Object.values(observed.stats)[0]?.target).toBe(join(trial.folder, `t-${other}`));
        expect((await readdir(join(trial.folder, folder))).sort()).toEqual([`f-${name}`, "live"].sort());
        await host.act([{ do: "remove", path: join(trial.folder, folder) }]);
        expect((await readdir(trial.folder)).sort()).toEqual(["canary"]);
      }),
      { numRuns: 15 },
    );
  });

  it("remove the temporary files of a failed upload", async () => {
    const host = trial.open();
    const wrong = { ...trial.put("f", "x"), sha256: "ab".repeat(32) } as HostAction;
    await expect(host.act([wrong])).rejects.toMatchObject({ code: "E_HOST_DIGEST" });
    expect(await readdir(trial.folder)).toEqual([]);
  });

  it.each([
    ["works", "", 0],
    ["is missing", "command() { return 1; }; openssl() { exit 1; }; ", 0],
    ["fails", "openssl() { echo oh; return 1; }; ", 0],
    ["prints a wrong digest", `openssl() { echo "${"0".repeat(64)} *stdin"; }; `, 81],
  ])("verify a binary when openssl %s", async (_, before, status) => {
    const shell = openLocalShell("a");
    const [command] = commandsFor([{ ...trial.put("etcd", "binary"), file: "/cache/etcd" } as HostAction]);
    const answer = await shell.run({
      script: `${before}${command?.script ?? ""}`,
      payload: async () => new TextEncoder().encode("binary"),
    });
    await shell.close();
    expect(answer.status).toBe(status);
    expect(await readdir(trial.folder)).toEqual(status === 0 ? ["etcd"] : []);
  });

  it("never give a key file wider permissions than requested, even while it is written", async () => {
    const host = trial.open();
    const modes = new Set<number>();
    // Files in the private temporary folder are not checked: no other user can enter it.
    const watcher = watch(trial.folder, (_, name) => {
      try {
        if (name !== null && name !== "") modes.add(statSync(join(trial.folder, name)).mode & 0o077);
      } catch {
        // The file was removed before it could be read.
      }
    });
    for (let round = 0; round < 20; round += 1) await host.act([trial.put("key.pem", "secret", "0600")]);
    watcher.close();
    expect([...modes].filter((mode) => mode !== 0)).toEqual([]);
  });

  it("replace a link at the path of a file, and leave its target unchanged", async () => {
    await writeFile(join(trial.folder, "victim"), "untouched");
    await symlink(join(trial.folder, "victim"), join(trial.folder, "f"));
    await trial.open().act([trial.put("f", "new")]);
    expect([
      await readFile(join(trial.folder, "victim"), "utf8"),
      await readFile(join(trial.folder, "f"), "utf8"),
    ]).toEqual(["untouched", "new"]);
  });

  it("refuse to replace a folder with a file", async () => {
    await mkdir(join(trial.folder, "f"));
    await expect(trial.open().act([trial.put("f", "new")])).rejects.toMatchObject({ code: "E_HOST_IN_THE_WAY" });
  });

  it("append on a new line after an incomplete last line", async () => {
    await writeFile(join(trial.folder, "log"), '{"torn":');
    await trial.open().act([{ do: "append", path: join(trial.folder, "log"), text: "whole\n" }]);
    expect(await readFile(join(trial.folder, "log"), "utf8")).toBe('{"torn":\nwhole\n');
  });

  it("remove a link without its target", async () => {
    await mkdir(join(trial.folder, "kept"));
    await symlink(join(trial.folder, "kept"), join(trial.folder, "link"));
    await trial.open().act([{ do: "remove", path: join(trial.folder, "link") }]);
    expect(existsSync(join(trial.folder, "kept"))).toBe(true);
  });

  it.each(["ecdsa-p256", "ecdsa-p384", "rsa-2048", "ed25519"])(
    "create a key (%s) once, and a certificate request each time",
    async (algorithm) => {
      const requests: string[] = [];
      const host = trial.open();
      const action: HostAction = {
        do: "make-key",
        path: join(trial.folder, "key.pem"),
        algorithm,
        ...me,
        csr: (pem) => requests.push(pem),
      };
      await host.act([action]);
      const key = await readFile(join(trial.folder, "key.pem"), "utf8");
      await host.act([action]);
      expect(key).toContain("BEGIN PRIVATE KEY");
      expect(await readFile(join(trial.folder, "key.pem"), "utf8")).toBe(key);
      expect(requests).toHaveLength(2);
      expect(requests[0]).toMatch(/^-----BEGIN CERTIFICATE REQUEST-----/);
      expect((await trial.observe(host, { stats: [action.path] })).stats[action.path]?.mode).toBe("0600");
    },
  );
});
