/** The certificates of a cluster as plain values. */
import type { CertificateFacts } from "../../adapters/pki/authority.ts";

export interface CertificateRow extends CertificateFacts {
  /** What the certificate is for: "ca", "etcd1 server", "client root". */
  readonly use: string;
  /** Common names from the certificate to the cluster's CA; undefined when the chain does not end there. */
  readonly chain: readonly string[] | undefined;
  /** When it was revoked (ISO 8601) and why; absent when it was not. pending: not every member is known to refuse it. */
  readonly revoked?: { readonly at: string; readonly reason: string; readonly pending?: true };
  /** Where it was found: "this machine", "on etcd1", "https://10.64.3.7:2379". */
  readonly places: readonly string[];
}

export interface Certificates {
  readonly rows: readonly CertificateRow[];
  readonly remarks: readonly string[];
}

/** The place of the operator's records. */
export const here = "this machine";

/** The use of quorate's own certificate on another machine, or of an earlier one of this machine. */
export const otherRoot = "client root (other)";

/** It has expired, or is of no trusted CA. One that is revoked, and was seen only in the records, is done with. */
export function needsAttention({ daysLeft, chain, revoked, places }: CertificateRow): boolean {
  if (revoked !== undefined && places.every((place) => place === here)) return false;
  return daysLeft < 0 || chain === undefined;
}
