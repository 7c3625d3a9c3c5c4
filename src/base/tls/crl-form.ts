/** Since 3.6, etcd reads only CRLs of version 2 in DER. With any other, it rejects every certificate. */
import { compareVersions } from "../versions/versions.ts";

/** In DER, the optional version comes right before the signature's algorithm, after two headers of up to six bytes. */
const versionTwo = "\u0002\u0001\u00010";
const headLength = 12 + versionTwo.length;

/**
 * @param text the file as text; only its bytes below 128 matter
 * @returns what keeps this version of etcd from reading the CRL
 */
export function unreadCrlForm(text: string, version: string): "version 1" | "PEM" | undefined {
  if (compareVersions(version, "3.6.0") < 0) return undefined;
  const base64 = /-----BEGIN [^-]+-----\s+([A-Za-z0-9+/]{24})/.exec(text)?.[1];
  const der = base64 === undefined ? text : atob(base64);
  if (der.startsWith("0") && !der.slice(0, headLength).includes(versionTwo)) return "version 1";
  return text.includes("-----BEGIN") ? "PEM" : undefined;
}
