/** Reads a CRL that quorate has not written, for the rule of new connections. */
import { unreadCrlForm } from "../../base/tls/crl-form.ts";
import type { Crl } from "../../base/tls/side.ts";
import { x509 } from "./library.ts";

/** The first byte of a CRL in DER. */
const sequenceTag = 0x30;

/** @returns undefined when its serials are unknown, which says nothing against it */
export async function crlIn(bytes: Buffer, path: string, version: string): Promise<Crl | undefined> {
  const text = bytes.toString("utf8");
  const base64 = /^-----BEGIN X509 CRL-----([^-]*)/.exec(text)?.[1];
  const der = base64 === undefined ? bytes : Buffer.from(base64, "base64");
  if (der[0] !== sequenceTag) return { unusable: `${path} begins with something else` };
  const form = unreadCrlForm(text, version);
  if (form !== undefined) return { unusable: `${path} is in ${form}, which etcd ${version} does not read` };
  const { X509Crl } = await x509();
  try {
    return { serials: new X509Crl(new Uint8Array(der)).entries.map(({ serialNumber }) => serialNumber) };
  } catch {
    // The library also gives up on a sound list with thousands of entries.
    return undefined;
  }
}
