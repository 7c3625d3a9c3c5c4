/** Converts certificates to readable facts, for tables and JSON. */
import type { X509Certificate } from "node:crypto";
import type { CertificateFacts } from "./authority.js";
import { describeKey } from "./keys.js";
import { documentSigning } from "./operator-certificate.js";
import { alternativeNames, subjectLine, validityOf } from "./pem.js";
import { usageIds } from "../../base/tls/certificate.js";
import { daysLeft } from "./validity.js";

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
