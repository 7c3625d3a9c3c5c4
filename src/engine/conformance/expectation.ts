/** The desired state that a cluster is compared with, and the observations that are used. */
import type { Connection } from "../../cluster-file/connection.ts";
import type { EndpointObservation, Observation } from "../observe/observation.ts";
import type { Spec } from "../../cluster-file/spec.ts";
import type { Goal } from "../plan/plan.ts";

export interface Expectation<C extends Connection = Spec> {
  /** The cluster file, with the former members of the operator's records; without one, the voters that were seen. */
  readonly spec: C;
  readonly goal: Goal;
  /** The peer URLs of members that may stay on the list, since the plan has said that a client needs them. */
  readonly held?: readonly string[] | undefined;
  /** Former members whose units may stay, since the plan has said that a client needs them. */
  readonly required?: readonly string[] | undefined;
  /** Members on whose hosts the plan has said that it cannot write. */
  readonly leftAlone?: readonly string[] | undefined;
  /** Exact version of etcd that every member is to run. */
  readonly version: string;
  /** Members whose certificates were to be renewed; undefined means all. */
  readonly only?: readonly string[] | undefined;
  /** Cluster ID (hex) in the operator's records; undefined before the cluster is formed. */
  readonly clusterId?: string | undefined;
  /** Members and places whose hosts will not return, as the operator says. */
  readonly givenUp?: readonly string[] | undefined;
  /** The cluster that a restore was to make, or to bring back. */
  readonly restored?:
    | {
        readonly clusterId: string;
        /** The lowest revision (decimal) that it may have. */
        readonly bumpedTo: string;
        /** Only when the restore is undone, by changed member: whether it served before. */
        readonly undoing?: Readonly<Record<string, { readonly served: boolean }>> | undefined;
      }
    | undefined;
  /** The case that a recovery was to solve, the members that it names, and its record. */
  readonly recovered?:
    | {
        readonly case: string;
        readonly members: readonly string[];
        readonly withdrawn?: object;
        readonly record?: Record<"survivor" | "copy" | "revision" | "bumpTo", string> & {
          readonly removes: readonly string[];
        };
      }
    | undefined;
  /** The run was only to write the markers of these members, with `clusterId`: the cluster may stay as broken as it is. */
  readonly marked?: readonly string[] | undefined;
  /** The member whose data was to be replaced. */
  readonly rebuild?: string | undefined;
  /** Revision (decimal) up to which history was to be compacted; "" or undefined when none was. */
  readonly compactTo?: string | undefined;
  /** IDs (hex) of the members that were to be removed through the API alone. */
  readonly goneIds?: readonly string[] | undefined;
  /** The operator's own threshold for defragmenting. */
  readonly threshold?: { readonly freePercent: number; readonly sizeBytes: number } | undefined;
}

/** The observation of hosts and members, and results of other checks. */
export interface Evidence {
  readonly observation: Observation;
  /** Members that are known only from etcd's member list, now or when the run began. */
  readonly unexpectedMembers: readonly UnexpectedMember[];
  /** Members, by name, that still have history that was to be compacted, or did not answer that question. */
  readonly uncompacted?: Readonly<Record<string, "answers" | "unknown">> | undefined;
  /** Why the keys of these members, by name, could not be read after a repair. */
  readonly unreadable?: Readonly<Record<string, string>> | undefined;
  /** Why these members, by name, have not answered a linearizable read after a repair. */
  readonly failedReads?: Readonly<Record<string, string>> | undefined;
  /** The cluster ID (hex) in the data from which a recovery has started. */
  readonly survivorsClusterId?: string | undefined;
  /** Members, by name, whose data differs from the majority's, where hashes were compared. */
  readonly differing?: readonly string[] | undefined;
  /** Keys that were to be written and differ from their source. */
  readonly unwritten?: readonly string[] | "unknown" | undefined;
}

export interface UnexpectedMember {
  readonly name: string;
  readonly peerUrl: string;
  readonly endpoint: EndpointObservation | undefined;
}
