import type { StoreOptions } from "./store.ts";

/** The arguments that give another command the same backup locations and keys. */
export const storeWords = ({ from = [], signingKey, identities = [], passphraseFile }: StoreOptions): string[] => [
  ...from.flatMap((url) => ["--vault", url]),
  ...(signingKey === undefined ? [] : ["--signing-key", signingKey]),
  ...identities.flatMap((path) => ["--identity", path]),
  ...(passphraseFile === undefined ? [] : ["--backup-passphrase-file", passphraseFile]),
];
