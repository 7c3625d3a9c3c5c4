/** Data about an etcd member that was found on a host and that quorate did not create. */
import type { Alarm, ListedMember, MemberListing, MemberStatus } from "../../../adapters/etcd/cluster.ts";
import type { ContainerFact, ProcessFact, PublishedPorts, Reachable, UnitFact } from "../../../adapters/host/host.ts";
import { tidy } from "../../../cluster-file/spec.ts";
import type { OwnersStart } from "../../../cluster-file/start-script.ts";
import type { UnsafeData } from "../../../cluster-file/unsafe-data.ts";
import type { DataPlace } from "../../../data/salvage/folders.ts";
import type { ConfigurationFault } from "../../../engine/observe/configuration-file.ts";
import type { Flags } from "../../../engine/observe/flags.ts";
import type { Target } from "./target.ts";

/** What starts etcd on the host. */
export type Supervisor =
  | { readonly kind: "unit"; readonly name: string; readonly fact: UnitFact }
  /** kubelet starts etcd from the manifest at `path`. */
  | { readonly kind: "static-pod"; readonly path: string }
  /** A container, recognized by its control group or by a root directory of its own. */
  | { readonly kind: "container"; readonly fact?: ContainerFact | undefined }
  /** No supervisor: a shell or a script started etcd. */
  | { readonly kind: "none" };

export interface Chosen {
  readonly supervisor: Supervisor;
  /** undefined: etcd does not run. */
  readonly process: ProcessFact | undefined;
}

/** The container in which a unit runs etcd. */
export interface UnitContainer {
  readonly program: "docker" | "podman";
  /** undefined: the engine chooses one at each start, and none runs. */
  readonly name: string | undefined;
  readonly image: string;
  readonly isRemovedAtStop: boolean;
  /** By the port inside; empty with the host's network. */
  readonly published: PublishedPorts;
  /** Left out with the host's network. The address is known only while it runs. */
  readonly ownNetwork?: { readonly address: string | undefined };
  /** The container's ID, where the engine has etcd's log and the unit has not. */
  readonly logId?: string;
}

/** Settings from the member's process and files. */
export interface Reading {
  /**
   * Flags in use, or those of the next start when no process runs. The directories are those of the last start. Paths
   * are those on the host.
   */
  readonly flags: Flags;
  /** Flags that the files on disk would set at the next start; undefined when the files could not be read. */
  readonly written: Flags | undefined;
  /** Where relative paths in the flags begin; absent in a container. */
  readonly workingDirectory?: string | undefined;
  /** Why the configuration or environment file, from which `flags` should come, does not give them. */
  readonly configurationFault?: ConfigurationFault | undefined;
  /** Variables that the unit's command line refers to and that are not set anywhere. */
  readonly unset: readonly string[];
  /** Variables that the unit's files set and its command line does not refer to. Values may be secrets. */
  readonly variables: Readonly<Record<string, string>>;
  /** Files that the settings come from: unit, drop-ins, environment files, configuration file, manifest. */
  readonly sources: readonly string[];
  /** Path of the etcd that runs, or else that the unit starts; undefined when the unit's command does not show it. */
  readonly binary: string | undefined;
  /** The program or the image of its next start, where its definition shows one. */
  readonly nextBinary?: string;
  readonly nextImage?: string;
  /** `flags` may lack some: a script in its container sets them, or they name what the host does not have. */
  readonly lacksFlags?: boolean;
  /** Set where its next start would not find its data: a clause that names both directories. */
  readonly moved?: string;
  /** Of its next start, where an image's tag or its log names one. */
  readonly nextVersion?: string;
  /** Only for a container. The manifest of a static pod has its own check. */
  readonly unsafeData?: UnsafeData;
  readonly scripts?: UnitScripts | undefined;
  /** Its unit does not show how etcd is started, so only a running process has the flags. */
  readonly needsProcess?: boolean;
  /** Only for a unit that runs one. `binary` is then undefined. */
  readonly container?: UnitContainer;
}

type HostPart = Pick<Reachable, "node" | "stats" | "data" | "dataOwners" | "arch" | "machineId" | "clockSkew">;

export interface DiscoveredMember extends Chosen, Reading, HostPart {
  readonly target: Target;
  /** The tool or guide that builds clusters like this one, for display, such as "kubespray". */
  readonly layout: string;
  /** PEM text by path, certificates only. */
  readonly certificates: Readonly<Record<string, string>>;
  /** Real path of each folder, with all links resolved, by the path in the flag. */
  readonly folders: Readonly<Record<string, string>>;
  /** Only with `node`, which only a pod of kubeadm has: its image's version, and files that describe a pod again. */
  readonly imageVersion?: string | undefined;
  readonly manifestCopies?: readonly string[];
}

/** A discovered member with the answers of its etcd API. */
export interface AskedMember extends DiscoveredMember {
  /** undefined: it did not answer, or could not be asked. */
  readonly status: MemberStatus | undefined;
  /** Why there is no status. */
  readonly silence: string | undefined;
  /** As it runs or, without a status, as its binary reports it; undefined when neither is known. */
  readonly version: string | undefined;
  /** For one that has answered: that of the program or image of its next start. */
  readonly versionOnDisk?: string | undefined;
  /** Its own view: from its API or, when no member answers, from its disk. */
  readonly ownList: MemberListing | undefined;
  /** How far its Raft log reaches; 0n when that is unknown. */
  readonly reached: bigint;
  /** undefined: it did not list them, which needs a quorum. */
  readonly alarms: readonly Alarm[] | undefined;
  /** kubelet has started it without its data, so its IDs are not those of the cluster. */
  readonly isFounder?: true;
}

/** The best member list that could be had. */
export interface MemberList {
  /** "flags": no member answers or has data, so the list is the one in --initial-cluster. */
  readonly source: "api" | "disk" | "flags";
  /** The member that it comes from. */
  readonly of: string;
  /** undefined: no member answers or has data. */
  readonly clusterId: string | undefined;
  readonly members: readonly ListedMember[];
}

/** A member with what is known of the whole cluster. */
export interface InspectedMember extends AskedMember {
  /** That of the others, if its own is unknown or it has no data. */
  readonly version: string;
  readonly isOwnVersion: boolean;
  readonly listing: MemberList;
}

export const valueOf = (flags: Flags, name: string): string | undefined => flags[name]?.value;

/** Name for messages: --name, or the host as the operator wrote it. */
export const nameOf = ({ flags, target }: Pick<DiscoveredMember, "flags" | "target">): string =>
  valueOf(flags, "name") ?? target.host;

/** The real folder behind a flag's path. The cluster file names this one, since quorate refuses links there. */
export const realFolder = ({ folders }: DiscoveredMember, path: string | undefined): string | undefined =>
  path === undefined ? undefined : (folders[path] ?? path);

/** --data-dir without a trailing slash; undefined when it is relative or not set. */
export const dataFolderOf = (flags: Flags): string | undefined => folderIn(flags, "data-dir");

export const walFolderOf = (flags: Flags): string | undefined => folderIn(flags, "wal-dir");

function folderIn(flags: Flags, name: string): string | undefined {
  const path = valueOf(flags, name);
  return path?.startsWith("/") === true ? tidy(path) : undefined;
}

export interface UnitScripts {
  readonly start: OwnersStart;
  /** These files are to be read, or were read. */
  readonly paths: readonly string[];
}

/** @returns undefined when the data is unknown, or only inside of a container */
export function dataPlaceOf(member: DiscoveredMember): DataPlace | undefined {
  const { flags, supervisor, process, folders } = member;
  const data = dataFolderOf(flags);
  if (data === undefined || folders[data] === undefined) return undefined;
  if (supervisor.kind === "container" && supervisor.fact === undefined && process?.contained === true) return undefined;
  if (supervisor.kind === "static-pod" && member.written === undefined) return undefined;
  return { name: nameOf(member), host: { kind: "ssh" }, paths: { data, walDir: walFolderOf(flags) } };
}
