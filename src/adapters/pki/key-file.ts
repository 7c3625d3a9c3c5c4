/** Reads private keys from files that quorate, cfssl (SEC1, PKCS#1) or other tools wrote. */
import { createPrivateKey, type KeyObject } from "node:crypto";
import { stat } from "node:fs/promises";
import { adviceWord } from "../../base/errors/advice.ts";
import { QuorateError } from "../../base/errors/errors.ts";
import { readBounded } from "../../base/files/bounded-file.ts";
import { decryptKey, isEncrypted } from "./encrypted-key.ts";
import { firstLabel } from "./pem.ts";
import { revealed, type AskPassphrase } from "./secret.ts";
import { demandPem, largestPemFile, unreadable } from "./supplied-pem.ts";

/** @throws QuorateError E_TLS_FILE; E_PEM for another form, such as DER */
export async function readTlsFile(path: string): Promise<string> {
  let bytes: Buffer;
  try {
    bytes = readBounded(path, largestPemFile);
  } catch (cause) {
    return unreadable(path, cause);
  }
  return demandPem(bytes, path);
}

/**
 * The text of a key file. cfssl gives an Ed25519 key in PKCS#8 its own PEM label, which Go reads and OpenSSL does not,
 * so the label is replaced by the standard one.
 * @throws QuorateError E_TLS_FILE
 */
export async function readKeyFile(path: string): Promise<string> {
  return withStandardLabel(await readTlsFile(path));
}

export const withStandardLabel = (pem: string): string =>
  pem.replace(/-----(BEGIN|END) Ed25519 PRIVATE KEY-----/g, "-----$1 PRIVATE KEY-----");

/** Read the CA's key, and decrypt it if necessary. @throws QuorateError E_CA_PASSPHRASE, E_PEM */
export async function caKey(pem: string, path: string, ask: AskPassphrase | undefined): Promise<KeyObject> {
  if (!isEncrypted(pem)) return plainKey(pem, path);
  const passphrase = revealed(await ask?.("unlock"));
  if (passphrase === undefined)
    throw new QuorateError("E_CA_PASSPHRASE", `${path}: is encrypted and no passphrase was supplied`, { where: path });
  const key = decryptKey(pem, passphrase);
  if (key === undefined) throw new QuorateError("E_CA_PASSPHRASE", `${path}: wrong passphrase`, { where: path });
  return key;
}

/** Read a key without a passphrase, since etcd cannot ask for one. @throws QuorateError E_KEY_ENCRYPTED, E_PEM */
export function plainKey(pem: string, path: string): KeyObject {
  if (isEncrypted(pem))
    throw new QuorateError("E_KEY_ENCRYPTED", `${path}: is encrypted, and etcd reads only plain keys`, { where: path });
  try {
    return createPrivateKey(pem);
  } catch (cause) {
    throw new QuorateError("E_PEM", `${path}: contains no readable private key`, {
      where: path,
      expected: "PEM: PRIVATE KEY, EC PRIVATE KEY or RSA PRIVATE KEY",
      found: firstLabel(pem),
      cause,
    });
  }
}

/** The group may read a leaf's key (root:etcd 0640 is common). Only the owner may read the CA's key. */
const forbiddenBits = { ca: 0o077, leaf: 0o007 } as const;

/** @throws QuorateError E_KEY_MODE, E_TLS_FILE */
export async function demandPrivate(path: string, kind: keyof typeof forbiddenBits): Promise<void> {
  const found = await stat(path).catch((cause: unknown) => unreadable(path, cause));
  if ((found.mode & forbiddenBits[kind]) === 0) return;
  throw new QuorateError("E_KEY_MODE", `${path}: this key can be read by others`, {
    where: path,
    expected: kind === "ca" ? "0600" : "0600 or 0640",
    found: `0${(found.mode & 0o777).toString(8)}`,
    next: `chmod 0600 ${adviceWord(path)}`,
  });
}
