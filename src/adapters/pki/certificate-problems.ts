/** Checks that apply to every supplied certificate and its key. */
import type { X509Certificate } from "node:crypto";
import { QuorateError } from "../../base/errors/errors.ts";
import type { Fault } from "./judge.ts";
import { readTlsFile } from "./key-file.ts";
import { describeKey, isWeak } from "./keys.ts";
import { certificatesIn, commonNameOf } from "./pem.ts";
import { collect } from "./problems.ts";
import { certificatesOnly } from "./supplied-pem.ts";

/** Read the certificates in a file. If the file cannot be used, the result is empty and `problems` gets the reason. */
export async function readCertificates(
  file: string,
  problems: QuorateError[],
): Promise<{ pem: string; certificates: readonly X509Certificate[] }> {
  const pem = await collect(problems, async () => certificatesOnly(await readTlsFile(file), file));
  return pem === undefined ? { pem: "", certificates: [] } : { pem, certificates: certificatesIn(pem, file) };
}

/** Convert these faults, and the certificate's weaknesses, to errors. */
export const problemsOf = (file: string, certificate: X509Certificate, faults: readonly Fault[]): QuorateError[] =>
  [...faults, ...weaknesses(certificate)].map(
    ({ code, reason, ...found }) =>
      new QuorateError(code, `${file}: ${commonNameOf(certificate)} ${reason}`, { where: file, ...found }),
  );

/** Signature algorithms over SHA-1 and MD5, by their object identifier in DER. */
const weakSignatures = {
  "06092a864886f70d010105": "sha1WithRSA",
  "06072a8648ce3d0401": "ecdsa-with-SHA1",
  "06092a864886f70d010104": "md5WithRSA",
};

/** The signature of a root certificate is not checked, since nothing relies on it. */
export function weakSignaturesOf({ subject, issuer, raw }: X509Certificate): string[] {
  if (subject === issuer) return [];
  return Object.entries(weakSignatures).flatMap(([id, name]) => (raw.includes(Buffer.from(id, "hex")) ? [name] : []));
}

function weaknesses(certificate: X509Certificate): Fault[] {
  const key = certificate.publicKey;
  return [
    ...(isWeak(key) ? [`its key is ${describeKey(key)}, less than 2048 bits`] : []),
    ...weakSignaturesOf(certificate).map((name) => `it is signed with ${name}`),
  ].map((reason) => ({ code: "E_CERT_WEAK", reason: `is too weak: ${reason}` }));
}

export const mismatch = (keyFile: string, file: string): QuorateError =>
  new QuorateError("E_KEY_MISMATCH", `${keyFile}: is not the key of ${file}`, { where: keyFile });
