/** Who has issued a certificate, as Go's crypto/x509 decides it, which etcd and etcdctl use. */
import type { X509Certificate } from "node:crypto";
import { signedFieldsOf, tags } from "./der.js";
import { RecentValues } from "../memory/recent-values.js";

/**
 * Go compares the names byte by byte, and verifies the signature. Unlike OpenSSL, and so Node's `checkIssued`, it
 * ignores which key identifier and serial the certificate names for its issuer. These change when a CA is made again
 * with the same key. A root of X.509 version 1 cannot say that it is a CA, and is taken for one.
 */
export function isIssuedBy(certificate: X509Certificate, issuer: X509Certificate): boolean {
  const own = namesOf(certificate);
  const other = namesOf(issuer);
  if (!issuer.ca && !other.isVersion1) return false;
  return own.issuer !== undefined && other.subject?.equals(own.issuer) === true && isSignedBy(certificate, issuer);
}

const signatures = new RecentValues<boolean>(1_024);

/** Only the signature is verified, which depends on nothing but the two certificates. Dates are the caller's to check. */
export const isSignedBy = (certificate: X509Certificate, issuer: X509Certificate): boolean =>
  signatures.of(`${certificate.fingerprint256} ${issuer.fingerprint256}`, () => certificate.verify(issuer.publicKey));

interface Names {
  readonly issuer: Buffer | undefined;
  readonly subject: Buffer | undefined;
  readonly isVersion1: boolean;
}

function namesOf({ raw }: X509Certificate): Names {
  const fields = signedFieldsOf(raw);
  const isVersion1 = fields[0]?.tag !== tags.version;
  const [_serial, _algorithm, issuer, _validity, subject] = isVersion1 ? fields : fields.slice(1);
  return { issuer: issuer?.whole, subject: subject?.whole, isVersion1 };
}
