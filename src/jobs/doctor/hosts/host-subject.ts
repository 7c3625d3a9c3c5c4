/** What is known of a member's host before and after its examination. Types only. */
import type { HostLogs, HostSample, LogSource, Reachable, Route } from "../../../adapters/host/host.ts";
import type { DataPlace } from "../../../data/salvage/folders.ts";
import type { MemberEvidence, SourceReport } from "../../../engine/diagnosis/evidence/cluster-evidence.ts";
import type {
  HostEvidence,
  LimitEvidence,
  SupervisorEvidence,
} from "../../../engine/diagnosis/evidence/host-evidence.ts";
import type { Flags } from "../../../engine/observe/flags.ts";
import type { Trial } from "../../../engine/observe/settings/edits/trial.ts";
import type { Peer } from "../../../engine/observe/peer-routes.ts";

/** A member as a first observation of its host has found it. */
export interface HostSubject {
  readonly name: string;
  readonly observed: Reachable;
  /** undefined: it does not run. */
  readonly pid: number | undefined;
  readonly supervisor: Omit<SupervisorEvidence, "log"> | undefined;
  readonly logSource: LogSource;
  /** As far as they are known before its process is asked; undefined when they are not. */
  readonly flags: Flags | undefined;
  /** Its definition may set more than `flags`. */
  readonly lacksFlags?: boolean;
  /** The paths of its unit or manifest, and of drop-ins. */
  readonly definitions?: readonly string[] | undefined;
  /** The path of the unit that quorate has written or is to write, while no marker says that the member has served. */
  readonly newUnit?: string | undefined;
  /** The folders about which the observation asked; undefined when they are unknown. */
  readonly place: DataPlace | undefined;
  /** The version that is to start on them. */
  readonly version?: string | undefined;
  /** What its supervisor knows of them when it is down. */
  readonly limits?: LimitEvidence | undefined;
  readonly peers: readonly Peer[];
}

export interface ExaminedHost extends Omit<MemberEvidence, "api" | "metrics" | "log"> {
  readonly host: HostEvidence;
  /** Oldest first, as journalctl, a container runtime or the file has them. Absent when the log was not read. */
  readonly logLines?: readonly string[] | undefined;
  /** For a member that was found. It has the texts of the owner's files, so it is no part of the evidence. */
  readonly trial?: Trial | undefined;
  /** About the host, the log and the data. */
  readonly sources: readonly SourceReport[];
}

/** What has arrived. A host that hangs or is lost leaves the rest unknown. */
export interface Answers {
  logs?: HostLogs;
  first?: HostSample;
  second?: HostSample;
  routes?: readonly Route[];
  /** Why something is missing. */
  failure?: string;
}
