import { X509Certificate } from "node:crypto";
import type { CertificateFacts } from "../../src/adapters/pki/authority.ts";
import { factsOf } from "../../src/adapters/pki/inspect.ts";
import { certificatesIn } from "../../src/adapters/pki/pem.ts";

/** The facts of every certificate in a PEM text, in order. */
export const inspectPem = (pem: string, where = "the certificate", now = Date.now()): CertificateFacts[] =>
  certificatesIn(pem, where).map((certificate) => factsOf(certificate, now));

/** The serial of a PEM certificate, as a revocation list has it. */
export const serialOf = (pem: string): string => new X509Certificate(pem).serialNumber;
