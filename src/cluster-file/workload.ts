/** Members that run in containers or pods. They are found there, and no file describes them. Types only. */
import type { ComposeProject, ProjectPlace } from "./compose-project.ts";
import type { Password } from "./login.ts";
import type { HostSpec } from "./spec.ts";
import type { OwnersStart } from "./start-script.ts";
import type { SwarmTask } from "./swarm-task.ts";
import type { UnsafeData } from "./unsafe-data.ts";

export interface Workload {
  /** In a sentence, such as "StatefulSet shop/etcd". */
  readonly title: string;
  /** Names its records and backups. It stays the same when a restore changes the cluster's ID. */
  readonly key: string;
  /** For a project of Compose. A backup records it, so that `key` stays its own. */
  readonly project?: ProjectPlace | undefined;
  readonly members: readonly WorkloadMember[];
  /** An operator or another controller that repairs the members itself, as kubectl names it: KIND/NAME. */
  readonly owner?: string | undefined;
  /** The variable with which a start script replaces the data by a snapshot of its own when it sees no quorum. */
  readonly restoresAtStart?: string | undefined;
  /** The image with `sh` through which the members' volumes are reached. */
  readonly helperImage: string;
  /** What the members have for clients, and for each other. A `Login` with files wins over the former. */
  readonly clientTrust?: FoundTrust | undefined;
  readonly peerTrust?: FoundTrust | undefined;
  /** The variables for kubectl, docker and ssh. Behind a function, so that printing this value shows none. */
  readonly env: () => Readonly<Record<string, string | undefined>>;
}

/** PEM texts, which stay in memory. */
export interface FoundTrust {
  readonly ca?: string | undefined;
  readonly cert?: string | undefined;
  readonly key?: Password | undefined;
  /** With `--auto-tls`, no CA has signed the members' certificates. */
  readonly insecureSkipTlsVerify?: boolean | undefined;
  /** By the host of a client URL that its member's certificate lacks: the names under which it is verified. */
  readonly otherNames?: ReadonlyMap<string, readonly string[]> | undefined;
}

/** The PEM texts of a member's `cert-file` and `trusted-ca-file`, as far as they could be read. */
export interface ListenerFiles {
  readonly certificate?: string | undefined;
  readonly ca?: string | undefined;
}

export interface WorkloadMember {
  /** Its --name. */
  readonly name: string;
  readonly place: ContainerPlace;
  readonly image: string;
  /** That of its next start, by its image or its log. */
  readonly version?: string | undefined;
  /** The version of etcd in its log, where the image's tag names none. */
  readonly loggedVersion?: string | undefined;
  /** Its flags, without dashes. */
  readonly settings: Readonly<Record<string, string>>;
  readonly hasAllSettings: boolean;
  /** Those of `settings` that a variable or a configuration file gives. */
  readonly settingSources?: Readonly<Record<string, SettingSource>> | undefined;
  /** Flags on its command line whose variables are set too, to the same values. */
  readonly repeatedFlags?: readonly string[] | undefined;
  /** Reads a file by its path in the container. In a pod, only those of Secrets and ConfigMaps can be read. */
  readonly readFile?: ((path: string) => Promise<string | undefined>) | undefined;
  /** Absent where etcd is started directly. It is a function, so that no variable is ever printed with the member. */
  readonly ownersStart?: (() => OwnersStart) | undefined;
  readonly clientFiles?: ListenerFiles | undefined;
  readonly client: ContainerListener;
  readonly peer: ContainerListener;
  /** undefined unless all its data is on volumes that a helper can share. */
  readonly storage: ContainerStorage | undefined;
  /** Why no repair may move its data. */
  readonly obstacle?: DataObstacle | undefined;
}

export type DataObstacle =
  /** Neither its settings nor its log show the directory. */
  | { readonly kind: "unknown" }
  | { readonly kind: "no-volume"; readonly unsafeData: UnsafeData }
  /** It is on a volume that no helper can share. */
  | { readonly kind: "unshared" }
  /** It is one of several tasks of a service, which Swarm stops only together. */
  | { readonly kind: "shared-service"; readonly service: string }
  /** Its next start would use another directory. `what` is a clause that names both. */
  | { readonly kind: "moved"; readonly what: string };

export interface SettingSource {
  readonly source: "environment" | "configuration file";
  /** etcd cannot read the value as it is written there. */
  readonly isMistyped?: true;
  /** The configuration file has an empty text, which only etcd before 3.6 accepts. */
  readonly isBlank?: true;
}

export interface ContainerListener {
  /** Those that lead to this member alone. The first is the one to dial. */
  readonly urls: readonly [string, ...string[]];
  /** Inside the container. A URL may have a published one. */
  readonly port: number;
  /** The address at which etcd listens on that port; absent for every address, and where it is not known. */
  readonly host?: string;
}

/** Paths inside the container. */
export interface ContainerStorage {
  readonly data: string;
  readonly walDir: string | undefined;
  /** The mount points that have them, that of `data` first. */
  readonly volumes: readonly [string, ...string[]];
}

export type ContainerPlace = PodPlace | EnginePlace;

export interface PodPlace {
  readonly kind: "pod";
  readonly kubectl: KubectlAccess;
  readonly namespace: string;
  readonly pod: string;
  readonly container: string;
}

export interface KubectlAccess {
  readonly context?: string | undefined;
  readonly kubeconfig?: string | undefined;
}

export interface EnginePlace {
  readonly kind: "engine";
  readonly engine: EngineAccess;
  /** For a task of Swarm, the lasting name of its containers. */
  readonly container: string;
  readonly task?: SwarmTask | undefined;
  /** Its service in a project of Compose. */
  readonly service?: string | undefined;
  /** Absent unless its labels name the files. */
  readonly project?: ComposeProject | undefined;
  /** As its settings or its image name it: USER or USER:GROUP. */
  readonly user?: string | undefined;
}

export interface EngineAccess {
  readonly program: "docker" | "podman";
  /** Absent: this machine. */
  readonly ssh?: Extract<HostSpec, { kind: "ssh" }> | undefined;
}

/** What names a workload: `kube`, or `container`. */
export interface WorkloadRequest extends KubectlAccess {
  /** NAMESPACE or NAMESPACE/NAME. With "", the context's namespace is searched, and then all others. */
  readonly kube?: string | undefined;
  /** Each is a container, a project of Compose, or a stack or service of Swarm: NAME, or HOST/NAME for one that is reached with ssh. */
  readonly container?: readonly string[] | undefined;
  /** Default: busybox:1.37. */
  readonly helperImage?: string | undefined;
}
