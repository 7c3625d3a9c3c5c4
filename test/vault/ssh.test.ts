/**
 * The scripts of the SSH vault, run by a program named ssh that starts them on this machine.
 * @module-tag slow
 */
import { existsSync, mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, onTestFinished, test, vi } from "vitest";
import { removeInBatches, withReadAhead } from "../../src/adapters/vault/in-bulk.ts";
import { wholeOf } from "../../src/adapters/vault/whole.ts";
import { vaultAt, vaultContract } from "./contract.ts";

const root = mkdtempSync(join(tmpdir(), "quorate-ssh-vault-"));
const losesAnswer = join(root, "loses-answer");
const ssh = `#!/bin/sh
for command; do [ "$command" = -G ] && exit; done
case $command in *"ln -T"*) if rm ${losesAnswer} 2>/dev/null; then sh -c "$command" >/dev/null; exit 255; fi;; esac
exec sh -c "$command"
`;
writeFileSync(join(root, "ssh"), ssh, { mode: 0o700 });
vi.stubEnv("PATH", `${root}:${process.env["PATH"]}`);
afterAll(() => {
  vi.unstubAllEnvs();
  rmSync(root, { recursive: true });
});

const urlOf = (name: string) => `ssh://127.0.0.1${root}/${name}`;
const filesIn = (name: string) =>
  existsSync(join(root, name)) ? readdirSync(join(root, name), { recursive: true, encoding: "utf8" }) : [];

async function vaultNamed(name: string) {
  const vault = await vaultAt(urlOf(name));
  onTestFinished(() => vault.close());
  return vault;
}

vaultContract(urlOf, async (name) => filesIn(name).filter((path) => path.includes("/.")).length);

test("after a lost answer, its own object counts as created, and another one does not", async () => {
  const vault = await vaultNamed("lost");
  writeFileSync(losesAnswer, "");
  expect(await vault.create("a/x", [Buffer.from("one")])).toBe("created");
  expect(existsSync(losesAnswer)).toBe(false);
  writeFileSync(losesAnswer, "");
  await expect(vault.create("a/x", [Buffer.from("two")])).rejects.toMatchObject({ code: "E_VAULT" });
  expect(filesIn("lost")).toEqual(["a", "a/x"]);
});

test("lists and removes more objects than fit in one chunk or command", async () => {
  mkdirSync(join(root, "many/a"), { recursive: true });
  const names = Array.from({ length: 1_200 }, (_, index) => `a/${String(index).padStart(120, "0")}`);
  for (const name of names) writeFileSync(join(root, "many", name), "");
  const vault = await vaultNamed("many");
  expect((await vault.list("a/")).map(({ name }) => name)).toEqual(names);
  await removeInBatches(vault, names);
  expect(filesIn("many")).toEqual([]);
});

test("a listing passes over a file that was just removed, but over no other failure", async () => {
  const vault = await vaultNamed("failing");
  await vault.create("a/x", []);
  onTestFinished(() => rmSync(join(root, "stat")));
  const failWith = (why: string) =>
    writeFileSync(join(root, "stat"), `#!/bin/sh\necho "stat: cannot statx './x': ${why}" >&2; exit 1`, {
      mode: 0o700,
    });
  failWith("No such file or directory");
  expect(await vault.list("a/")).toEqual([]);
  failWith("Input/output error");
  await expect(vault.list("a/")).rejects.toThrow("Input/output error");
});

test("250 objects that were read ahead need no further command", async () => {
  mkdirSync(join(root, "ahead/a"), { recursive: true });
  const names = Array.from({ length: 250 }, (_, index) => `a/${index}`);
  for (const name of names) writeFileSync(join(root, "ahead", name), name);
  const vault = await vaultNamed("ahead");
  const ahead = await withReadAhead(vault, await vault.list("a/"));
  rmSync(join(root, "ahead"), { recursive: true });
  for (const name of names) expect(String(await wholeOf(ahead.read(name), Infinity))).toBe(name);
});
