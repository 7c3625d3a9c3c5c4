/** Encrypts a saved snapshot like the backups, if this machine can decrypt it: an emergency cannot wait for a key. */
import { Writable } from "node:stream";
import { pipeline } from "node:stream/promises";
import { checkDigest } from "../../adapters/etcd/snapshot-check.ts";
import type { Seal } from "../../adapters/records/ledger.ts";
import { invariant, QuorateError } from "../../base/errors/errors.ts";
import { classicAmongPostQuantum, type BackupSpec } from "../../cluster-file/backup-spec.ts";
import { ageKeys } from "./age-keys.ts";
import { decrypted, encrypted } from "./age-payload.ts";
import type { Envelope, Keyring, StoreOptions } from "./store.ts";

/** @returns the reason instead, when the keys at hand do not decrypt it */
export async function openSeal(settings: BackupSpec, options: StoreOptions): Promise<Seal | string> {
  const identities = options.identities ?? (settings.identity === undefined ? undefined : [settings.identity]);
  const keyFiles = { identities, passphraseFile: options.passphraseFile ?? settings.passphraseFile };
  if (settings.recipients.length > 0 && identities === undefined) return "`backup.encrypt` names no `identity`";
  try {
    const envelope = await ageKeys(settings, keyFiles).envelope();
    invariant(envelope !== undefined, "the settings ask for encryption");
    // Not the keyring that has made the envelope, which remembers its key.
    const reader = ageKeys(settings, keyFiles);
    await reader.fileKey(envelope.header);
    return { keyFiles, ...sealOf(envelope, reader) };
  } catch (error) {
    if (error instanceof QuorateError) return error.message;
    throw error;
  }
}

/**
 * For a snapshot that no run needs any more. Of recipients of both kinds, which age refuses, it takes the post-quantum
 * ones. @throws QuorateError E_BACKUP_KEY
 */
export async function openSealForOthers(settings: BackupSpec, options: StoreOptions): Promise<Seal> {
  const classic = classicAmongPostQuantum(settings.recipients);
  const keys = ageKeys(settings, options);
  const envelope = await keys.envelope(settings.recipients.filter((recipient) => !classic.includes(recipient)));
  invariant(envelope !== undefined, "the settings ask for encryption");
  return sealOf(envelope, keys);
}

const sealOf = (envelope: Envelope, reader: Pick<Keyring, "fileKey">): Seal => ({
  encrypt: (snapshot) => encrypted(snapshot, envelope),
  isWhole: (file) =>
    pipeline(checkDigest(decrypted(file, reader)), discarded()).then(
      () => true,
      () => false,
    ),
});

const discarded = (): Writable => new Writable({ write: (_chunk, _encoding, done) => done() });
