/** The certificates of a cluster as plain values. */
import type { CertificateFacts } from "../../adapters/pki/authority.js";

export interface CertificateRow extends CertificateFacts {
  /** What the certificate is for: "ca", "etcd1 server", "client root". */
  readonly use: string;
  /** Common names from the certificate to the cluster's CA; undefined when the chain does not end there. */
  readonly chain: readonly string[] | undefined;
  /** When it was revoked (ISO 8601) and why; absent when it was not. */
  readonly revoked?: { readonly at: string; readonly reason: string };
  /** Where it was found: "this machine", "on etcd1", "https://10.64.3.7:2379". */
  readonly places: readonly string[];
}

export interface Certificates {
  readonly rows: readonly CertificateRow[];
  readonly remarks: readonly string[];
}
