/**
 * The real age, gzip and OpenSSL read what quorate stores.
 * @module-tag slow
 */
import { execFileSync } from "node:child_process";
import { randomBytes } from "node:crypto";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { Decrypter, generateHybridIdentity, identityToRecipient } from "age-encryption";
import { expect, test } from "vitest";
import { decrypted } from "../../src/data/backup/age-payload.ts";
import { readPart, writePart } from "../../src/data/backup/parts.ts";
import { writeSigned } from "../../src/data/backup/signed.ts";
import { wholeOf } from "../../src/adapters/vault/whole.ts";
import { needProgram } from "../support/programs.ts";
import { storeWith, testFolder } from "./stores.ts";

const [age, keygen] = [needProgram("age"), needProgram("age-keygen")];
const sh = (script: string, input: Buffer | string = ""): Buffer =>
  execFileSync("sh", ["-c", script], { input, maxBuffer: 1 << 26, stdio: "pipe" });

function newIdentity(): { identity: string; recipient: string } {
  const identity = join(testFolder(), "identity");
  return { identity, recipient: sh(`${keygen} -o ${identity} && ${keygen} -y ${identity}`).toString().trim() };
}

test.each([0, 1, 65_535, 65_536, 65_537, 131_072])("age and quorate decrypt each other's %i bytes", async (size) => {
  const [{ identity, recipient }, plain] = [newIdentity(), randomBytes(size)];
  const { store, at } = await storeWith({ compress: "none", encrypt: { recipients: [recipient], identity } });
  await writePart(store, store.vaults, "a/x", [plain]);
  expect(sh(`${age} -d -i ${identity} ${at("a/x.age")}`).equals(plain)).toBe(true);
  const file = sh(`${age} -r ${recipient}`, plain);
  const pieces = [...[...file.subarray(0, 300)].map((byte) => Buffer.of(byte)), file.subarray(300)];
  expect((await wholeOf(decrypted(pieces, store.keys), Infinity)).equals(plain)).toBe(true);
});

test("each recipient reads a compressed part with `age -d | gzip -d`, and nobody else does", async () => {
  const owners = [newIdentity(), newIdentity()];
  const plain = Buffer.concat([randomBytes(2 << 20), Buffer.alloc(3_500_000, "text")]);
  const { store, vault, at } = await storeWith({ encrypt: { recipients: owners.map(({ recipient }) => recipient) } });
  const { part } = await writePart(store, store.vaults, "a/x", [plain]);
  expect(part.size).toBeLessThan(2_200_000);
  for (const { identity } of owners)
    expect(sh(`${age} -d -i ${identity} ${at("a/x.gz.age")} | gzip -d`).equals(plain)).toBe(true);
  for (const identities of [[], [newIdentity().identity]]) {
    const other = (await storeWith({}, { identities })).store;
    await expect(wholeOf(readPart(other, vault, part), Infinity)).rejects.toMatchObject({ code: "E_BACKUP_KEY" });
  }
});

test("a file that is cut between two blocks, or whose blocks are exchanged, is not decrypted", async () => {
  const { identity, recipient } = newIdentity();
  const { keys } = (await storeWith({}, { identities: [identity] })).store;
  const file = sh(`${age} -r ${recipient}`, randomBytes(3 << 16));
  const block = (index: number): Buffer => file.subarray((index - 3) * 65_552).subarray(0, 65_552);
  for (const order of [
    [0, 1],
    [1, 0, 2],
    [0, 1, 2, 2],
  ]) {
    const changed = [file.subarray(0, -3 * 65_552), ...order.map(block)];
    await expect(wholeOf(decrypted(changed, keys), Infinity)).rejects.toThrow("unable to authenticate");
  }
});

test("age decrypts with the passphrase", async () => {
  const file = join(testFolder(), "passphrase");
  writeFileSync(file, "several plain words\n");
  const { store, at } = await storeWith({ compress: "none", encrypt: { "passphrase-file": file } });
  await writePart(store, store.vaults, "a/x", [Buffer.from("content")]);
  sh(`script -qec '${age} -d -o ${at("out")} ${at("a/x.age")}' /dev/null <${file}`);
  expect(readFileSync(at("out"), "utf8")).toBe("content");
});

test("OpenSSL accepts a signature", async () => {
  const { store, vault, at } = await storeWith();
  await writeSigned(store, vault, "a/m", { revision: "7" });
  const split = `head -1 m >content; tail -1 m | cut -d'"' -f8 | base64 -d >signature`;
  const check = "openssl pkeyutl -verify -pubin -inkey ../../signing/key.pub -rawin -in content -sigfile signature";
  expect(sh(`cd ${at("a")}; ${split}; ${check}`).toString()).toContain("Verified Successfully");
});

test("a header names the recipients, and nobody else", async () => {
  const recipients = [newIdentity().recipient, newIdentity().recipient];
  const { store, at } = await storeWith({ compress: "none", encrypt: { recipients } });
  await writePart(store, store.vaults, "a/x", [Buffer.from("text")]);
  const [header = ""] = readFileSync(at("a/x.age"), "latin1").split("\n--- ");
  expect(header.match(/^-> \S+/gm)).toEqual(["-> X25519", "-> X25519"]);
});

test("a post-quantum identity opens a part, and its recipient is refused beside a classic one", async () => {
  const identity = await generateHybridIdentity();
  const recipient = await identityToRecipient(identity);
  const { store, at } = await storeWith({ compress: "none", encrypt: { recipients: [recipient] } });
  await writePart(store, store.vaults, "a/x", [Buffer.from("text")]);
  const decrypter = new Decrypter();
  decrypter.addIdentity(identity);
  expect(await decrypter.decrypt(readFileSync(at("a/x.age")), "text")).toBe("text");

  const mixed = await storeWith({ encrypt: { recipients: [recipient, newIdentity().recipient] } });
  await expect(writePart(mixed.store, mixed.store.vaults, "a/x", [Buffer.from("text")])).rejects.toMatchObject({
    code: "E_BACKUP_KEY",
    details: { path: "backup.encrypt.recipients" },
    message: expect.stringContaining("post-quantum"),
  });
});
