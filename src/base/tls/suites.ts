/** The cipher suites of Go's crypto/tls, by the names that etcd's flag `cipher-suites` takes. */
import type { KeyType } from "./certificate.ts";

const withEcdhe = (...ciphers: readonly string[]): string[] =>
  ciphers.flatMap((cipher) => [`TLS_ECDHE_ECDSA_WITH_${cipher}`, `TLS_ECDHE_RSA_WITH_${cipher}`]);

/** Go's HTTP/2 server does not start with a list that has neither of these. */
export const requiredSuites: readonly string[] = withEcdhe("AES_128_GCM_SHA256");

/** The suites that HTTP/2 allows under TLS 1.2, and so those that a gRPC client can use. */
export const http2Suites: readonly string[] = withEcdhe(
  "AES_128_GCM_SHA256",
  "AES_256_GCM_SHA384",
  "CHACHA20_POLY1305_SHA256",
);

/** The suites of TLS 1.2 that every version of Go offers when it is given no list. */
export const defaultSuites: readonly string[] = [...http2Suites, ...withEcdhe("AES_128_CBC_SHA", "AES_256_CBC_SHA")];

export const knownSuites: readonly string[] = [
  ...defaultSuites,
  ...withEcdhe("AES_128_CBC_SHA256", "RC4_128_SHA"),
  "TLS_ECDHE_RSA_WITH_3DES_EDE_CBC_SHA",
  "TLS_RSA_WITH_3DES_EDE_CBC_SHA",
  "TLS_RSA_WITH_AES_128_CBC_SHA",
  "TLS_RSA_WITH_AES_128_CBC_SHA256",
  "TLS_RSA_WITH_AES_128_GCM_SHA256",
  "TLS_RSA_WITH_AES_256_CBC_SHA",
  "TLS_RSA_WITH_AES_256_GCM_SHA384",
  "TLS_RSA_WITH_RC4_128_SHA",
  // The suites of TLS 1.3 may be listed, without effect.
  "TLS_AES_128_GCM_SHA256",
  "TLS_AES_256_GCM_SHA384",
  "TLS_CHACHA20_POLY1305_SHA256",
];

/** etcd also takes the older names of the two ChaCha20 suites. */
export const canonicalSuite = (name: string): string => (name.endsWith("_POLY1305") ? `${name}_SHA256` : name);

/** Whether a listener with such a key can use a suite of TLS 1.2. Ed25519 keys use those of ECDSA. */
export const fitsKey = (suite: string, keyType: KeyType): boolean =>
  suite.includes(keyType === "RSA" ? "_RSA_WITH_" : "_ECDSA_WITH_");
