/** Parses certificates. A run reads the same few many times, and parsing takes longer than all checks. */
import { X509Certificate } from "node:crypto";
import { RecentValues } from "../memory/recent-values.js";

const parsed = new RecentValues<X509Certificate>(256);

/**
 * The same text gives the same object. That has no verdict in it, so nothing goes out of date.
 * @param pem its first certificate is read
 * @throws Error when there is none
 */
export const parseCertificate = (pem: string): X509Certificate => parsed.of(pem, () => new X509Certificate(pem));

/** Text that is no certificate is left out. Node's TLS does not trust it either. */
export function certificatesInPem(pem = ""): X509Certificate[] {
  return (pem.match(/-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----/g) ?? []).flatMap((block) => {
    try {
      return [parseCertificate(block)];
    } catch {
      return [];
    }
  });
}
