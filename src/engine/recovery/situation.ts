/** The input of a diagnosis. */
import { ownersConfig } from "../../adapters/host/places/supervisors.ts";
import { byHand, quorate } from "../../base/errors/advice.ts";
import type { Remedy } from "../../base/errors/remedy.ts";
import { hasClusterFile } from "../../cluster-file/connection.ts";
import { everyone, type Spec } from "../../cluster-file/spec.ts";
import type { ExactChoice } from "../../data/coordination/coordination.ts";
import { platformKeeps } from "../../platforms/of-cluster.ts";
import type { Facts } from "../observe/facts.ts";
import { reachableHost, type Observation } from "../observe/observation.ts";
import { configIn } from "../observe/unit-command.ts";
import { startOf } from "../observe/member-start.ts";
import type { DatabaseCopies } from "../../data/salvage/order.ts";

export interface RecoveryOptions extends ExactChoice {
  /** Unreachable members that the operator knows to be switched off or destroyed. */
  readonly gone?: readonly string[] | undefined;
  /** The survivor to continue with; the most advanced one by default. */
  readonly from?: string | undefined;
  /** Members that do not serve, and whose data is given up whatever it looks like. */
  readonly replaceData?: readonly string[] | undefined;
  /** Commit the survivor's whole log, as a new leader would. */
  readonly keepUncommitted?: boolean | undefined;
  /** Revisions to skip, by default as many as a restore does; 0n skips none, and keeps the history. */
  readonly bumpRevision?: bigint | undefined;
  /** Choose a survivor again, although an unfinished recovery could be continued. */
  readonly startOver?: boolean | undefined;
}

export interface Situation {
  readonly spec: Spec;
  readonly observation: Observation;
  readonly facts: Facts;
  readonly options: RecoveryOptions;
  /** The last revision in the vaults. */
  readonly saved?: bigint | "unknown";
  /** Revisions to skip unless the options say otherwise. */
  readonly usualBump: bigint;
  /** Read databases that have lost pages too. */
  readonly mends?: true;
  /** Of the only copy that is left, read no more than a recovery from it needs. */
  readonly readsBriefly?: boolean | undefined;
  /** With that, a database that its host can check later is not fetched. */
  readonly leavesDatabase?: boolean | undefined;
  /** A rehearsal supposes the loss, so the survivor's WAL is still being written. */
  readonly isSupposed?: true;
  /** Gets the databases that the survey of a lost quorum fetches. */
  readonly copies?: DatabaseCopies | undefined;
  /** A member knows a leader. */
  readonly hasQuorum: boolean;
}

/** The member serves, or has a process that its supervisor does not keep restarting. */
export function isRunning({ facts, observation }: Situation, name: string): boolean {
  const { serving, process } = facts.members[name] ?? {};
  const { pid, restarts } = reachableHost(observation, name)?.service ?? {};
  return serving === "yes" || (process === "up" && pid !== undefined && restarts === 0);
}

const unitOf = ({ spec, observation }: Situation, name: string): string =>
  reachableHost(observation, name)?.texts[everyone(spec).find((one) => one.name === name)?.paths.unit ?? ""] ?? "";

/** The version that a member runs, or that its unit starts. */
export function versionOf({ spec, facts, observation }: Situation, name: string): string | undefined {
  const member = everyone(spec).find((one) => one.name === name);
  return facts.members[name]?.version || (member && startOf(member, reachableHost(observation, name))?.version);
}

/** Digest of the configuration that its unit starts. */
export const configOf = (situation: Situation, name: string): string | undefined =>
  (platformKeeps(situation.spec, "settings") ? ownersConfig : configIn(unitOf(situation, name))) ??
  situation.facts.members[name]?.adopted?.config;

/** Containers have no verb for this, so their platform gives the commands. */
export const stopAll = (spec: Spec): Remedy =>
  hasClusterFile(spec)
    ? byHand`run ${quorate("stop")}`
    : { kind: "stop", members: spec.members.map(({ name }) => name) };
