/** What is reported of the certificates of a cluster that others built. Plain data without secrets. */
import type { CertificateFacts } from "../../adapters/pki/authority.js";

/** client: what a member presents to its own client port. api-server: kube-apiserver's client certificate for etcd. */
export type LeafUse = "server" | "peer" | "client" | "peer-client" | "api-server";

/** other-ca: no CA of the members has signed it. is-ca: a CA serves as a leaf. */
export type CertificateState =
  | "valid"
  | "due"
  | "expired"
  | "not-yet-valid"
  | "revoked"
  | "other-ca"
  | "is-ca"
  | "ca-expired";

export interface HostCertificate extends CertificateFacts {
  readonly host: string;
  /** With all links resolved. */
  readonly path: string;
  /** Empty for one that only lies in the same directory. */
  readonly uses: readonly (LeafUse | "ca")[];
  readonly state: CertificateState;
}

export interface HostCertificates {
  readonly certificates: readonly HostCertificate[];
  /** Other certificates in the same directories that end soon, or have ended. */
  readonly others: readonly HostCertificate[];
  /** What could not be read, in sentences. */
  readonly unknown: readonly string[];
  /** Where something else renews them, such as kubeadm: what that is, and what to do. */
  readonly keeper?: string | undefined;
}

export interface FileRenewal extends Pick<HostCertificate, "host" | "path" | "uses"> {
  /** Where the old file is kept. */
  readonly kept: string;
  /** ISO 8601. */
  readonly oldNotAfter: string;
  readonly notAfter: string;
  /** copy: another file has the renewed certificate already. */
  readonly lifetime: "as-before" | "one-year" | "until-ca" | "copy";
}

export interface RenewalPlan {
  readonly renewals: readonly FileRenewal[];
  /** The members that are started afterwards. */
  readonly starts: readonly string[];
  /** Where the CAs' keys were found: PATH or HOST:PATH. */
  readonly caKeys: readonly string[];
  /** What stays undone or unknown, in sentences. */
  readonly left: readonly string[];
  readonly others: readonly HostCertificate[];
}

export interface ConnectionCheck {
  /** A member's name, or an API server with its host. */
  readonly of: string;
  readonly passed: boolean;
  /** What was seen, as a clause. */
  readonly text: string;
}

export type RenewalEvent =
  | { readonly type: "renewal-planned"; readonly plan: RenewalPlan }
  | ({ readonly type: "certificate-renewed" } & FileRenewal)
  | { readonly type: "members-started"; readonly members: readonly string[] }
  | ({ readonly type: "connection-checked" } & ConnectionCheck);

export interface RenewalResult {
  /** "done" also when there was nothing to do. "degraded": see the plan's `left`. "planned": a dry run found work. */
  readonly outcome: "done" | "degraded" | "planned";
  readonly plan: RenewalPlan;
  readonly checks: readonly ConnectionCheck[];
}
