/** Checks that apply to every supplied certificate and its key. */
import type { X509Certificate } from "node:crypto";
import { QuorateError } from "../../base/errors/errors.js";
import type { Fault } from "./judge.js";
import { readTlsFile } from "./key-file.js";
import { describeKey, isWeak } from "./keys.js";
import { certificatesIn, commonNameOf } from "./pem.js";
import { collect } from "./problems.js";
import { certificatesOnly } from "./supplied-pem.js";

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

/** Weak keys and signatures. The signature of a root certificate is not checked, since nothing relies on it. */
function weaknesses(certificate: X509Certificate): Fault[] {
  const key = certificate.publicKey;
  const isRoot = certificate.subject === certificate.issuer;
  const signatures = Object.entries(weakSignatures).filter(([id]) => certificate.raw.includes(Buffer.from(id, "hex")));
  return [
    ...(isWeak(key) ? [`its key is ${describeKey(key)}, less than 2048 bits`] : []),
    ...(isRoot ? [] : signatures.map(([, name]) => `it is signed with ${name}`)),
  ].map((reason) => ({ code: "E_CERT_WEAK", reason: `is too weak: ${reason}` }));
}

export const mismatch = (keyFile: string, file: string): QuorateError =>
  new QuorateError("E_KEY_MISMATCH", `${keyFile}: is not the key of ${file}`, { where: keyFile });
