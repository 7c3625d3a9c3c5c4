/**
 * The desired state, fully resolved: defaults filled in, names checked, frozen. All other modules use this instead of
 * cluster.yaml.
 */
import { invariant } from "../base/errors/errors.ts";
import type { Secret } from "../base/errors/secret.ts";
import type { ReleaseSpec } from "./release-spec.ts";
import type { MaintenanceSpec } from "./maintenance.ts";
import type { AuthSpec } from "./auth-spec.ts";
import type { BackupSpec } from "./backup-spec.ts";
import type { Connection, Login } from "./connection.ts";
import type { DrillSpec } from "./drill.ts";
import type { Replacement } from "./replacements.ts";
import type { StartScript } from "./start-script.ts";
import type { ListedClient } from "./clients/listed-client.ts";

export interface Spec extends Connection {
  /** By member. A survey adds them for members that were found. */
  readonly startScripts?: Readonly<Record<string, StartScript>> | undefined;
  /** The ID of the platform that runs the members, unless that is quorate itself. */
  readonly platform?: string | undefined;
  /** Cluster name: letters, digits, dots and dashes. */
  readonly name: string;
  /** --initial-cluster-token; defaults to the cluster name. */
  readonly token: string;
  /** Absolute path of the cluster file. */
  readonly file: string;
  /** Absolute folder for the operator's own records: pki/, runs/, and for local clusters members/. Mode 0700. */
  readonly stateDir: string;
  /** Keys and data may be sent to hosts where sudo records its input. */
  readonly acceptsLoggedInput?: true | undefined;
  readonly etcd: EtcdSpec;
  readonly members: readonly MemberSpec[];
  /**
   * Members in the operator's records that match no member of the cluster file by data directory or unit file. Renamed
   * when a desired member has the same name.
   */
  readonly former: readonly MemberSpec[];
  /**
   * Other machines and paths that quorate has used, such as the hosts of removed members, or folders from before a path
   * was changed. From the operator's records, and only for goals that clear the hosts.
   */
  readonly places?: readonly MemberSpec[] | undefined;
  /**
   * Unexpected members of the last known member list: they may still run when no member returns the list any more. From
   * the operator's records, and only for goals that stop all members.
   */
  readonly unexpected?: readonly ListedMember[] | undefined;
  /** Those that `members` has, and the cluster file has not. From the operator's records. */
  readonly replacements?: readonly Replacement[] | undefined;
  /** The configuration digest that each member has now, by name. From an observation, not from the file. */
  readonly presentConfigs?: Readonly<Record<string, string>> | undefined;
  /** The `peer-cert-allowed-cn` of each member that has one now. From an observation too. */
  readonly presentPeerNames?: Readonly<Record<string, string>> | undefined;
  /** The names of the members whose hosts allow no user namespaces. From an observation too. */
  readonly withoutUserNamespaces?: readonly string[] | undefined;
  /** By member: where the links in the paths of its data and its WAL lead. From an observation too. */
  readonly linkedDirectories?: Readonly<Record<string, readonly string[]>> | undefined;
  /** undefined: plaintext, which requires `tls: off` in the file. */
  readonly tls: TlsSpec | undefined;
  /** Only a user from the command line: the certificates follow from `tls` and the operator's records. */
  readonly login?: Pick<Login, "user"> | undefined;
  readonly service: ServiceSpec;
  /** Users and roles of etcd; absent: quorate does not manage them. */
  readonly auth?: AuthSpec | undefined;
  /** Absent when the file has no `backup`; `backupOf` fills in the defaults. */
  readonly backup?: BackupSpec | undefined;
  readonly maintenance?: MaintenanceSpec | undefined;
  readonly release: ReleaseSpec;
  /** For `export env`: values of the tutorial's environment.sh that etcd itself does not need. */
  readonly consumers: ConsumersSpec;
  /** The clients that `up` delivers to, one for each host; absent when there are none. */
  readonly clients?: readonly ListedClient[] | undefined;
  /** Absent: drills run only on request. */
  readonly drill?: DrillSpec | undefined;
}

/** An entry of etcd's member list. */
export interface ListedMember {
  readonly id: string;
  /** Empty: added but never started. */
  readonly name: string;
  readonly peerUrls: readonly string[];
  readonly clientUrls: readonly string[];
  readonly isLearner: boolean;
}

/** Desired and former members. */
export const everyone = <M>({ members, former = [] }: { members: readonly M[]; former?: readonly M[] }): readonly M[] =>
  former.length === 0 ? members : [...members, ...former];

/** Desired and former members, and all other places that quorate has used. */
export const everyPlace = (spec: Spec): readonly MemberSpec[] => [...everyone(spec), ...(spec.places ?? [])];

/** @throws Error when no member has this name, which is a bug in quorate */
export function memberNamed(spec: Spec, name: string): MemberSpec {
  const member = everyPlace(spec).find((one) => one.name === name);
  invariant(member !== undefined, `no member is called ${name}`);
  return member;
}

export interface EtcdSpec {
  /** Exact version such as "3.5.30"; undefined: the version that the cluster runs, or else the newest available. */
  readonly version: string | undefined;
  /** Further etcd settings, by flag name without leading dashes, for example `quota-backend-bytes: "8589934592"`. */
  readonly settings: Readonly<Record<string, string>>;
  /** IDs of version hazards that the operator accepts. */
  readonly accept: readonly string[];
}

export interface MemberSpec {
  /** --name. */
  readonly name: string;
  /** IP address or host name that stands in the member's URLs and certificates. */
  readonly address: string;
  /** Members of one zone may fail together. */
  readonly zone?: string | undefined;
  readonly client: Endpoint;
  readonly peer: Endpoint;
  /** Only for a member that was found with several peer URLs, as on a dual stack: all of them, sorted as by etcd. */
  readonly peerUrls?: readonly string[] | undefined;
  /** URLs of --listen-metrics-urls; absent: metrics are served on the client port alone. */
  readonly metrics?: readonly string[] | undefined;
  readonly host: HostSpec;
  /** Name of the systemd unit, without .service. */
  readonly unit: string;
  readonly paths: PathsSpec;
  /** Path of the unit file in the operator's records, when it differs from the one in the cluster file. */
  readonly recordedUnit?: string | undefined;
  /** Previous client URLs, back to the last run that ended well. The member may still use one of them. */
  readonly earlierUrls?: readonly string[] | undefined;
  /** The links of earlier cluster files, back to the last run that ended well. They may still be on the host. */
  readonly earlierLinks?: readonly LinkPaths[] | undefined;
}

/** One listener: the URL that others dial, and the URLs that etcd binds. */
export interface Endpoint {
  /** Advertised host: IP address (no brackets) or host name. */
  readonly address: string;
  readonly port: number;
  /** Advertised URL, for example https://10.64.3.7:2379 or https://[fd00::7]:2379. */
  readonly url: string;
  /** URLs that etcd listens on: IP addresses only; client endpoints include loopback. */
  readonly listen: readonly string[];
}

export type HostSpec =
  | { readonly kind: "local" }
  | {
      readonly kind: "ssh";
      /** As typed after `ssh`: a name in ~/.ssh/config or an address. */
      readonly host: string;
      readonly user: string | undefined;
      readonly port: number | undefined;
      readonly identity: string | undefined;
      readonly jump: string | undefined;
      /** How to become root: already root, `sudo -n`, or sudo with a password that quorate asks for. */
      readonly become: "none" | "sudo" | "sudo-password";
      /** How quorate connects to etcd's ports: directly, or through an SSH tunnel. */
      readonly ports: "direct" | "tunnel";
      /** Its host name. A quorate that runs there needs no ssh. */
      readonly machine?: string | undefined;
      /** Anywhere else it counts as unreachable. */
      readonly isOff?: true | undefined;
    };

/** Absolute paths on the member's machine. */
export interface PathsSpec {
  /** --data-dir. */
  readonly data: string;
  /** Where `data` is somebody else's directory: the names in it that a repair moves. All others stay. */
  readonly dataEntries?: readonly string[] | undefined;
  /** Where its owner's start script may keep notes. */
  readonly noteDirectories?: readonly string[] | undefined;
  /** Folder for the write-ahead log, when it is outside `data`. For etcd only; moved and removed like `data`. */
  readonly wal: string | undefined;
  /** --wal-dir: the same folder as `wal`, or the folder `wal` in it. */
  readonly walDir: string | undefined;
  /** Contains NAME/, with one folder per generation of certificates and the link `live` to the one in use. */
  readonly certificates: string;
  /** Contains one folder per release, such as etcd-v3.5.30, and the link `current` to the one in use. */
  readonly binaries: string;
  /** The unit file (ssh hosts), the run script (local) or the manifest of the static pod (kubeadm). */
  readonly unit: string;
  /** quorate's own records on the host: the lock, the journal, the member marker. */
  readonly state: string;
  /** Symbolic links to the member's programs, and to its server certificate and key, for people and their scripts. */
  readonly links?: Readonly<Partial<Record<LinkName, string | undefined>>> | undefined;
  /** A file with the CA's certificate for other programs. It is written where there is none, and then never changed. */
  readonly caCopy?: string | undefined;
}

export type LinkName = "etcd" | "etcdctl" | "cert" | "key";

/** Links, and the directories that they lead into. */
export type LinkPaths = Pick<PathsSpec, "links" | "binaries" | "certificates">;

/** Folders of the operating system and its users. Folders of quorate may be inside them, but not the same. */
export const systemFolders: ReadonlySet<string> = new Set(
  `/ /bin /boot /dev /etc /home /lib /lib32 /lib64 /media /mnt /opt /proc /root /run /sbin /srv /sys /tmp /usr /var
   /usr/bin /usr/lib /usr/local /usr/sbin /usr/share /etc/systemd /etc/systemd/system /etc/ssl /etc/kubernetes
   /var/lib /var/log /var/cache /var/tmp /var/run /var/spool`.split(/\s+/),
);

/** Removes trailing slashes. Paths that are relative or contain dots stay unchanged, so that the rules report them. */
export const tidy = (path: string): string => (path.length > 1 ? path.replace(/\/+$/, "") : path);

export type KeyAlgorithm = "ecdsa-p256" | "ecdsa-p384" | "rsa-2048" | "rsa-3072" | "rsa-4096" | "ed25519";

export interface TlsSpec {
  readonly algorithm: KeyAlgorithm;
  /** Whether the file names the algorithm. Only then does a renewal replace keys of another one. */
  readonly hasExplicitAlgorithm?: boolean | undefined;
  /** Distinguished-name fields besides CN, as in a cfssl request. */
  readonly subject: {
    readonly C?: string;
    readonly ST?: string;
    readonly L?: string;
    readonly O?: string;
    readonly OU?: string;
  };
  /** Additional names and addresses for every server certificate. */
  readonly sans: readonly string[];
  readonly caDays: number;
  readonly leafDays: number;
  /** A leaf is due for renewal when less than this share of its lifetime is left (0–1). */
  readonly renewAt: number;
  /** The CA: created by quorate at first use ("own"), or supplied by the operator ("given"). Absolute paths. */
  readonly ca:
    | { readonly kind: "own" }
    | { readonly kind: "given"; readonly cert: string; readonly key: string | undefined };
  /** A supplied CA that alone signs and verifies the members' peer certificates; absent: `ca` does. Absolute paths. */
  readonly peerCa?: SuppliedPair | undefined;
  /**
   * Certificates and keys that the operator supplies, by member name, instead of issued ones. A pair that all members
   * share is listed for each member. Absolute paths.
   */
  readonly supplied: Readonly<Record<string, SuppliedPair>> | undefined;
  /** Client certificate and key that the operator supplies, for quorate itself and for etcdctl. */
  readonly suppliedClient: SuppliedPair | undefined;
  /** Where the keys of certificates are generated. */
  readonly keysOn: "operator" | "host";
  /**
   * Whether the peer port accepts any certificate of the CA, not only those with the peers' common name. An adopted
   * cluster needs this until all members have new certificates: the first changed member must accept the others.
   */
  readonly anyPeer?: boolean | undefined;
  /** Whether the file says `peers: own`, which also holds for supplied certificates. */
  readonly ownPeers?: boolean | undefined;
  /** Whether clients need no certificate, as in some adopted clusters. */
  readonly anyClient?: boolean | undefined;
  /** Common name of the certificates that members use among themselves. Default: NAME-peer. */
  readonly peerName?: string | undefined;
  /** `tls.revocation` in the file: whether members check a CRL. Absent: only after a certificate has been revoked. */
  readonly revocation?: boolean | undefined;
  /** Whether members check a CRL now, from `revocation` or else from the operator's records. */
  readonly revokes?: boolean | undefined;
  /** The desired CAs at this point of a CA rotation. From the planner, not from the file. */
  readonly phase?: TrustPhase | undefined;
}

/** A certificate file and its key file. */
export interface SuppliedPair {
  readonly cert: string;
  readonly key: string;
}

/** One phase of a CA rotation. */
export interface TrustPhase {
  /** CAs that every member must trust: fingerprints, sorted. */
  readonly cas: readonly string[];
  /** Whether units list the CAs in their configuration digest. They do not while the first CA is the only one. */
  readonly reported: boolean;
  /** Whether certificates of the former CA must be replaced. */
  readonly renew: boolean;
  /** The CA that signs the CRL and the certificates of clients now. */
  readonly issuer: "desired" | "former";
  /** Set while awaited clients may trust only the former CA, which so signs for the members: whether its key is here. */
  readonly formerKey?: "here" | "absent" | undefined;
  /** Whether the CAs are changing: a former one is still trusted, or a member may not have loaded a desired one. */
  readonly changing?: boolean;
}

export interface ServiceSpec {
  /** systemd: a unit of quorate. owners-unit: one that somebody else has written. */
  readonly kind: "systemd" | "process" | "static-pod" | "container" | "owners-unit";
  readonly user: string;
  readonly group: string;
  /** LimitNOFILE. */
  readonly openFiles: number;
  /** MemoryMax in bytes; undefined: no limit. */
  readonly memoryMax: number | undefined;
  /** Additional environment variables for etcd's process. A value with a `${NAME}` is a secret. */
  readonly environment?: Readonly<Record<string, string | Secret>>;
}

export interface ConsumersSpec {
  readonly flannelPrefix: string;
  readonly clusterCidr: string;
  /** The file names these values. Otherwise they are defaults, and a listed flannel keeps its own. */
  readonly isPrefixNamed?: true;
  readonly isClusterCidrNamed?: true;
  readonly serviceCidr: string;
}
