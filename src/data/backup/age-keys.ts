/** The headers of age files, by the age library. */
import type { BackupSpec } from "../../cluster-file/backup-spec.js";
import { QuorateError } from "../../base/errors/errors.js";
import { readSecretLine } from "../../base/files/secret-file.js";
import { Secret } from "../../adapters/pki/secret.js";
import { decrypterFor, encrypterFor, type Key, type Lock } from "../../adapters/records/seal.js";
import { headerLength } from "./age-payload.js";
import { readKeyFile, unreadableKey } from "./signing-key.js";
import type { Envelope, Keyring, StoreOptions } from "./store.js";

/** File keys that stay in memory, so that a machine without an identity can prove what it has just written. */
const remembered = 10_000;

export function ageKeys(settings: BackupSpec, options: StoreOptions): Pick<Keyring, "envelope" | "fileKey"> {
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
    async envelope() {
      if (settings.recipients.length > 0) return remember(await envelopeFor({ recipients: settings.recipients }));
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

/** The library encrypts an empty file, of which only the header is used. */
async function envelopeFor(lock: Lock): Promise<Envelope> {
  const encrypter = await encrypterFor(lock);
  let fileKey: Uint8Array = new Uint8Array();
  const wrapFileKey = (key: Uint8Array): [] => {
    fileKey = key.slice();
    return [];
  };
  // A recipient that adds nothing to the header learns the key. Beside a passphrase the library allows none.
  if ("recipients" in lock) encrypter.addRecipient({ wrapFileKey });
  const file = Buffer.from(await encrypter.encrypt(""));
  const header = file.subarray(0, headerLength(file));
  return { header, fileKey: "recipients" in lock ? fileKey : await opened(header, lock) };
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
