/** Parses certificates. A run reads the same few many times, and parsing takes longer than all checks. */
import { X509Certificate } from "node:crypto";
import { LRUCache } from "lru-cache";

const parsed = new LRUCache<string, X509Certificate>({ max: 256, memoMethod: (pem) => new X509Certificate(pem) });

/**
 * The same text gives the same object. That has no verdict in it, so nothing goes out of date.
 * @param pem its first certificate is read
 * @throws Error when there is none
 */
export const parseCertificate = (pem: string): X509Certificate => parsed.memo(pem);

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
