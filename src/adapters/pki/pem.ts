/** Reads PEM with Node's built-in functions, which are fast enough for every run. */
import type { X509Certificate } from "node:crypto";
import { isIPv6 } from "node:net";
import { QuorateError } from "../../base/errors/errors.ts";
import { parseCertificate } from "../../base/tls/parse.ts";

const block = /-----BEGIN (?:X509 |TRUSTED )?CERTIFICATE-----[^-]*-----END (?:X509 |TRUSTED )?CERTIFICATE-----/g;

/**
 * All certificates in a PEM text, in order. Other text between them is allowed, since openssl writes some.
 * @throws QuorateError E_PEM when there is none or one cannot be read
 */
export function certificatesIn(pem: string, where: string): X509Certificate[] {
  const blocks = pem.match(block) ?? [];
  if (blocks.length === 0) {
    throw new QuorateError("E_PEM", `${where}: holds no certificate`, {
      where,
      expected: "PEM with -----BEGIN CERTIFICATE-----",
      found: firstLabel(pem),
    });
  }
  return blocks.map((text, index) => parse(text, where, index + 1));
}

function parse(text: string, where: string, position: number): X509Certificate {
  try {
    return parseCertificate(text);
  } catch (cause) {
    throw new QuorateError("E_PEM", `${where}: certificate number ${String(position)} in it cannot be read`, {
      where,
      expected: "PEM with -----BEGIN CERTIFICATE-----",
      cause,
    });
  }
}

/** What a file seems to contain. The content is not quoted, because it may be secret. */
export function firstLabel(text: string): string {
  if (text.trim() === "") return "an empty file";
  const label = /-----BEGIN ([A-Za-z0-9 ]+)-----/.exec(text)?.[1];
  return label === undefined ? "no PEM at all" : `a PEM block of kind ${label}`;
}

export const validityOf = (certificate: X509Certificate): { notBefore: Date; notAfter: Date } => ({
  notBefore: new Date(certificate.validFrom),
  notAfter: new Date(certificate.validTo),
});

/**
 * Host names and IP addresses in a certificate, without their kinds. Node returns text such as
 * `DNS:a, IP Address:0:0:0:0:0:0:0:1`, with JSON text for a name that has special characters.
 */
export function alternativeNames(certificate: X509Certificate): string[] {
  const entries = (certificate.subjectAltName ?? "").matchAll(/(?:^|, )([A-Za-z ]+):("(?:[^"\\]|\\.)*"|[^,]*)/g);
  return [...entries].map(([, kind, value]) => {
    const text = value!.startsWith('"') ? String(JSON.parse(value!)) : value!;
    return kind === "IP Address" && isIPv6(text) ? new URL(`http://[${text}]`).hostname.slice(1, -1) : text;
  });
}

/** The CN of the subject, or the whole subject on one line when there is none. */
export const commonNameOf = (certificate: X509Certificate): string =>
  /^CN=(.*)$/m.exec(certificate.subject)?.[1] ?? subjectLine(certificate.subject);

/** Join Node's lines, which have one field each: "C=JP, O=k8s, CN=etcd". */
export const subjectLine = (subject: string | undefined): string => (subject ?? "").trim().split("\n").join(", ");

/** The first 12 hex digits of the SHA-256 fingerprint, enough to distinguish the CAs of one cluster. */
export const fingerprintOf = ({ fingerprint256 }: X509Certificate): string =>
  fingerprint256.replaceAll(":", "").slice(0, 12).toLowerCase();

/** Fingerprints, sorted and without duplicates. */
export const fingerprintsOf = (certificates: readonly X509Certificate[]): string[] =>
  [...new Set(certificates.map(fingerprintOf))].sort();

/** Fingerprints of the certificates in a PEM text; empty when there is no text. @throws QuorateError E_PEM */
export const rootsIn = (pem: string | undefined, where: string): string[] =>
  pem === undefined ? [] : fingerprintsOf(certificatesIn(pem, where));

/** Join PEM texts in order, without duplicate certificates. @throws QuorateError E_PEM */
export function joinPem(texts: readonly string[], where: string): string {
  const seen = new Set<string>();
  const kept = texts
    .flatMap((text) => certificatesIn(text, where))
    .filter((certificate) => !seen.has(certificate.fingerprint256) && seen.add(certificate.fingerprint256));
  return kept.map((certificate) => certificate.toString()).join("");
}
