/** Names in certificates match as in Go's crypto/x509, which etcd and etcdctl use. */
import type { X509Certificate } from "node:crypto";
import { isIP } from "node:net";
import { matchesName } from "../base/tls/names.ts";

/** The CN is ignored. Unlike Node and OpenSSL, Go accepts a wildcard before a single label, such as `*.kv`. */
export function isValidFor(certificate: X509Certificate, host: string): boolean {
  if (isIP(host) !== 0) return certificate.checkIP(host) !== undefined;
  // Node puts a name with a comma in quotes, and escapes the comma.
  return (certificate.subjectAltName ?? "")
    .split(", ")
    .some((entry) => entry.startsWith("DNS:") && matchesName(entry.slice("DNS:".length), host));
}
