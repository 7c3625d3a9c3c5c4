/** Reads certificates into the values of the rule of new connections. */
import type { X509Certificate } from "node:crypto";
import { QuorateError } from "../../base/errors/errors.ts";
import { commonNameIn, keyTypeOf, usagesOf, type LeafCertificate } from "../../base/tls/certificate.ts";
import { isIssuedBy } from "../../base/tls/issuer.ts";
import { namesToMatch } from "../../base/tls/names.ts";
import { chainTo } from "./chain.ts";
import { dateFaults } from "./judge.ts";
import { certificatesIn, fingerprintsOf } from "./pem.ts";

/** The certificates of a PEM text; none when it cannot be read. */
export function readableCertificates(pem: string | undefined): X509Certificate[] {
  if (pem === undefined) return [];
  try {
    return certificatesIn(pem, "");
  } catch (error) {
    if (error instanceof QuorateError) return [];
    throw error;
  }
}

/**
 * @param pem a leaf, and then its intermediates
 * @param cas every CA that some side may trust
 * @returns undefined when the text has no certificate
 */
export function leafIn(
  pem: string | undefined,
  cas: readonly X509Certificate[],
  now: number,
): LeafCertificate | undefined {
  const [leaf, ...between] = readableCertificates(pem);
  if (leaf === undefined) return undefined;
  const isCurrent = (one: X509Certificate): boolean => dateFaults(one, now).length === 0;
  const distinct = [...new Map(cas.map((ca) => [ca.fingerprint256, ca])).values()];
  const valid = distinct.filter((ca) => isCurrent(ca) && leadsTo(ca, leaf, between.filter(isCurrent)));
  return {
    commonName: commonNameIn(leaf),
    names: namesToMatch(leaf),
    usages: usagesOf(leaf),
    keyType: keyTypeOf(leaf),
    issuers: fingerprintsOf(valid),
    lapsedIssuers: fingerprintsOf(distinct.filter((ca) => !valid.includes(ca) && leadsTo(ca, leaf, between))),
    serial: leaf.serialNumber,
    notBefore: Date.parse(leaf.validFrom),
    notAfter: Date.parse(leaf.validTo),
  };
}

/** Go also takes a certificate that is itself trusted, and a root of X.509 version 1, which cannot say it is a CA. */
const leadsTo = (ca: X509Certificate, leaf: X509Certificate, between: readonly X509Certificate[]): boolean =>
  ca.raw.equals(leaf.raw) || isIssuedBy(leaf, ca) || chainTo([ca], leaf, between) !== undefined;
