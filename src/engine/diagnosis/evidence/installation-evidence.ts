/** What only a cluster file, and quorate's own login, let it see. Types only. */
import type { OwnCertificate } from "../../../base/tls/own-certificate.ts";
import type { CertificateEvidence } from "./api-evidence.ts";

/** How quorate logs in. */
export interface LoginEvidence {
  readonly certificate?: CertificateEvidence | undefined;
  /** What the records say about it, where quorate has issued it. */
  readonly own?: OwnCertificate | undefined;
  /** The user that logs in with a password or a token. */
  readonly user?: string | undefined;
  readonly isToken?: boolean | undefined;
  /** A file names the cluster, so etcdctl's variables do not apply. */
  readonly isOfFile?: boolean | undefined;
  /** The value of `--here` that names the cluster, also where a search has found it. */
  readonly here?: string | undefined;
  /** The CAs of the cluster file, where they also issue the peer certificates. */
  readonly peerAuthorities?: readonly CertificateEvidence[] | undefined;
}

/** How the cluster file installs a member. */
export interface ServiceEvidence {
  /** The cluster file has `hosts: local`, so there is no other host for it. */
  readonly isLocal?: boolean | undefined;
  readonly user: string;
  readonly group: string;
  /** The data directory, then that of the log where it has its own. */
  readonly folders: readonly string[];
  /** The command that prints its unit on its host. */
  readonly showCommand: string;
  /** The path of its unit or its manifest. */
  readonly unit?: string | undefined;
  readonly peerUrl?: string | undefined;
}

/** What the host has of that. */
export type InstallationEvidence =
  | Installed
  | { readonly state: "unseen"; readonly why: string; readonly next: string };

export interface Installed {
  readonly state: "stopped" | "starting" | "running" | "failed";
  /** No process of it runs, under any supervisor. */
  readonly isStopped: boolean;
  readonly listensForPeers: boolean;
  /** The member marker shows that it has had data. */
  readonly isMarked: boolean;
  /** A move of its files is unfinished, so its unit starts nothing. */
  readonly isHeld?: boolean | undefined;
  /** Its data directory has `member`, without a write-ahead log that can be read. */
  readonly lacksLog: boolean;
  readonly addresses: readonly string[];
  /** The variables of its process that set a proxy. */
  readonly proxies: readonly string[];
  /** Its server and peer certificates, and those of the clients on a node. */
  readonly certificates: readonly CertificateEvidence[];
  /** Absent when the files for TLS that its unit names show no fault. */
  readonly tlsFaults?: readonly TlsFileFault[] | undefined;
  readonly node?: NodeEvidence | undefined;
}

export interface TlsFileFault {
  readonly path: string;
  readonly fault: "missing" | "empty" | "damaged";
}

/** The node of a member that is a static pod. */
export interface NodeEvidence {
  /** placed: in kubelet's directory. stopped: in the directory beside it, where quorate has put it. */
  readonly manifest: "placed" | "stopped" | "absent";
  /** Why the manifest is not YAML. */
  readonly syntaxError?: { readonly line: number; readonly message: string } | undefined;
  readonly hasKubelet: boolean;
  /** Empty on a node that has only etcd. */
  readonly controlPlane: readonly { readonly program: string; readonly manifest: NodeEvidence["manifest"] }[];
  /** Other files in kubelet's directory that describe one of these pods. */
  readonly copies: readonly string[];
  /** The data directory, if it is on no volume of the node. */
  readonly dataInContainer?: string | undefined;
  /** Why the API server is not ready; absent when it is, or when that is unknown. */
  readonly apiServerFault?: string | undefined;
}

/** What shows only when a member is compared with the others, with its records, or with itself a moment later. */
export interface ComparedEvidence {
  /** The URL of another process that has its member ID. */
  readonly twinOf?: string | undefined;
  /** It counts a proposal as applied, and never answers it. */
  readonly skipsEntries?: boolean | undefined;
  /** Set only where members that have applied the same entries have different revisions. */
  readonly differingRevision?: string | undefined;
  /** A recovery has removed the member whose data it has. */
  readonly isFromBeforeRecovery?: boolean | undefined;
  /** Why the data that it serves is not that of its marker. */
  readonly replacedData?: string | undefined;
  /** The other member whose ID its data has. */
  readonly dataOwner?: string | undefined;
  /** It has lost its data, and serves a new cluster of its own. */
  readonly hasOwnCluster?: boolean | undefined;
  /** The member list is known, and does not have it. */
  readonly isUnlisted?: boolean | undefined;
}
