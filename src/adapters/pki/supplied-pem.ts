/**
 * The only way in for PEM that quorate did not write. It is parsed and written anew, so that nothing else in the file
 * travels with it: a key beside a certificate, a second key, or a byte order mark, which etcd cannot read.
 */
import { QuorateError } from "../../base/errors/errors.ts";
import { mebibyte, readBounded, whyUnreadable } from "../../base/files/bounded-file.ts";
import { lenientText, withLineFeeds } from "../../base/files/user-text.ts";
import { refuseOtherForm } from "./other-forms.ts";
import { joinPem } from "./pem.ts";

/** In bytes. A bundle of all public roots has a quarter of a MiB. */
export const largestPemFile: number = 16 * mebibyte;

const keyLabel = /-----BEGIN [A-Za-z0-9 ]*PRIVATE KEY-----/g;

export const countKeys = (text: string): number => text.match(keyLabel)?.length ?? 0;

/** The text of a PEM file, also as Windows saves it, with plain line ends and without byte order marks. */
export function decodePem(bytes: Buffer): string {
  return withLineFeeds(lenientText(bytes).replaceAll("\uFEFF", ""));
}

/** Like `decodePem`. @throws QuorateError E_PEM for DER, PKCS#12, base64 and other forms that it recognizes */
export function demandPem(bytes: Buffer, path: string): string {
  const text = decodePem(bytes);
  refuseOtherForm(bytes, text, path);
  return text;
}

/** The certificates of a text, and nothing else. @throws QuorateError E_PEM when it has none, or an unreadable one */
export const certificatesOnly = (text: string, where: string): string => joinPem([text], where);

/** Whether the text of a certificate file has something that must not be in it. */
export const hasStrayContent = (text: string): boolean => countKeys(text) > 0 || text.includes("\uFEFF");

/** A certificate file that an earlier release may have copied as it was supplied; unchanged if it is clean. */
export const withoutStrayContent = (text: string, where: string): string =>
  hasStrayContent(text) ? certificatesOnly(text, where) : text;

/**
 * Read the certificates of a file. Synchronous, since every check of a host needs them.
 * @returns undefined when the file does not exist
 * @throws QuorateError E_TLS_FILE, E_PEM
 */
export function readCertificateFile(path: string): string | undefined {
  const bytes = readBytes(path);
  return bytes && certificatesOnly(demandPem(bytes, path), path);
}

/** @returns undefined when the file does not exist @throws QuorateError E_TLS_FILE */
export function readBytes(path: string): Buffer | undefined {
  try {
    return readBounded(path, largestPemFile);
  } catch (cause) {
    if ((cause as NodeJS.ErrnoException).code === "ENOENT") return undefined;
    return unreadable(path, cause);
  }
}

/** @throws QuorateError E_TLS_FILE */
export function unreadable(path: string, cause: unknown): never {
  const found = whyUnreadable(cause);
  throw new QuorateError("E_TLS_FILE", `${path}: cannot be read (${found})`, { where: path, found, cause });
}
