/** The headers of age files, by the age library. */
import { createHmac, hkdfSync } from "node:crypto";
import type { Encrypter } from "age-encryption";
import { isPostQuantum, type BackupSpec } from "../../cluster-file/backup-spec.ts";
import { QuorateError } from "../../base/errors/errors.ts";
import { readSecretLine } from "../../base/files/secret-file.ts";
import { Secret } from "../../adapters/pki/secret.ts";
import { decrypterFor, encrypterFor, type Key, type Lock } from "../../adapters/records/seal.ts";
import { headerLength } from "./age-payload.ts";
import { readKeyFile, unreadableKey } from "./signing-key.ts";
import type { Envelope, Keyring, StoreOptions } from "./store.ts";
import { byPassphrase } from "./policy.ts";

/** File keys that stay in memory, so that a machine without an identity can prove what it has just written. */
const remembered = 10_000;

export function ageKeys(
  settings: BackupSpec,
  options: StoreOptions,
): Pick<Keyring, "recipients" | "envelope" | "fileKey"> {
  const known = new Map<string, Uint8Array>();
  const passphraseFile = options.passphraseFile ?? settings.passphraseFile;
  let ofPassphrase: Envelope | undefined;
  let typed: Promise<Secret> | undefined;
  const remember = (envelope: Envelope): Envelope => {
    if (known.size >= remembered) known.delete(known.keys().next().value ?? "");
    known.set(envelope.header.toString("latin1"), envelope.fileKey);
    return envelope;
  };
  async function passphrase(): Promise<Secret> {
    if (passphraseFile !== undefined) return readPassphrase(passphraseFile);
    if (options.passphrase !== undefined) return (typed ??= options.passphrase());
    throw new QuorateError("E_BACKUP_KEY", "the backup is encrypted with a passphrase, and none was supplied");
  }
  async function keyFor(header: Buffer): Promise<Key> {
    if (header.includes("\n-> scrypt ")) return { passphrase: await passphrase() };
    const paths = options.identities ?? (settings.identity === undefined ? [] : [settings.identity]);
    if (paths.length > 0) return { identities: await Promise.all(paths.map(readKeyFile)) };
    throw new QuorateError("E_BACKUP_KEY", "the backup is encrypted, and no age identity was supplied");
  }
  return {
    recipients: settings.recipients.length === 0 && passphraseFile !== undefined ? [byPassphrase] : settings.recipients,
    async envelope(recipients = settings.recipients) {
      if (recipients.length > 0) return remember(await envelopeFor({ recipients }));
      if (passphraseFile === undefined) return undefined;
      // scrypt takes seconds, so one process makes one header. Each object still has its own salt and payload key.
      return (ofPassphrase ??= remember(await envelopeFor({ passphrase: await passphrase() })));
    },
    async fileKey(header) {
      const fileKey = known.get(header.toString("latin1")) ?? (await opened(header, await keyFor(header)));
      return remember({ header, fileKey }).fileKey;
    },
  };
}

function readPassphrase(path: string): Secret {
  try {
    return new Secret(readSecretLine(path).text);
  } catch (cause) {
    throw unreadableKey(path, cause);
  }
}

async function envelopeFor(lock: Lock): Promise<Envelope> {
  if ("recipients" in lock) return envelopeForRecipients(lock.recipients);
  const header = await headerBy(await encrypterFor(lock));
  return { header, fileKey: await opened(header, lock) };
}

/**
 * The library tells the file key only to a recipient, so one more is added. Beside classic recipients it must look like
 * one of them, so it writes a stanza, which is taken out again.
 */
async function envelopeForRecipients(recipients: readonly string[]): Promise<Envelope> {
  const { Stanza } = await import("age-encryption");
  const encrypter = await encrypterFor({ recipients }).catch((error: unknown) => {
    if (!(error instanceof QuorateError)) throw error;
    throw new QuorateError("E_BACKUP_KEY", error.message, { ...error.details, path: "backup.encrypt.recipients" });
  });
  let fileKey: Uint8Array = new Uint8Array();
  encrypter.addRecipient({
    wrapFileKey(key) {
      fileKey = key.slice();
      return recipients.some(isPostQuantum) ? [] : [new Stanza(["X25519"], new Uint8Array())];
    },
  });
  const header = (await headerBy(encrypter)).toString("latin1").replace("-> X25519\n\n", "");
  return { header: withNewMac(header, fileKey), fileKey };
}

/** The library encrypts an empty file, of which only the header is used. */
async function headerBy(encrypter: Encrypter): Promise<Buffer> {
  const file = Buffer.from(await encrypter.encrypt(""));
  return file.subarray(0, headerLength(file));
}

/** As c2sp.org/age has it: the MAC covers the header up to the three dashes. */
function withNewMac(header: string, fileKey: Uint8Array): Buffer {
  const covered = header.slice(0, header.lastIndexOf(" "));
  const key = Buffer.from(hkdfSync("sha256", fileKey, "", "header", 32));
  const mac = createHmac("sha256", key).update(covered, "latin1").digest("base64").replace(/=$/, "");
  return Buffer.from(`${covered} ${mac}\n`, "latin1");
}

async function opened(header: Buffer, key: Key): Promise<Uint8Array> {
  try {
    return await (await decrypterFor(key)).decryptHeader(header);
  } catch (cause) {
    if (cause instanceof QuorateError) throw new QuorateError("E_BACKUP_KEY", cause.message, cause.advice);
    // The library's own message may quote a mistyped identity.
    const what = "passphrase" in key ? "passphrase" : "age identity";
    throw new QuorateError("E_BACKUP_KEY", `the ${what} does not decrypt this backup`);
  }
}
