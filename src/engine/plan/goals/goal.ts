/** The goal contract: everything that planning, applying and printing need to know about a goal. */
import type { Connection } from "../../../cluster-file/connection.ts";
import type { Facts } from "../../observe/facts.ts";
import type { Observation } from "../../observe/observation.ts";
import type { Spec } from "../../../cluster-file/spec.ts";
import type { HazardCheck } from "../hazards.ts";
import type { Plan, Problem } from "../plan.ts";
import type { Rule, PlanRequest } from "../request.ts";
import type { UpdateScope } from "../clients/next-update.ts";

export interface GoalKind<N extends string = string, C extends Connection = Spec> {
  readonly goal: N;
  /** In order: the first one that proposes a stage is applied. */
  readonly rules: readonly Rule<C>[];
  /** Refusals that make all other checks meaningless. */
  readonly preconditions?: readonly HazardCheck[];
  /** Checks of the goal's purpose, before anything is planned. What its steps need is checked for every goal. */
  readonly hazards: readonly HazardCheck<C>[];
  /**
   * What a finished plan does not reach, and why.
   * @param begun the plan has stages, so that the run ends as a partial success instead of being refused
   */
  unmetGoals?(request: PlanRequest, after: Facts, begun: boolean, before: Facts): Problem[];
  /** Whether the plan is refused if the host of this member cannot be written. By default, it goes on without that host. */
  needsHost?(request: PlanRequest, member: string): boolean;
  /** Absent for a goal that does not even observe the hosts of the listed clients. */
  readonly clients?: ClientCare;
  /** Observed problems that no step of the plan repairs. */
  unmended?(spec: Spec, observation: Observation, plan: Plan): Problem[];
  /**
   * One sentence for a plan without stages.
   * @param but limits the sentence, such as ", but for what is named above"; otherwise ""
   */
  nothingToDo(cluster: string, but: string): string;
  /**
   * The goal is the state in the cluster file: the upgrade path to the file's version is planned, and the version, the
   * members and the text of the file are recorded.
   */
  readonly fulfilsFile?: true;
  /** Its steps only send requests to etcd, so it does not matter who owns the members on their hosts. */
  readonly changesNoHost?: true;
  /**
   * A step may take a serving voter away, so only voters that have just applied a proposal count for the quorum. No
   * goal of an emergency has this. "unless-full": under NOSPACE the goal frees space, and no write is left to protect.
   */
  readonly provesVoters?: "always" | "unless-full";
  /** All members stop, also those whose hosts are unknown and that no member lists any more. */
  readonly stopsMembers?: true;
  /** Members are stopped and fenced on the way, so the quorum is not watched, and fenced members are no hazard. */
  readonly fences?: true;
  /** Nothing of quorate is left on the hosts, so the journal is not copied there at the end. */
  readonly clearsHosts?: true;
}

export interface ClientCare {
  /** No stage of the goal's rules may strand a listed client. The client's update comes first, or the stage waits. */
  readonly guardsStages?: boolean;
  /** These follow when the goal's rules propose nothing, or wait. */
  readonly rules?: readonly Rule[];
  /** What these rules bring up to date. A restart that has to wait makes the run a partial success. */
  readonly updates?: UpdateScope;
}
