/**
 * The step contract. A kind of step defines when it may run, the facts afterwards, and how it is done. The dry run, the
 * checks "already done?" and "has it worked?", and the proof that a plan converges all follow from `effect`.
 */
import type { Connection } from "../../cluster-file/connection.ts";
import type { Disturbance, HostAction, HostObservation, HostPart, PeerTraffic } from "../../adapters/host/host.ts";
import type { Facts } from "../observe/facts.ts";
import type { Spec } from "../../cluster-file/spec.ts";
import type { RunWorld } from "../../world/upkeep-world.ts";
import type { World } from "../../world/world.ts";
import type { ErrorCode, QuorateError } from "../../base/errors/errors.ts";
import type { RestartWithUnit } from "./restart-member.ts";
import type { LaterAuth, NewData } from "../../data/salvage/order.ts";
import type { StepNeed } from "./needs.ts";

export type Risk =
  /** Invisible to a running member. */
  | "none"
  /** A member stops or starts. */
  | "restart"
  /** A member is unavailable for a while. */
  | "pause"
  | "membership"
  /** Data is moved or removed. */
  | "data"
  /** Users, roles, authentication, trusted CAs or the CRL: clients may be refused, or may do more. */
  | "access"
  /** Another member leads; writes wait for a moment. */
  | "leadership";

/** Whether a running member or its process is affected. */
export const affectsMember = (risk: Risk): boolean => risk !== "none" && risk !== "access";

/**
 * Where a fact is observed: on the host, at the peer listener, at the member's client API, in the answers of all
 * members, in the connections between members that they report, or in the users and roles. For listed clients: on the
 * host of the step's own, on those of all API servers, or in kubeadm's ConfigMap.
 */
export type FactSource =
  | "host"
  | "peer"
  | "client"
  | "cluster"
  | "connections"
  | "proposals"
  | "auth"
  | "listed-client"
  | "api-servers"
  | "config-map";

export interface StepBase<K extends string = string> {
  readonly kind: K;
  /** The one member (and host) that the step touches. */
  readonly member: string;
}

/** A step on the host of a listed client. `member` is the client's name. */
export interface ClientStepBase<K extends string> extends StepBase<K> {
  /** If the step fails, the run goes on, and ends as a partial success. */
  readonly isOptional?: true;
}

export interface TextEdit {
  readonly path: string;
  readonly before: string | undefined;
  readonly after: string;
}

export interface Refusal {
  readonly code: ErrorCode;
  readonly message: string;
}

export interface FaultActions {
  /** The member's data directory, by which its process is found. */
  readonly data: string;
  readonly traffic?: PeerTraffic;
  readonly begin: readonly HostAction[];
  readonly undo: readonly HostAction[];
}

/** What a running step may use. */
export interface StepContext<C extends Connection = Spec, W extends RunWorld = World> {
  readonly spec: C;
  readonly world: W;
  /** What a restore or a recovery has made for its plan. */
  readonly newData?: NewData | undefined;
  /** For a recovery whose survivor may have missed the enabling of authentication. */
  readonly laterAuth?: LaterAuth | undefined;
  /** The last observation of a member's host. */
  readonly hostOf: (member: string) => HostObservation | undefined;
  /** A member's ID in etcd's member list; undefined when no member returns the list, or it is not there. */
  readonly idOf?: (member: string) => string | undefined;
  /** Whether it is a former member that answers neither by its host nor by its API. Nothing waits for such a one. */
  readonly isGone?: (member: string) => boolean;
  /** Whether a listed client was ready at its last observation. */
  readonly isReadyClient?: (name: string) => boolean;
  /** The run's goal leaves all members stopped. */
  readonly stopsMembers?: boolean | undefined;
  /** The URL at which a member serves clients now. It may differ from the one in the cluster file. */
  readonly urlOf: (member: string) => string;
  /** Report the bytes transferred so far. */
  progress(done: number, total: number | undefined, what: string): void;
  /** Warn the operator. The step continues. */
  warn(message: string): void;
}

/** What a step may use that only sends requests to etcd. */
export type RequestContext = StepContext<Connection, RunWorld>;

/** A kind of step that also runs without hosts. */
export interface RequestKind<S extends StepBase> extends StepKind<S> {
  readonly needsNoHost: true;
  readonly run: (step: S, context: RequestContext, prefetched?: undefined) => Promise<void>;
}

/** @typeParam G what `prefetch` returns for `run` */
export interface StepKind<S extends StepBase, G = undefined> {
  readonly kind: S["kind"];
  readonly risk: Risk;
  /** This step leaves all existing data as it is, so the plan does not print the risk of its kind. */
  onlyAdds?(step: S): boolean;
  /** "+" adds, "~" changes, "-" removes, "!" is risky. By default "!" for data, "+" without risk, else "~". */
  sign?(step: S): "+" | "~" | "-" | "!";
  /**
   * What `run` changes. A host runs commands in the order in which they are sent, so steps on a host may overlap. Any
   * other step starts after all earlier steps of its member have ended, and ends before the next one starts.
   */
  readonly actsOn: "host" | "cluster" | "operator" | "client";
  /** By default, a step that acts on its host needs room for quorate's own files there, and any other needs nothing. */
  needs?(step: S): readonly StepNeed[];
  /**
   * Sources of the facts that the guard checks. They are observed again while the guard refuses; "cluster", "auth"
   * and "api-servers", which others can change, also right before the step runs.
   */
  readonly guardedBy?: readonly FactSource[];
  /**
   * What happens to the member's process. After a start or restart, earlier answers of the member no longer count, and
   * waiting for the effect ends when the supervisor has given up. After an interruption, only the former.
   */
  readonly process?: "starts" | "restarts" | "stops" | "interrupts";
  /** The step starts a listed client. From then on, its earlier process and failures no longer count. */
  readonly startsClient?: true;
  /** What the step does to its member. The plan names what that sets off in the member's place. */
  disturbs?(step: S): Disturbance | undefined;
  /** All that it changes on its host, besides text files. Only that is read back; by default the whole host is. */
  readonly changes?: (step: S) => readonly HostPart[] | undefined;
  /** Timeout in milliseconds for the guard to allow the step, and then again for the effect to be observed. */
  readonly timeoutMs: number;
  /** Milliseconds before the first observation: the effect takes at least that long, and observing slows it down. */
  initialDelayMs?(step: S): number;
  /** Timeout in milliseconds for the guard alone; `timeoutMs` by default. A restart waits for connections instead. */
  readonly guardTimeoutMs?: number;
  /** The next stage may start before the host has confirmed the effect, once the network has confirmed it. */
  readonly confirmLater?: boolean;
  /** Beginning with a verb, without the host's name: "start etcd 3.5.30". */
  title(step: S): string;
  /** Why the step must not run now; undefined when it may. */
  guard?(step: S, now: Facts): Refusal | undefined;
  /** The facts after the step. Idempotent. Of the members, it changes only the step's own and `others`. */
  effect(step: S, now: Facts): Facts;
  /**
   * Make or fetch, on the operator's machine, what `run` will send, so that all steps of a member go to its host in one
   * burst. Contacts no host.
   */
  prefetch?(step: S, context: StepContext): Promise<G>;
  /** Other members whose facts the step changes, such as the next leader. */
  others?(step: S): readonly string[];
  /** Files on the member's host that the step writes, and whose text the plan shows. */
  writes?(step: S): readonly { readonly path: string; readonly text: string }[];
  /** The parts that it changes in a client's settings. The plan always shows them. */
  edits?(step: S): readonly TextEdit[];
  /** Paths on the member's host that the step removes; the plan lists them. */
  removes?(step: S): readonly string[];
  /** For the fault of a drill, which is tried before consent. */
  fault?(step: S, spec: Spec): FaultActions;
  /** The step leaves nothing of quorate on the host, so the journal is not copied there. */
  readonly clearsHost?: true;
  /** quorate cannot write on the host before the step, so the run does not lock it. */
  readonly opensHost?: true;
  /** The peer URL that the member has left, with all its data, after the step. */
  vacates?(step: S): string | undefined;
  /** The restart to revert if the member fails after this step. When absent, a failed member is left as it is. */
  restart?(step: S): RestartWithUnit | undefined;
  /** A better error than the usual one for an effect that was not observed in time, if the host shows the cause. */
  explainNoEffect?(step: S, host: HostObservation | undefined): QuorateError | undefined;
  /** Act only; do not wait for the effect. Commands to the host are sent at once, and observing follows directly. */
  run(step: S, context: StepContext, prefetched: G): Promise<void>;
  /** What no later step can restore, in words; absent when everything can be restored. */
  final?(step: S): string | undefined;
}
