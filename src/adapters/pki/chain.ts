import type { X509Certificate } from "node:crypto";
import { isIssuedBy } from "../../base/tls/issuer.ts";

/** Maximum number of certificates below the trusted one; no cluster has more. */
const longest = 8;

/**
 * The chain from a leaf to one of the trusted certificates, leaf first; undefined when there is none. Signatures are
 * verified, dates are not: expiry is reported separately.
 * @param before the chain so far, when `leaf` is an intermediate certificate
 */
export function chainTo(
  trusted: readonly X509Certificate[],
  leaf: X509Certificate,
  between: readonly X509Certificate[],
  before: readonly X509Certificate[] = [],
): X509Certificate[] | undefined {
  const chain = [...before, leaf];
  if (chain.length > longest) return undefined;
  const anchor = trusted.find((candidate) => signs(candidate, leaf));
  if (anchor !== undefined) return [...chain, anchor];
  for (const candidate of between) {
    if (chain.some((used) => used.fingerprint256 === candidate.fingerprint256) || !signs(candidate, leaf)) continue;
    const whole = chainTo(trusted, candidate, between, chain);
    if (whole !== undefined) return whole;
  }
  return undefined;
}

/** Whether the issuer signed the certificate and was allowed to. */
export function signs(issuer: X509Certificate, certificate: X509Certificate): boolean {
  return issuer.ca && isIssuedBy(certificate, issuer);
}
