import type { LeafCertificate } from "../../base/tls/certificate.ts";
import type { OwnCertificate } from "../../base/tls/own-certificate.ts";

/** Issues and checks the certificates of one cluster. The CA key is never copied to a host. */
export interface Authority {
  /**
   * The CA certificates that quorate trusts, in PEM: the desired CA's and, during a CA rotation, the former CA's.
   * undefined before there is a CA. Never creates a CA.
   */
  trusted(): Promise<string | undefined>;
  /** The certificates of `tls.peer-ca`, in PEM; absent when peers have no CA of their own. */
  trustedByPeers?(): string | undefined;
  /** The CAs, and the clients that still need a new certificate. Never creates anything. */
  trustAnchors(): Promise<TrustAnchors>;
  /** The certificates of the CAs with these fingerprints, in PEM. @throws QuorateError E_CA_UNKNOWN */
  bundle(trustedCas: readonly string[]): Promise<string>;
  /**
   * Issue new certificates for the keys that a member already has. Certificates that an interrupted run signed but did
   * not send are reused.
   * @param shown the member's present certificates, in PEM; they contain the public keys
   * @throws QuorateError E_CERT_CHAIN for a key that this cluster has not certified before
   */
  renew(
    member: string,
    shown: { server: string; peer: string },
    issuer?: MemberIssuer,
  ): Promise<{ server: string; peer: string }>;
  /** Sign with the desired CA from now on, starting with quorate's own client certificate. Idempotent. */
  adoptCa(): Promise<void>;
  /** Trust only the desired CA from now on. Idempotent. */
  forgetCas(): Promise<void>;
  /**
   * Check listeners by TLS handshakes, as a client or as a peer, with a certificate of the desired CA.
   * @param shown whether the listener must also present a certificate of the desired CA
   * @returns one line for each failure
   */
  prove(listeners: readonly Listener[], shown: boolean): Promise<string[]>;
  /** The stored certificates and keys of a member; undefined when there are none. Never issues any. */
  stored(member: string): Promise<MemberTrust | undefined>;
  /**
   * The certificates and keys of a member: the stored ones if they are fit, otherwise new ones. Creates the CA if there
   * is none. Idempotent.
   * @param trustedCas fingerprints of the CAs that the member is to trust; by default, all that quorate trusts
   */
  issue(member: string, trustedCas?: readonly string[], issuer?: MemberIssuer): Promise<MemberTrust>;
  /** Sign the certificate requests of a member whose keys stay on its host. Requests and certificates are PEM. */
  sign(
    member: string,
    requests: { server: string; peer: string },
    trustedCas?: readonly string[],
    issuer?: MemberIssuer,
  ): Promise<{ generation: string; ca: string; server: string; peer: string; peerCa?: string }>;
  /** quorate's own client certificate, issued at first use; undefined for a plaintext cluster. */
  client(): Promise<ClientIdentity | undefined>;
  /** Like client(), but undefined when there is no certificate yet. Never issues one. */
  storedClient(): Promise<ClientIdentity | undefined>;
  /** Absent, or undefined, unless quorate has issued the stored certificate for itself. Never issues one. */
  ownCertificate?(): OwnCertificate | undefined;
  /** Whether members use a CRL. */
  revokes(): boolean;
  /** The CRL in DER: the stored one while it is fit, otherwise a new one. Idempotent. */
  revocations(): Promise<{ readonly sha256: string; readonly bytes: Uint8Array }>;
  /** Check the CRL of a host, identified by its SHA-256 digest. `now` is in milliseconds since the epoch. */
  judgeList(sha256: string, now: number): CrlCheck;
  /** Check the certificates on a member's host against this authority and the cluster file. */
  judge(member: string, pair: InstalledSet, now: number): CertificateCheck;
  /** The certificates of a PEM text, as in TrustAnchors; empty when it is unreadable. Absent when quorate has no CA. */
  fingerprints?(pem: string): readonly string[];
  /** The names that the member's next peer certificate will have, if quorate issues it. */
  peerNames?(member: string): readonly string[];
  /** The certificates on the hosts, for the rule of new connections. Absent where quorate installs none. */
  describe?(sets: Readonly<Record<string, InstalledSet>>, now: number): InstalledCertificates;
  /** The same for those that a plan would install. Never issues any. */
  upcoming?(sets: Readonly<Record<string, InstalledSet>>, now: number): Promise<UpcomingCertificates>;
  /** Absent when this authority must not write to the records. */
  readonly memory?: TrustMemory;
}

/**
 * The CA that signs a member's certificates during a rotation; by default, the one that signs those of clients. Only a
 * plan knows whether every client trusts the desired one.
 */
export type MemberIssuer = "desired" | "former";

/** Keeps what the members' present certificates show, for the time after the operator has replaced them. */
export interface TrustMemory {
  /** The members use the CA that is trusted now. Idempotent. */
  recordCa(): Promise<void>;
  knowsPeerOf(member: string): boolean;
  /** Keep the names of a peer certificate that quorate did not install; ignored unless a trusted CA has issued it. */
  recordPeer(member: string, pem: string): Promise<void>;
}

/** The certificate files on a member's host, in PEM. */
export interface InstalledSet {
  readonly ca: string;
  readonly server: string;
  readonly peer: string;
  /** Only where peers have a CA of their own. */
  readonly peerCa?: string | undefined;
  /** Only on a node of kubeadm: the certificates of etcd's clients there, by name. */
  readonly clients?: Readonly<Record<string, string>> | undefined;
  /** SHA-256 of the key files, as far as they are known. */
  readonly keyDigests?: readonly string[];
}

/** A member's certificates. What is absent is unknown. */
export interface InstalledLeaves {
  readonly server?: LeafCertificate | undefined;
  readonly peer?: LeafCertificate | undefined;
  /** The CAs in `peer-ca.pem`, by fingerprint. */
  readonly peerCas?: readonly string[] | undefined;
}

export type Reason = "unspecified" | "key-compromise" | "superseded" | "cessation" | "withdrawn";

export interface RevokedCertificate {
  /** Hex, as Node writes it: upper case. */
  readonly serial: string;
  /** Name of the client or member; "unknown" when only the serial is known. */
  readonly name: string;
  readonly reason: Reason;
  /** ISO 8601. */
  readonly at: string;
  /** When it expires (ISO 8601), after which the CRL can omit it; absent when unknown. */
  readonly ends?: string;
}

export interface InstalledCertificates {
  readonly members: Readonly<Record<string, InstalledLeaves>>;
  /** The serials that the records have as revoked. */
  readonly revoked: readonly string[];
  /** The same certificates, with their names and dates; absent when there are none. */
  readonly revocations?: readonly RevokedCertificate[];
}

/** A certificate that is yet to be signed has no issuers here, since they depend on the stage of the plan. */
export interface UpcomingLeaves {
  /** The certificates of a whole new set. */
  readonly installed: InstalledLeaves;
  /** That set is supplied or stored. */
  readonly isSigned: boolean;
  /** The path of its supplied key, if that does not exist. */
  readonly missingKey?: string | undefined;
  /** The certificates for the member's present keys. */
  readonly renewed: Readonly<Record<"server" | "peer", LeafCertificate>>;
}

export interface UpcomingCertificates {
  readonly members: Readonly<Record<string, UpcomingLeaves>>;
  /** quorate's own certificate. */
  readonly client: LeafCertificate | undefined;
  /** quorate's own certificate follows the CA that signs. */
  readonly isClientIssued: boolean;
  /** The CAs of `tls.peer-ca`, by fingerprint. */
  readonly peerCas: readonly string[] | undefined;
  /** Whether the key of the desired CA is here, and that of the CA which a rotation leaves. */
  readonly canSign: Readonly<Record<"desired" | "former", boolean>>;
  /** The records have a CRL that is fit to be installed. */
  readonly hasCrl: boolean;
}

/** CAs by fingerprint: the first 12 hex digits of the SHA-256 of the certificate. Each list is sorted. */
export interface TrustAnchors {
  /** The CAs that the cluster was created with. */
  readonly first: readonly string[];
  /** The CAs that the cluster is to have; empty before there is one. */
  readonly desired: readonly string[];
  /** All CAs that quorate trusts now. */
  readonly trusted: readonly string[];
  /** The CA that signs now is one of these. */
  readonly signing: readonly string[];
  /** Names, as in `certs issue NAME`, of clients that still need a certificate of the desired CA. */
  readonly waiting: readonly string[];
  /** Those of them that are people, as in `state export --for NAME`; absent when there are none. */
  readonly waitingPeople?: readonly string[];
  /** The desired CA signs already, and the key of the one that is left is not on this machine. */
  readonly lacksFormerKey?: true;
  /** When each trusted CA that has expired ended, ISO 8601; absent when none has. */
  readonly expired?: Readonly<Record<string, string>>;
}

export interface Listener {
  readonly url: string;
  readonly kind: "client" | "peer";
}

export interface MemberTrust {
  /**
   * Identifies the keys of this set: the first 16 hex digits of a SHA-256 over the public keys, so renewed certificates
   * do not change it. It is also the name of the set's folder on the host.
   */
  readonly generation: string;
  /** The content of each file is behind a function, so that printing this value shows no key. */
  readonly files: readonly TrustFile[];
}

export interface TrustFile {
  readonly name: "ca.pem" | "server.pem" | "server-key.pem" | "peer.pem" | "peer-key.pem" | "peer-ca.pem";
  /** "0600" for keys, "0644" for the rest. */
  readonly mode: string;
  readonly sha256: string;
  readonly bytes: () => Promise<Uint8Array>;
}

/** The holder of a certificate from `state export --for`. */
export interface Person {
  readonly name: string;
  /** The CA's key was handed over with it, or has renewed it on that person's machine. */
  readonly hasCaKey: boolean;
}

export interface ClientIdentity {
  readonly ca: string;
  readonly cert: string;
  readonly key: string;
  /**
   * A certificate with the peers' CN and without names, to check whether a peer listener responds. It has its own
   * `ca` where peers do.
   */
  readonly probe: { readonly cert: string; readonly key: string; readonly ca?: string } | undefined;
  /** It is a member's, from `state rebuild`, and stands in until another CA issues quorate's own. */
  readonly isBorrowed?: true | undefined;
  /** Absent for the certificate that all copies of the records share. */
  readonly person?: Person | undefined;
  /** Absolute paths of `ca`, `cert` and `key`, for `export etcdctl`. */
  readonly files: { readonly ca: string; readonly cert: string; readonly key: string };
}

/**
 * Result of checking a host's CRL. former: fit, but signed by a CA that is being replaced. stale: to be replaced by a
 * newer CRL. foreign: not in the operator's records, so it may revoke certificates that quorate does not know of.
 */
export type CrlCheck = "current" | "former" | "stale" | "foreign";

export interface CertificateCheck {
  /** outdated: the set belongs to this cluster and its keys can stay, but its names, usages or dates are wrong. */
  readonly state: "ok" | "renewal-due" | "outdated" | "wrong";
  /** Set when renewal is due only because the operator requested it. */
  readonly forced?: true;
  /** Set when the cluster file supplies another certificate than the installed one: who issued the new one. */
  readonly superseded?: "same-ca" | "other-ca";
  /** Set when the cluster file supplies another certificate for the key which the member has. */
  readonly hasSuppliedKey?: true;
  /** The kind of the keys, such as "ECDSA P-256", when the cluster file names another algorithm. */
  readonly otherKeys?: string;
  /** One line for each reason; empty when ok. */
  readonly reasons: readonly string[];
  /** Whether the set belongs to another CA. Replacing the set would change what a running member trusts. */
  readonly foreignCa: boolean;
  /** Set when one of the reasons is about the set's `peer-ca.pem`. */
  readonly hasWrongPeerCa?: true;
  /** Set when every CA in the set's `ca.pem` has expired. */
  readonly caExpired?: true;
  /** CAs in the set's `ca.pem`, by fingerprint as in TrustAnchors; sorted. */
  readonly trustedCas?: readonly string[];
  /** Trusted CAs that the set's certificates chain up to, by fingerprint; sorted. */
  readonly issuers?: readonly string[];
  /** When the first certificate of the set expires, ISO 8601. */
  readonly notAfter: string | undefined;
  /** False when quorate cannot issue a new set: the certificates are supplied, or the CA's key is not here. */
  readonly renewable?: boolean;
}

/** The fields of a certificate in readable form, for tables and JSON. */
export interface CertificateFacts {
  /** "C=JP, O=k8s, CN=etcd". */
  readonly subject: string;
  readonly issuer: string;
  /** Hex, upper case. */
  readonly serial: string;
  /** For example "10.64.3.7" and "localhost", without the prefixes "IP Address:" and "DNS:". */
  readonly sans: readonly string[];
  /** Extended key usages: "serverAuth", "clientAuth", or an object identifier. Empty: any usage is allowed. */
  readonly usages: readonly string[];
  /** ISO 8601. */
  readonly notBefore: string;
  readonly notAfter: string;
  /** Whole days; negative when it has expired. */
  readonly daysLeft: number;
  /** "ECDSA P-256", "RSA 2048", "Ed25519". */
  readonly key: string;
  /** SHA-256, colon-separated hex. */
  readonly fingerprint: string;
  readonly isCA: boolean;
}
