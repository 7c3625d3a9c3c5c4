/** What is reported of the certificates of a cluster that others built. Plain data without secrets. */
import type { CertificateFacts } from "../../../adapters/pki/authority.ts";

/** The client certificate for etcd of kube-apiserver, or of flanneld. */
export type ClientUse = "api-server" | "flannel";

/** client: what a member presents to its own client port. healthcheck: kubeadm's client certificate for etcdctl. */
export type LeafUse = "server" | "peer" | "client" | "peer-client" | "healthcheck" | ClientUse;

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
  /** For one without uses: the file in use that has or had the same certificate, as HOST:PATH. */
  readonly copyOf?: string | undefined;
}

export interface HostCertificates {
  readonly certificates: readonly HostCertificate[];
  /** Other certificates in the same directories that end soon, or have ended. */
  readonly others: readonly HostCertificate[];
  /** All leaves of the members' CAs in these directories that are not in use. Those that end soon are in `others` too. */
  readonly otherLeaves: readonly HostCertificate[];
  /** What could not be read, in sentences. */
  readonly unknown: readonly string[];
  /** What else was not found, in sentences. Unlike `unknown`, it does not change the exit code. */
  readonly remarks: readonly string[];
  /** Where something else renews them, such as kubeadm: what that is, and what to do. */
  readonly keeper?: string | undefined;
}

export interface FileRenewal extends Pick<HostCertificate, "host" | "path" | "uses" | "copyOf"> {
  /** Where the old file is kept. */
  readonly kept: string;
  /** ISO 8601. */
  readonly oldNotAfter: string;
  readonly notAfter: string;
  /** copy: another file has the renewed certificate already. */
  readonly lifetime: "as-before" | "one-year" | "until-ca" | "copy";
}

/** A client that reads its certificate only at its start. quorate does not restart it. */
export interface ClientRestart {
  readonly host: string;
  readonly program: string;
  /** For a shell on that host. It leaves the units alone that depend on the client. Absent where it has no unit. */
  readonly command?: string | undefined;
  /** An earlier run has renewed the file, so the restart may have been done. */
  readonly mayBeDone: boolean;
}

export interface RenewalPlan extends Pick<HostCertificates, "remarks"> {
  readonly renewals: readonly FileRenewal[];
  /** The members that are started afterwards. */
  readonly starts: readonly string[];
  /** The members in static pods that are down, and that kubelet starts again by itself. */
  readonly awaited: readonly string[];
  /** What the operator has to restart afterwards. */
  readonly restarts: readonly ClientRestart[];
  /** Where the CAs' keys were found: PATH or HOST:PATH. */
  readonly caKeys: readonly string[];
  /** What stays undone or unknown, in sentences. */
  readonly left: readonly string[];
  /** As in the list, without those that are renewed. */
  readonly others: readonly HostCertificate[];
  /** The same, and only those that would be renewed if they were named. */
  readonly otherLeaves: readonly HostCertificate[];
}

export interface ConnectionCheck {
  /** A member's name, or a client with its host. */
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
