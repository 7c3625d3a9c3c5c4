/** Data about an etcd member that was found on a host and that quorate did not create. */
import type { ProcessFact, Reachable, UnitFact } from "../../adapters/host/host.js";
import { tidy } from "../../cluster-file/spec.js";
import type { Alarm, MemberListing, MemberStatus } from "../../adapters/etcd/cluster.js";
import type { Flags } from "../../engine/observe/flags.js";
import type { Target } from "./target.js";

/** What starts etcd on the host. */
export type Supervisor =
  | { readonly kind: "unit"; readonly name: string; readonly fact: UnitFact }
  /** kubelet starts etcd from the manifest at `path`. */
  | { readonly kind: "static-pod"; readonly path: string }
  /** A container, recognized by its control group or by a root directory of its own. */
  | { readonly kind: "container" }
  /** No supervisor: a shell or a script started etcd. */
  | { readonly kind: "none" };

export interface Chosen {
  readonly supervisor: Supervisor;
  /** undefined: etcd does not run. */
  readonly process: ProcessFact | undefined;
}

/** Settings from the member's process and files. */
export interface Reading {
  /** Flags of the running process, or those in the files when no process runs. Paths are those on the host. */
  readonly flags: Flags;
  /** Flags that the files on disk would set at the next start; undefined when the files could not be read. */
  readonly written: Flags | undefined;
  /** Variables that the unit's command line refers to and that are not set anywhere. */
  readonly unset: readonly string[];
  /** Variables that the unit's files set and its command line does not refer to. Values may be secrets. */
  readonly variables: Readonly<Record<string, string>>;
  /** Files that the settings come from: unit, drop-ins, environment files, configuration file, manifest. */
  readonly sources: readonly string[];
}

type HostPart = Pick<Reachable, "stats" | "data" | "dataOwners" | "arch" | "machineId" | "clockSkew">;

export interface DiscoveredMember extends Chosen, Reading, HostPart {
  readonly target: Target;
  /** The tool or guide that builds clusters like this one, for display, such as "kubespray". */
  readonly layout: string;
  /** PEM text by path, certificates only. */
  readonly certificates: Readonly<Record<string, string>>;
  /** Real path of each folder, with all links resolved, by the path in the flag. */
  readonly folders: Readonly<Record<string, string>>;
}

/** A discovered member with the answers of its etcd API. */
export interface InspectedMember extends DiscoveredMember {
  readonly status: MemberStatus;
  readonly listing: MemberListing;
  readonly alarms: readonly Alarm[];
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
