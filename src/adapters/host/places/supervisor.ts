/**
 * What runs a member's etcd on its host. A supervisor is pure, so that planning can ask it: it names the scripts for a
 * host and parses their output, and the host runs them. Each kind is a folder here and a line in supervisors.ts.
 */
import type { ErrorCode } from "../../../base/errors/errors.ts";
import type { MachinePlace } from "../../../cluster-file/place.ts";
import type { MemberSpec, ServiceSpec, Spec } from "../../../cluster-file/spec.ts";
import type { HostQuestion, LogSource, PathStat, Reachable, UnitFact } from "../host.ts";
import type { Sections } from "../observe/observe-sections.ts";
import type { Controls, ScriptCall } from "./controls.ts";

export type SupervisorKind = ServiceSpec["kind"];

export interface Supervisor {
  /** It runs as root and starts etcd as `service.user`. Otherwise etcd and all files belong to the user who logs in. */
  readonly switchesUser: boolean;
  /** It starts an enabled member at boot, and quorate may disable the member so that it stays stopped. */
  readonly startsAtBoot: boolean;
  /** It learns when etcd is ready. Otherwise only etcd's log shows that. */
  readonly knowsReadiness: boolean;
  /** About how long it takes to stop an etcd and to start it again, without what etcd itself needs. Default: 2. */
  readonly restartSeconds?: number;
  /** The file at `paths.unit`. Another text restarts the member. @throws QuorateError E_HOST_VALUE */
  render(launch: Launch): { readonly mode: string; readonly text: string };
  /** Why the host cannot run a member in this way; empty when it can. */
  unmetNeeds(member: MemberSpec, host: Reachable): readonly UnmetNeed[];
  /** Whether a process in this control group is a part of the member. */
  contains(member: MemberSpec, controlGroup: string, place?: MachinePlace): boolean;
  /** The settings that it has loaded for the member, if it has any and the question named a program. */
  loadedSettings(member: MemberSpec, host: Reachable): UnitFact | undefined;
  /**
   * Its parts of the observe script; they print the member's state and log. For a member that runs, one of them calls
   * `describe_process` of observe/scripts/lib. @throws QuorateError E_HOST_VALUE
   */
  observationScripts(question: HostQuestion): readonly ScriptCall[];
  /** Parses the output of these parts. Accepts any input. @param unitFile what is at `paths.unit` */
  factsIn(sections: Sections, question: HostQuestion, unitFile: PathStat | undefined): SupervisorFacts;
  /** Where the member's output is kept. */
  logSource(member: MemberSpec): LogSource;
  /** undefined: the member's program cannot run outside of its definition. */
  programOf?(place: MachinePlace): OwnersProgram | undefined;
  readonly controls: Controls;
  readonly advice: AdvisedCommands;
}

export interface OwnersProgram {
  /** For the action "try-unit". @throws QuorateError E_HOST_VALUE */
  unitText(start: SingleStart): string;
}

export interface SingleStart extends Pick<ServiceSpec, "user" | "group"> {
  /** The owner's, which must not run meanwhile; undefined for a start that shares nothing with it. */
  readonly unit: string | undefined;
  /** Flags without dashes. */
  readonly settings: Readonly<Record<string, string>>;
}

/** How a member's etcd is to be started. */
export interface Launch {
  readonly spec: Spec;
  readonly member: MemberSpec;
  /** The executable's absolute path and its arguments, unquoted. */
  readonly argv: readonly string[];
  readonly environment: Readonly<Record<string, string>>;
  /** Paths of files with secret variables, one NAME="VALUE" in each. A start fails without them. */
  readonly variableFiles: readonly string[];
  /** Path of the settings (NAME=VALUE per line) for a start without data. The file may be absent. */
  readonly bootstrapFile: string;
  /** The names that this file may set. */
  readonly bootstrapVariables: readonly string[];
}

export interface UnmetNeed {
  readonly code: ErrorCode;
  readonly message: string;
}

export type SupervisorFacts = Pick<Reachable, "service" | "foreignStart" | "ownStart" | "streamLog" | "node"> &
  Pick<Reachable, "dataAge" | "deniedPath" | "stopEffects" | "definition"> &
  Partial<Pick<Reachable, "texts">>;

/** Commands for messages, which an operator runs on the member's host. */
export interface AdvisedCommands {
  /** Prints how the member is started, with its environment. */
  show(member: MemberSpec): string;
  stop(member: MemberSpec): string;
  /** Stops it so that a reboot does not start it either. */
  keepStopped(member: MemberSpec): string;
}
