/** What a cause is, and what it is found in. Types only. */
import type { Spec } from "../../../cluster-file/spec.js";
import type { ClientIdentity } from "../../../adapters/pki/authority.js";
import type { Observation } from "../observation.js";

/** Why members do not serve, or cannot be asked. Plain JSON; the texts may contain text from hosts. */
export interface Cause {
  /** Such as "ca-expired". Each has a file of this name beside this one. */
  readonly id: string;
  /** The members that it affects. */
  readonly members: readonly string[];
  /** A clause without a full stop, such as "the CA expired on 2026-03-01 12:00 UTC". */
  readonly what: string;
  /** The errors and log lines that show it, each with its origin. */
  readonly evidence: readonly string[];
  /** A step that works in this state. */
  readonly next: string;
  /** It only keeps quorate from asking these members, which may serve all other clients. */
  readonly onlyQuorate?: true;
}

/** Whatever is missing here is unknown, so fewer causes are found, but no wrong ones. */
export interface Evidence {
  readonly spec: Spec;
  /** Causes between members need hosts that were observed with `log`. */
  readonly observation: Pick<Observation, "at" | "hosts" | "etcd">;
  /** quorate's own certificate and the CAs that it trusts, in PEM. */
  readonly client?: Pick<ClientIdentity, "ca" | "cert"> | undefined;
  /** By member: why quorate's last TLS handshake with its peer port failed. */
  readonly peerTlsErrors?: Readonly<Record<string, string | undefined>>;
}

export type CauseFinder = (evidence: Evidence) => Cause[];
