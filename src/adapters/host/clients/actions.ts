/** What is done on the host of a listed client. Types only. All need root. */
import type { ListedClient } from "../../../cluster-file/clients/listed-client.ts";
import type { OwnedPath } from "../host.ts";
import type { ApiServerFact } from "../node.ts";

/** How a client runs on its host. Its arguments may have secrets, so this value is never kept. */
export interface ClientProcess {
  /** paused: a restore has stopped it. stopped: its owner has. A started client may still keep failing. */
  readonly state: "absent" | "stopped" | "started" | "paused" | "partly-paused";
  /** systemd has given up on it. */
  readonly hasFailed: boolean;
  /** Differs for each start, also for one whose process ends at once. */
  readonly start: string | undefined;
  /** How often its supervisor has restarted it, if that is known. */
  readonly restarts?: number | undefined;
  readonly running: RunningClient | undefined;
  /** For a unit that is no API server, this is systemd's word. */
  readonly readiness: ApiServerFact;
  /** Its unit or manifest does not exist, but a process of that program runs. */
  readonly runsElsewhere?: boolean;
  readonly pod?: ClientPod;
  readonly unit?: ClientUnit;
}

export interface RunningClient {
  readonly pid: number;
  /** Milliseconds since the epoch, by the host's clock. */
  readonly startedAt: number;
  readonly ageMs: number;
  readonly words: readonly string[];
  /** Only those from which flanneld takes its connection and its prefix. */
  readonly variables: Readonly<Record<string, string>>;
}

export interface ClientPod {
  /** The file itself, also behind a link or while the pod is paused. */
  readonly manifest: OwnedPath & { readonly text: string };
  /** Other files in kubelet's directory that define a pod of the control plane. */
  readonly copies: readonly string[];
  readonly hasStackedEtcd: boolean;
}

export interface ClientUnit {
  /** The unit's file, and then its drop-ins. */
  readonly files: readonly HostText[];
  /** In systemd's order, with patterns expanded. One that does not exist has no text. */
  readonly environmentTexts: readonly HostText[];
  /** The version that reads them. */
  readonly systemd?: number | undefined;
  /** The files have changed since systemd has loaded them, so they do not show the next start. */
  readonly needsReload: boolean;
  readonly user: string;
  /** Its user cannot enter this directory, which is on the way to quorate's files. */
  readonly closedDirectory?: string | undefined;
  /** The running units that systemd would stop or restart with it, also through other units. */
  readonly dependents: readonly string[];
  readonly requirements: readonly UnitRequirement[];
  /** Its process has ended, and systemd is about to start it again. That restarts the dependents too. */
  readonly awaitsRestart: boolean;
}

export interface HostText {
  readonly path: string;
  readonly text: string;
}

/** A setting by which the client needs a unit that has the name of a member's. It may be that of a unit in between. */
export interface UnitRequirement {
  /** The unit that is needed, without `.service`. */
  readonly unit: string;
  readonly directive: "Requires" | "Requisite" | "BindsTo" | "PartOf";
  /** The unit that has the setting. */
  readonly of: string;
  /** The file with the setting, or the link that stands for it. Undefined when neither was found. */
  readonly source: { readonly path: string; readonly isLink: boolean } | undefined;
}

/** The addresses of a host, and those that it finds for some names. A name that it does not find has none. */
export interface HostAddresses {
  readonly own: readonly string[];
  readonly byName: Readonly<Record<string, readonly string[]>>;
}

/** What a client's host gets at an endpoint. `memberId` is there if the endpoint was asked for it, and has told it. */
export type EndpointAnswer =
  | { readonly state: "answers"; readonly memberId?: string | undefined }
  | { readonly state: "silent" };

export interface ClientFile {
  /** Milliseconds since the epoch, by the host's clock. */
  readonly modifiedAt: number;
  readonly owner: string;
  /** The certificates in it, in PEM. A key stays on the host. */
  readonly certificates: string;
}

/** Paths on the host. */
export type ClientTlsPaths = Readonly<Partial<Record<"ca" | "cert" | "key", string | undefined>>>;

export type ClientAction =
  | {
      readonly do: "observe-client";
      readonly client: ListedClient;
      /** The names of the members' units, without `.service`. */
      readonly memberUnits?: readonly string[];
      readonly answer: (found: ClientProcess) => void;
    }
  | {
      readonly do: "read-addresses";
      readonly names: readonly string[];
      readonly answer: (found: HostAddresses) => void;
    }
  /** The answer has no entry for a path that does not exist. */
  | {
      readonly do: "observe-client-files";
      readonly paths: readonly string[];
      readonly answer: (files: Readonly<Record<string, ClientFile>>) => void;
    }
  /** Ask these URLs with a client's own certificate. The answer has no entry for one that the host could not ask. */
  | {
      readonly do: "ask-endpoints";
      readonly urls: readonly string[];
      /** These are also asked which member they are, which takes a longer answer. */
      readonly identified: readonly string[];
      readonly tls: ClientTlsPaths;
      readonly answer: (answers: Readonly<Record<string, EndpointAnswer>>) => void;
    }
  /** Copy files into the client's directory `previous`, or back from there. Missing directories are created. */
  | {
      readonly do: "keep-client-files" | "return-client-files";
      readonly client: ListedClient;
      readonly paths: readonly string[];
    }
  /** None of these waits for readiness. A pause also stops what depends on the client, and a restart does not. */
  | {
      readonly do: "restart-client" | "pause-client" | "resume-client";
      readonly client: ListedClient;
      /** Only for a restart: units that are started too, unless they run. */
      readonly dependents?: readonly string[];
    }
  /** Replace an entry of a ConfigMap in kube-system, unless it differs from `from` by now. */
  | {
      readonly do: "replace-config-map";
      readonly server: string;
      readonly name: string;
      readonly entry: string;
      readonly from: string;
      readonly to: string;
    };
