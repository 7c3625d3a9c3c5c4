/** Who has issued a certificate, as Go's crypto/x509 decides it, which etcd and etcdctl use. */
import type { X509Certificate } from "node:crypto";
import { Constructed, fromBER, Integer, type AsnType } from "asn1js";
import { LRUCache } from "lru-cache";

/**
 * Go compares the names byte by byte, and verifies the signature. Unlike OpenSSL, and so Node's `checkIssued`, it
 * ignores which key identifier and serial the certificate names for its issuer. These change when a CA is made again
 * with the same key. A root of X.509 version 1 cannot say that it is a CA, and is taken for one.
 */
export function isIssuedBy(certificate: X509Certificate, issuer: X509Certificate): boolean {
  const own = namesOf(certificate);
  const other = namesOf(issuer);
  if (!issuer.ca && !other.isVersion1) return false;
  return own.issuer !== undefined && other.subject === own.issuer && isSignedBy(certificate, issuer);
}

const signatures = new LRUCache<string, boolean, { certificate: X509Certificate; issuer: X509Certificate }>({
  max: 1_024,
  memoMethod: (_pair, _stale, { context }) => context.certificate.verify(context.issuer.publicKey),
});

/** Only the signature is verified, which depends on nothing but the two certificates. Dates are the caller's to check. */
export const isSignedBy = (certificate: X509Certificate, issuer: X509Certificate): boolean =>
  signatures.memo(`${certificate.fingerprint256} ${issuer.fingerprint256}`, { context: { certificate, issuer } });

/** The names are their encoded bytes, in hex. */
interface Names {
  readonly issuer: string | undefined;
  readonly subject: string | undefined;
  readonly isVersion1: boolean;
}

/** A run asks for the names of the same few certificates hundreds of times, and reading them takes milliseconds. */
const names = new LRUCache<string, Names, X509Certificate>({
  max: 1_024,
  memoMethod: (_fingerprint, _stale, { context }) => readNames(context),
});

const namesOf = (certificate: X509Certificate): Names =>
  names.memo(certificate.fingerprint256, { context: certificate });

function readNames({ raw }: X509Certificate): Names {
  // The fields that the issuer has signed (RFC 5280, 4.1). The first is the version, unless that is 1.
  const fields = childrenOf(childrenOf(fromBER(raw, { parseEmbedded: false }).result)[0]);
  const isVersion1 = fields[0] instanceof Integer;
  const [_serial, _algorithm, issuer, _validity, subject] = fields
    .slice(isVersion1 ? 0 : 1)
    .map((field) => Buffer.from(field.valueBeforeDecodeView).toString("hex"));
  return { issuer, subject, isVersion1 };
}

export const childrenOf = (element: AsnType | undefined): AsnType[] =>
  element instanceof Constructed ? element.valueBlock.value : [];
