/** The input of the rules. */
import type { Connection } from "../../cluster-file/connection.ts";
import type { Diagnosis } from "../recovery/diagnosis.ts";
import type { Fault } from "../../cluster-file/drill.ts";
import type { Facts } from "../observe/facts.ts";
import type { TrustAnchors } from "../../adapters/pki/authority.ts";
import type { MemberSpec, Spec } from "../../cluster-file/spec.ts";
import type { Step } from "../steps/kinds.ts";
import type { Goal } from "./plan.ts";
import type { Restoration } from "./restoration.ts";
import type { Upkeep } from "./upkeep.ts";
import type { ClientScene } from "./clients/scene.ts";

/** @typeParam C `Connection` for the rules that need no hosts */
export interface PlanRequest<C extends Connection = Spec> {
  readonly spec: C;
  readonly goal: Goal;
  readonly version: string;
  readonly clusterId: string;
  /** Members whose foreign data may be moved aside (`--move-aside`). */
  readonly moveAside: readonly string[];
  /** Members whose data is lost for good (`--replace-data`): they are removed, and join again without data. */
  readonly replaceData?: readonly string[];
  /** Versions on the upgrade path, in order; the last one is the desired version. */
  readonly hops: readonly string[];
  /** The version was supplied on the command line, and is used whatever version the members run now. */
  readonly versionGiven?: boolean;
  /** The version that the members ran last, by their units or the operator's records; for when none reports one. */
  readonly from: string | undefined;
  /** Names of unexpected members to remove, and of former members whose hosts will not return (`--remove`). */
  readonly remove: readonly string[];
  /** Names in `remove` that journals of earlier runs mention. */
  readonly past?: readonly string[];
  /** Members that the others dial at an address at which they do not run yet: no new connection to them can be made. */
  readonly awaited?: readonly string[];
  /** The differences, as text, by member whose process has the right digest but other arguments than the file. */
  readonly strays?: Readonly<Record<string, string>>;
  /** Members may be restarted even if the cluster does not serve during that time. */
  readonly downtime: boolean;
  /** The CAs and their state; absent without TLS. */
  readonly trustAnchors?: TrustAnchors | undefined;
  /** The old CA may be dropped although some clients still have certificates of it. */
  readonly dropOldCa?: boolean;
  /** New certificates wait for the rolling restart, since the present settings would reject them. */
  readonly certificatesLast?: boolean;
  /** Stop serving clients without TLS, on a cluster that changes from plaintext to TLS. */
  readonly closePlaintext?: boolean;
  /** Members that are restarted, or whose certificates are renewed, when that is the goal; all by default. */
  readonly only?: readonly string[] | undefined;
  /** What a drill does, to the first of `only` if that is set; "kill-leader" by default. */
  readonly fault?: Fault | undefined;
  /** A drill's cut drops only the connections that the member dials. */
  readonly oneWay?: boolean | undefined;
  /** Absent when no listed client was observed. */
  readonly clientScene?: ClientScene | undefined;
  /** For a restore. */
  readonly restoration?: Restoration | undefined;
  /** Suffix for the names of data that is moved aside, for example "2026-11-22T10-00-00Z". */
  readonly suffix: string;
  /** For a recovery. */
  readonly diagnosis?: Diagnosis | undefined;
  /** For goals that maintain the database. */
  readonly upkeep?: Upkeep | undefined;
}

export interface ProposedStage {
  readonly title: string;
  readonly steps: readonly Step[];
}

/** Proposes a stage when the projected facts need one. */
export type Rule<C extends Connection = Spec> = (request: PlanRequest<C>, now: Facts) => ProposedStage | undefined;

/** A rule that handles one member at a time, of all in the file unless `members` is supplied. */
export type RuleFor = (...given: [...Parameters<Rule>, members?: readonly MemberSpec[]]) => ReturnType<Rule>;

export function firstProposed<C extends Connection>(
  inOrder: readonly Rule<C>[],
  request: PlanRequest<C>,
  now: Facts,
): ReturnType<Rule> {
  for (const rule of inOrder) {
    const stage = rule(request, now);
    if (stage !== undefined && stage.steps.length > 0) return stage;
  }
  return undefined;
}
