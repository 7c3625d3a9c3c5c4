/** The CAs for HTTPS. Node ignores SSL_CERT_FILE, in which curl, Go and Python find a company's CA. */
import { rootCertificates } from "node:tls";
import { mebibyte, readBounded, whyUnreadable } from "../../base/files/bounded-file.ts";
import type { Environment } from "./proxies.ts";

const mostBytes = 16 * mebibyte;

type CaFile = { readonly pem: string } | { readonly why: string };

function caFile(path: string | undefined): CaFile | undefined {
  if (path === undefined || path === "") return undefined;
  try {
    return { pem: readBounded(path, mostBytes).toString() };
  } catch (error) {
    return { why: whyUnreadable(error) };
  }
}

const pemOf = (file: CaFile | undefined): string[] => (file !== undefined && "pem" in file ? [file.pem] : []);

/** @returns options for TLS. A list replaces Node's own CAs and its extra ones, so it has these too. */
export function trustedCas(environment: Environment): { readonly ca?: string[] } {
  const own = pemOf(caFile(environment["SSL_CERT_FILE"]));
  if (own.length === 0) return {};
  return { ca: [...rootCertificates, ...pemOf(caFile(environment["NODE_EXTRA_CA_CERTS"])), ...own] };
}

const unknownIssuers: readonly string[] = [
  "DEPTH_ZERO_SELF_SIGNED_CERT",
  "SELF_SIGNED_CERT_IN_CHAIN",
  "UNABLE_TO_GET_ISSUER_CERT",
  "UNABLE_TO_GET_ISSUER_CERT_LOCALLY",
  "UNABLE_TO_VERIFY_LEAF_SIGNATURE",
];

/** @returns the words for Node's code, if it says that the issuer of a certificate is unknown */
export function untrustedText(code: string, environment: Environment): string | undefined {
  if (!unknownIssuers.includes(code)) return undefined;
  const file = caFile(environment["SSL_CERT_FILE"]);
  const what = `its certificate is from a CA that is not trusted (${code})`;
  if (file === undefined) return `${what}; name that CA's file in SSL_CERT_FILE`;
  return "why" in file ? `${what}; SSL_CERT_FILE cannot be read: ${file.why}` : `${what}; add that CA to SSL_CERT_FILE`;
}
