/** The container of one member, in a pod or of Docker or Podman. Types only. */
import type { ContainerPlace } from "../../../../cluster-file/workload.ts";
import type { UnsafeData } from "../../../../cluster-file/unsafe-data.ts";
import type { HostLine, ServiceFact, StopEffect } from "../../host.ts";
import type { SetEditor } from "./set-editor.ts";

export type * from "./set-editor.ts";

/** A container that runs etcd, or would if it were started. All of it is outside text. */
export interface FoundContainer {
  readonly place: ContainerPlace;
  /** Its StatefulSet, other owner or project of Compose. */
  readonly group: string | undefined;
  /** Tells this group from those with the same name on other machines or clusters. */
  readonly scope: string;
  /** As in `Workload`. */
  readonly owner?: string | undefined;
  /** Nothing shows that it runs etcd, except that the operator has named it. */
  readonly isOnlyNamed?: boolean;
  readonly isRunning: boolean;
  readonly hostname: string;
  readonly image: string;
  /** Empty when only the image knows it. */
  readonly command: readonly string[];
  /** The command leaves the image's entry point in place, which may be a script. */
  readonly hasImageEntry?: boolean;
  /** A ConfigMap or a Secret gives it variables, so they may have changed since its start. */
  readonly hasOutsideVariables?: boolean;
  /** undefined when only the image knows it. */
  readonly workingDirectory: string | undefined;
  /** Mount points whose content outlives it, and that a helper can share. */
  readonly volumes: readonly string[];
  /** Its other mounts, and its own file system at "/". Those without `isLostAt` last, or may. */
  readonly otherMounts?: readonly { readonly inside: string; readonly isLostAt?: UnsafeData["isLostAt"] | undefined }[];
  /** It may have passwords. */
  readEnvironment(): Promise<Readonly<Record<string, string>>>;
  /** @returns undefined when there is no such file, or no way to it */
  readFile(path: string): Promise<string | undefined>;
  /** For an engine: whether its machine has this file; undefined when that cannot be seen. */
  readonly hasFileOnMachine?: (path: string) => Promise<boolean | undefined>;
  /** The part of its log with etcd's last start, as far as that is kept. */
  readLogStart(): Promise<readonly string[]>;
}

/** A workload or container that a search has not taken for etcd. */
export interface PassedOver {
  readonly name: string;
  /** A clause. */
  readonly reason: string;
}

export interface ContainerState extends Pick<ServiceFact, "state" | "invocation"> {
  /** Failures right before this start; 0 once a start has lasted. */
  readonly restarts: number;
  /** How it last ended, and what keeps it from starting. */
  readonly notes: readonly HostLine[];
  readonly memoryLimitBytes: number | undefined;
  /** It has no pod, since its StatefulSet waits for the pods before it. */
  readonly isHeldBack?: true;
  /** The scheduler's reason why no node takes its pod, as when the node with its volume is gone. */
  readonly whyUnscheduled?: string | undefined;
  readonly stopEffects?: readonly StopEffect[];
  /** Of a pod that runs: how long its probes may still take to pass; 0 once it is ready. */
  readonly readyInSeconds?: number | undefined;
  /** A start by quorate has left its pod with the digest of the image that the owner wrote. */
  readonly renamedImage?: { readonly written: string; readonly digest: string };
}

/** The StatefulSet that creates a pod. */
export interface SetState {
  readonly name: string;
  readonly namespace: string;
  readonly replicas: number;
  /** The number in the name of its first pod. */
  readonly firstOrdinal: number;
  /** Its last warning that it could not create a pod. Events outlast their cause. */
  readonly refusal?: string | undefined;
}

/** All methods throw QuorateError E_CONTAINER or E_CONTAINER_DENIED. */
export interface Container {
  state(): Promise<ContainerState>;
  /** The last lines of its last runs, oldest first. */
  readLog(lines: number): Promise<readonly string[]>;
  /** What its runtime has reported about it and its volumes. */
  readEvents(): Promise<readonly HostLine[]>;
  /** It needs no pod. @returns undefined when there is no StatefulSet for it */
  readSet?(): Promise<SetState | undefined>;
  /** Only for a migration. @returns undefined when there is no StatefulSet for it */
  editSet?(): Promise<SetEditor | undefined>;
  /** It stays stopped until `start`. May return before its process has ended. */
  stop(graceSeconds: number): Promise<void>;
  start(): Promise<void>;
  /** Fails where `stop`, or the `start` after it, would be refused. Changes nothing. */
  tryStop?(): Promise<void>;
  /** Fails where `routeTo` would lead nowhere once it runs. @throws also QuorateError E_CANNOT_ASK */
  tryRoute?(port: number): Promise<void>;
  /**
   * What to dial for one of its ports, as `Through` gives it.
   * @throws also an Error with the code ECONNREFUSED while it does not run
   */
  routeTo(port: number, isLasting?: boolean): Promise<string>;
  /** The same for an address as this container sees it. @returns undefined where it is in its machine's network */
  routeFromInside?(address: { readonly host: string; readonly port: number }): Promise<string | undefined>;
}
