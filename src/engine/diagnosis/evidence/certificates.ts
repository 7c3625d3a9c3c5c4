/** Certificates as evidence. Pure. */
import type { X509Certificate } from "node:crypto";
import type { CertificateEvidence } from "./api-evidence.ts";
import { commonNameIn, keyTypeOf, usagesOf } from "../../../base/tls/certificate.ts";
import { namesToMatch } from "../../../base/tls/names.ts";

export function described(certificate: X509Certificate): CertificateEvidence {
  const { subject, issuer, validFrom, validTo } = certificate;
  return {
    // Node has no subject for a certificate that names only its addresses.
    subject: oneLine(subject),
    issuer: oneLine(issuer),
    notBefore: Date.parse(validFrom),
    notAfter: Date.parse(validTo),
    names: namesToMatch(certificate),
    commonName: commonNameIn(certificate),
    usages: usagesOf(certificate),
    keyType: keyTypeOf(certificate),
  };
}

const oneLine = (name = ""): string => name.replaceAll("\n", ", ");
