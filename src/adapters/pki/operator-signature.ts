/** Signs the shared records as an operator, and checks that an operator has signed them. */
import { sign, verify, type KeyObject, type X509Certificate } from "node:crypto";
import { join } from "node:path";
import { textNow } from "../../base/files/if-there.ts";
import type { Spec } from "../../cluster-file/spec.ts";
import type { ClientIdentity } from "./authority.ts";
import { chainTo } from "./chain.ts";
import { isEncrypted } from "./encrypted-key.ts";
import { pkiFolder } from "./files.ts";
import { dateFaults } from "./judge.ts";
import { plainKey, withStandardLabel } from "./key-file.ts";
import { readableCertificates } from "./leaf-certificate.ts";
import { isOperatorCertificate } from "./operator-certificate.ts";
import { caFiles, ownCaCount } from "./own-ca.ts";

export interface Signature {
  /** The certificate, and those between it and the CA, in PEM. */
  readonly signer: string;
  /** Base64. */
  readonly signature: string;
}

/** Whose signature counts. */
export interface Signers {
  readonly cas: readonly X509Certificate[];
  /** SHA-256 fingerprints of operators' certificates that lack the usage, since 0.4.0 or an earlier release issued them. */
  readonly listed: ReadonlySet<string>;
  readonly revoked: ReadonlySet<string>;
  /** Milliseconds since the epoch. */
  readonly now: number;
}

export interface OperatorKey {
  readonly certificate: string;
  readonly key: KeyObject;
}

/** The prefix keeps such a signature from counting for anything else, such as a handshake. */
const signedBytes = (text: string): Buffer => Buffer.from(`quorate: shared records\n${text}`);

const digestFor = ({ asymmetricKeyType }: KeyObject): string | null =>
  asymmetricKeyType === "ed25519" ? null : "sha256";

export const signAs = ({ certificate, key }: OperatorKey, text: string): Signature => ({
  signer: certificate,
  signature: sign(digestFor(key), signedBytes(text), key).toString("base64"),
});

export interface SignatureFault {
  /** Why the signature does not count, as a clause. */
  readonly reason: string;
  /** Nothing is wrong but the dates of the signer's certificate. */
  readonly isLapse?: true;
}

/** @returns undefined when the signature counts */
export function signatureFault(
  text: string,
  { signer, signature }: Signature,
  signers: Signers,
): SignatureFault | undefined {
  const [leaf] = readableCertificates(signer);
  const fault = signerFault(signer, signers);
  if (leaf === undefined || (fault !== undefined && fault.isLapse !== true)) return fault;
  const isSound = verify(
    digestFor(leaf.publicKey),
    signedBytes(text),
    leaf.publicKey,
    Buffer.from(signature, "base64"),
  );
  return isSound ? fault : { reason: "they were changed after they were signed" };
}

function signerFault(signer: string, { cas, listed, revoked, now }: Signers): SignatureFault | undefined {
  const [leaf, ...between] = readableCertificates(signer);
  if (leaf === undefined) return { reason: "their signer's certificate cannot be read" };
  const isCa = cas.some(({ fingerprint256 }) => fingerprint256 === leaf.fingerprint256);
  if (!isCa && chainTo(cas, leaf, between) === undefined)
    return { reason: "their signer is of no CA that this machine trusts" };
  if (!isCa && !isOperatorCertificate(leaf) && !listed.has(leaf.fingerprint256))
    return { reason: "their signer is no operator" };
  if (revoked.has(leaf.serialNumber)) return { reason: "their signer's certificate is revoked" };
  const [lapse] = dateFaults(leaf, now);
  return lapse && { reason: `their signer's certificate ${lapse.reason}`, isLapse: true };
}

/**
 * The key with which this machine signs: that of its own certificate, or else a CA's that needs no passphrase.
 * Every other operator can check a CA's signature, so that comes before a certificate without the usage.
 * @returns undefined when no key of this machine counts
 */
export function operatorKey(spec: Spec, own: ClientIdentity | undefined, signers: Signers): OperatorKey | undefined {
  const [leaf] = readableCertificates(own?.cert);
  const counts = own !== undefined && leaf !== undefined && signerFault(own.cert, signers) === undefined;
  const ownKey = counts ? { certificate: own.cert, key: plainKey(own.key, own.files.key) } : undefined;
  return counts && isOperatorCertificate(leaf) ? ownKey : (keyOfCa(spec, signers) ?? ownKey);
}

/** The newest first. */
function keyOfCa(spec: Spec, signers: Signers): OperatorKey | undefined {
  const folder = pkiFolder(spec);
  const ca = spec.tls?.ca;
  const own = Array.from({ length: ownCaCount(folder) }, (_, index) => join(folder, caFiles(index + 1).key));
  for (const path of ca?.kind === "given" ? [ca.key] : own.toReversed()) {
    const pem = path && textNow(path);
    if (path === undefined || pem === undefined || isEncrypted(pem)) continue;
    const key = plainKey(withStandardLabel(pem), path);
    const certificate = signers.cas.find((one) => one.checkPrivateKey(key))?.toString();
    if (certificate !== undefined && signerFault(certificate, signers) === undefined) return { certificate, key };
  }
  return undefined;
}
