/** Encrypt and decrypt text in the age v1 format, so that `age --decrypt` opens the file without quorate. */
import type { Decrypter, Encrypter } from "age-encryption";
import { QuorateError } from "../../base/errors/errors.ts";
import { lenientText, withLineFeeds } from "../../base/files/user-text.ts";
import { revealed, type Secret } from "../pki/secret.ts";
import { classicAmongPostQuantum } from "../../cluster-file/backup-spec.ts";

/** Who can open the file: the recipients, or anyone with the passphrase. age does not allow both. */
export type Lock = { readonly recipients: readonly string[] } | { readonly passphrase: Secret };

/** What opens the file: the text of age identity files, or the passphrase. */
export type Key = { readonly identities: readonly string[] } | { readonly passphrase: Secret };

/** @returns ASCII armor, which can be pasted or be a CI secret. @throws QuorateError E_USAGE for a bad recipient */
export async function seal(text: string, lock: Lock): Promise<string> {
  const { armor } = await import("age-encryption");
  return armor.encode(await (await encrypterFor(lock)).encrypt(text));
}

/** @throws QuorateError E_USAGE for a bad recipient, recipients of both kinds, or an empty passphrase */
export async function encrypterFor(lock: Lock): Promise<Encrypter> {
  const encrypter = new (await import("age-encryption")).Encrypter();
  if ("passphrase" in lock) encrypter.setPassphrase(revealed(lock.passphrase) ?? emptyPassphrase());
  else
    for (const recipient of lock.recipients) {
      try {
        encrypter.addRecipient(recipient);
      } catch (cause) {
        throw new QuorateError("E_USAGE", `${JSON.stringify(recipient)} is not an age recipient`, {
          expected: "a recipient that begins with age1, as `age-keygen -y` prints it",
          found: recipient,
          cause,
        });
      }
    }
  if ("recipients" in lock) demandOneKind(lock.recipients);
  return encrypter;
}

/** age refuses the mixture, since the classic recipient would undo what the other protects against. */
function demandOneKind(recipients: readonly string[]): void {
  const classic = classicAmongPostQuantum(recipients);
  if (classic.length === 0) return;
  throw new QuorateError("E_USAGE", "age does not encrypt for post-quantum and classic recipients together", {
    found: `the classic ${classic.join(", ")}`,
    next: "name only recipients that begin with age1pq1 or age1tagpq1, or only others",
  });
}

/** @throws QuorateError E_USAGE for an empty passphrase or a bad identity */
export async function decrypterFor(key: Key): Promise<Decrypter> {
  const decrypter = new (await import("age-encryption")).Decrypter();
  if ("passphrase" in key) decrypter.addPassphrase(revealed(key.passphrase) ?? emptyPassphrase());
  else for (const identity of identitiesIn(key.identities)) addIdentity(decrypter, identity);
  return decrypter;
}

/** The library's own error is dropped, since it may quote the identity. */
function addIdentity(decrypter: Decrypter, line: string): void {
  try {
    decrypter.addIdentity(line);
  } catch {
    throw new QuorateError("E_USAGE", `the identity file ${whyNoIdentity(line)}`, {
      next: "name a file with a line that begins with AGE-SECRET-KEY-, as `age-keygen` writes it",
    });
  }
}

function whyNoIdentity(line: string): string {
  if (line.startsWith("age1")) return "has a recipient, which is the public half of an identity";
  if (/^(-----BEGIN AGE|age-encryption\.org)/.test(line)) return "is itself encrypted";
  if (/^(-----BEGIN |ssh-)/.test(line)) return "has an SSH or PEM key";
  if (line.startsWith("AGE-PLUGIN-")) return "needs a plugin of age, and quorate runs none";
  return "has a line that is not a complete age identity";
}

/**
 * Decrypt a file.
 * @param where the file's name, for errors
 * @throws QuorateError E_STATE_SEALED when the key does not open it, E_STATE_FILE when it is not an age file
 */
export async function unseal(content: Uint8Array, where: string, key: Key): Promise<string> {
  const { armor } = await import("age-encryption");
  const file = isArmored(content) ? armorOf(() => armor.decode(withLineFeeds(lenientText(content))), where) : content;
  const decrypter = await decrypterFor(key);
  try {
    return await decrypter.decrypt(file, "text");
  } catch (cause) {
    throw new QuorateError("E_STATE_SEALED", `${where} could not be decrypted`, {
      where,
      found: cause instanceof Error ? cause.message : String(cause),
      cause,
    });
  }
}

const isArmored = (content: Uint8Array): boolean =>
  lenientText(content.subarray(0, 256)).trimStart().startsWith("-----BEGIN AGE");

function armorOf(decode: () => Uint8Array, where: string): Uint8Array {
  try {
    return decode();
  } catch (cause) {
    throw new QuorateError("E_STATE_FILE", `${where}: the armor is damaged`, { where, cause });
  }
}

/** An identity file has comments and one identity per line. */
const identitiesIn = (texts: readonly string[]): string[] =>
  texts.flatMap((text) =>
    text
      .split(/[\r\n]/)
      .map((line) => line.trim())
      .filter((line) => line !== "" && !line.startsWith("#")),
  );

function emptyPassphrase(): never {
  throw new QuorateError("E_USAGE", "the passphrase is empty", { next: "choose a passphrase of several words" });
}
