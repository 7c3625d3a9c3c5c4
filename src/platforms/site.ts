/** What a platform knows of a cluster when it advises: the real names, IDs and paths. */
import type { Sudo } from "../base/errors/remedy.ts";
import type { ComposeProject } from "../cluster-file/compose-project.ts";
import type { SwarmTask } from "../cluster-file/swarm-task.ts";
import type { UnsafeData } from "../cluster-file/unsafe-data.ts";

export interface Site {
  /** The ID of the platform where it is known beforehand, as from a cluster file. */
  readonly platform?: string | undefined;
  /** cluster-file: every verb works. connection: those that need no hosts. files: only verbs on files. */
  readonly access: "cluster-file" | "connection" | "files";
  /** `rebuild`, `recover` and `restore` work although there is no cluster file. */
  readonly canRepair?: boolean | undefined;
  /** The operator or controller that owns the pods: KIND/NAME. */
  readonly owner?: string | undefined;
  /** What a command must repeat to reach the cluster, and the vaults. etcdctl's are absent without an endpoint. */
  readonly quorateWords: readonly string[];
  readonly vaultWords?: readonly string[] | undefined;
  /** Set where quorate's do not have them, as when a file names the context. */
  readonly kubectlWords?: readonly string[] | undefined;
  readonly etcdctlWords?: readonly string[] | undefined;
  readonly sudo?: Sudo | undefined;
  /** Milliseconds since the epoch. Data that is set aside gets this time in its name. */
  readonly at?: number | undefined;
  readonly members: readonly SiteMember[];
  readonly issuer?: Issuer | undefined;
  /** A restore is unfinished. */
  readonly isRestoring?: boolean | undefined;
}

/** What a cluster file says of who issues the certificates. */
export interface Issuer {
  /** quorate has created the CA, and so can replace it. */
  readonly hasOwnCa: boolean;
  /** It has the CA's key, and the certificates are not supplied. */
  readonly canIssue: boolean;
}

/** A missing part is unknown. */
export interface SiteMember {
  /** As in findings and remedies. */
  readonly name: string;
  /** Its --name. */
  readonly etcdName?: string | undefined;
  readonly id?: string | undefined;
  readonly version?: string | undefined;
  /** The member list has it. */
  readonly isListed?: boolean | undefined;
  readonly isLearner?: boolean | undefined;
  readonly peerUrls?: readonly string[] | undefined;
  /** The endpoint at which it was asked. */
  readonly clientUrl?: string | undefined;
  /** It was asked, and gave no answer. */
  readonly isSilent?: boolean | undefined;
  /** Its log or its host shows that its process has ended. */
  readonly hasEnded?: boolean | undefined;
  /** Set while it answers there, and has a leader. */
  readonly servingUrl?: string | undefined;
  readonly dataDir?: string | undefined;
  readonly unsafeData?: UnsafeData | undefined;
  /** Its flags, without dashes. */
  readonly settings?: Readonly<Record<string, string>> | undefined;
  readonly configFile?: ConfigFile | undefined;
  readonly origin?: Origin | undefined;
}

/** The file of --config-file, from which a member takes all its settings. */
export interface ConfigFile {
  /** As etcd sees it. */
  readonly path?: string | undefined;
}

/** What a member's log or host tells of where it runs. All of it is outside text. */
export interface Origin {
  /** The programs whose lines surround etcd's, such as "systemd", "cri", "docker", "compose", "k3s" or "bitnami". */
  readonly wrappers?: readonly string[] | undefined;
  readonly unit?: string | undefined;
  readonly container?: string | undefined;
  readonly pod?: string | undefined;
  readonly namespace?: string | undefined;
  readonly controlGroup?: string | undefined;
  /** As its unit or container names it: USER or USER:GROUP. */
  readonly user?: string | undefined;
  /** The pod or container is named by its runtime. A log may have a prefix or a service instead. */
  readonly isFromRuntime?: true | undefined;
  readonly engine?: "docker" | "podman" | undefined;
  readonly service?: string | undefined;
  readonly project?: ComposeProject | undefined;
  readonly task?: SwarmTask | undefined;
  /** The command that prints how it is started. */
  readonly showCommand?: string | undefined;
}

export const memberAt = ({ members }: Pick<Site, "members">, name: string): SiteMember =>
  members.find((member) => member.name === name) ?? { name };

/** @param names none means all */
export const membersAt = (site: Pick<Site, "members">, names: readonly string[]): readonly SiteMember[] =>
  names.length === 0 ? site.members : names.map((name) => memberAt(site, name));

/** `recover-space` pauses a single member without asking, and one of two only with --accept-downtime. */
export const hasTwoVoters = ({ members }: Site): boolean =>
  members.filter(({ isListed, isLearner }) => isListed === true && isLearner !== true).length === 2;
