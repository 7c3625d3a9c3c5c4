/** A member's certificates, and what another version of etcd makes of them. Types only. */
import type { Password } from "../../cluster-file/login.ts";

export interface MemberTls {
  readonly name: string;
  /** Its first URL in the member list. */
  readonly peerUrl: string | undefined;
  /** The flags of its next start, without dashes. */
  readonly settings: Readonly<Record<string, string>>;
  /** The texts of its certificates, CAs and CRLs, by the flag that names each. */
  readonly files: Readonly<Record<string, string>>;
  /** The private keys of its peer certificates, by their flags. Those that were not read are missing. */
  readonly keys: Readonly<Record<string, Password>>;
  /** The paths of the other files that could not be read. */
  readonly unread: readonly string[];
}

export interface CertificateFault {
  readonly member: string;
  /** The flag that names the file, and its value. */
  readonly flag: string;
  readonly path: string;
  /** It follows the file's name in a sentence, such as "has a negative serial number". */
  readonly reason: string;
  /**
   * renew: a new signature is enough. replace: it needs other content. convert: the CRL must be in DER. trust: a CA is
   * missing from the file.
   */
  readonly mend: "renew" | "replace" | "convert" | "trust";
}

export type PeerTrial =
  /** `versions` are those that have connected to each other. */
  | { readonly kind: "connected"; readonly versions: readonly string[] }
  | { readonly kind: "rejected"; readonly members: readonly string[]; readonly reason: string }
  /** undecided: the peers were started, and gave no result. */
  | { readonly kind: "undecided"; readonly reason: string }
  | { readonly kind: "left-out"; readonly reason: string };

export interface SeenCertificates {
  readonly faults: readonly CertificateFault[];
  readonly unread: readonly { readonly member: string; readonly paths: readonly string[] }[];
  /** Absent where no peers use certificate files, and where their keys are to stay on their hosts. */
  readonly peerTrial?: PeerTrial | undefined;
}
