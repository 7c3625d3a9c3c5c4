/** Converts certificates to readable facts, for tables and JSON. */
import type { X509Certificate } from "node:crypto";
import type { CertificateFacts } from "./authority.ts";
import { describeKey } from "./keys.ts";
import { documentSigning } from "./operator-certificate.ts";
import { alternativeNames, subjectLine, validityOf } from "./pem.ts";
import { usageIds } from "../../base/tls/certificate.ts";
import { daysLeft } from "./validity.ts";

const usageNames = new Map(Object.entries({ ...usageIds, documentSigning }).map(([name, id]) => [id, name]));

export function factsOf(certificate: X509Certificate, now: number): CertificateFacts {
  const { notBefore, notAfter } = validityOf(certificate);
  const usages: readonly string[] = certificate.keyUsage ?? [];
  return {
    subject: subjectLine(certificate.subject),
    issuer: subjectLine(certificate.issuer),
    serial: certificate.serialNumber,
    sans: alternativeNames(certificate),
    usages: usages.map((id) => usageNames.get(id) ?? id),
    notBefore: notBefore.toISOString(),
    notAfter: notAfter.toISOString(),
    daysLeft: daysLeft(notAfter, now),
    key: describeKey(certificate.publicKey),
    fingerprint: certificate.fingerprint256,
    isCA: certificate.ca,
  };
}
