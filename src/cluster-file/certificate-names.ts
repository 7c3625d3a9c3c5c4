/** Names in certificates match as in Go's crypto/x509, which etcd and etcdctl use. */
import type { X509Certificate } from "node:crypto";
import { isIP } from "node:net";

/** The CN is ignored. Unlike Node and OpenSSL, Go accepts a wildcard before a single label, such as `*.kv`. */
export function isValidFor(certificate: X509Certificate, host: string): boolean {
  if (isIP(host) !== 0) return certificate.checkIP(host) !== undefined;
  // Node puts a name with a comma in quotes, and escapes the comma.
  return (certificate.subjectAltName ?? "")
    .split(", ")
    .some((entry) => entry.startsWith("DNS:") && matchesName(entry.slice("DNS:".length), host));
}

/** A wildcard stands for exactly one label, the first. */
export function matchesName(pattern: string, host: string): boolean {
  const listed = pattern.toLowerCase();
  if (listed === host.toLowerCase()) return true;
  const labels = host.toLowerCase().replace(/\.$/, "").split(".");
  if (!labels.every((label) => /^\w[\w-]*$/.test(label))) return false;
  return listed === labels.join(".") || (labels.length > 1 && listed === labels.with(0, "*").join("."));
}
