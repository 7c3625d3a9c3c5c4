/** What keeps a recovery from being planned, and what a recovery keeps other goals from. */
import { byHand, quorate } from "../../../base/errors/advice.ts";
import { invariant } from "../../../base/errors/errors.ts";
import { adviceOf } from "../../../base/errors/advised.ts";
import { adviceFor } from "../../../platforms/of-cluster.ts";
import { servingIn } from "../../observe/observation.ts";
import { isLive } from "../../observe/quorum.ts";
import type { Diagnosis, Objection } from "../../recovery/diagnosis.ts";
import { settingsHazards } from "../etcd-settings.ts";
import type { HazardCheck, HazardContext } from "../hazards.ts";
import { refuse, type Plan, type Problem } from "../plan.ts";
import { hungDiskRefusals } from "./hung-disks.ts";
import { machineHazards } from "./machine.ts";
import { networkHazards } from "./network.ts";
import { closedHazards, ownerHazards, placeHazards, unitHazards } from "./places.ts";
import { denials, deniedHosts } from "./reach.ts";
import { trustHazards } from "./trust.ts";
import { accessHazards } from "./upkeep.ts";
import { writeLimitHazards } from "./write-limits.ts";

const forStarts = [
  unitHazards,
  placeHazards,
  machineHazards,
  networkHazards,
  ownerHazards,
  closedHazards,
  trustHazards,
  settingsHazards,
  writeLimitHazards,
];

export const diagnosisHazards: HazardCheck = (context) => hazardsOfDiagnosis(context, forStarts);

/** @param beforeStarts checks for a recovery that continues from a survivor */
export function hazardsOfDiagnosis(context: HazardContext, beforeStarts: readonly HazardCheck[]): Problem[] {
  const { spec, request, observation, facts } = context;
  const { objections = [], record, choice, isSupposed } = request.diagnosis ?? {};
  // A member whose disk hangs still names the leader that it last knew, and looks as if it could vote.
  const hung = objections.some(({ code }) => code === "E_QUORUM_ALIVE") ? hungDiskRefusals(spec, observation) : [];
  if (hung.length > 0) return hung;
  const ofAccess = accessHazards(context);
  const refusals = objections
    .filter(({ code, member }) => !ofAccess.some((problem) => problem.code === code && problem.member === member))
    .map((objection): Problem => ({ ...objection, severity: "refuse" }));
  const problems = [...ofAccess, ...refusals];
  if (record === undefined || objections.length > 0) return problems;
  // The diagnosis is older than the observation under the lock.
  const hasLeader = isSupposed !== true && servingIn(observation.etcd).some(({ status }) => status.leaderId !== "0");
  const { serial = 0, phase } = facts.recovery ?? {};
  if (
    serial > record.serial ||
    (choice !== undefined && (hasLeader || (serial === record.serial && phase !== "begun")))
  )
    return [refuse("E_CHANGED", undefined, "the cluster has changed since its members were surveyed")];
  if (!spec.members.some(({ name }) => name === record.survivor))
    return [
      refuse(
        "E_NO_SURVIVOR",
        undefined,
        `the cluster file does not name the survivor ${record.survivor}`,
        "put it back until the recovery is complete",
      ),
    ];
  return [...problems, ...beforeStarts.flatMap((check) => check(context))];
}

/** Where objections only follow from hosts that deny access, these denials take their place. */
export function withDenials(diagnosis: Diagnosis, seen: Pick<HazardContext, "spec" | "observation">): Diagnosis {
  const { objections = [] } = diagnosis;
  const denied = deniedHosts(seen);
  const others = objections.filter((objection) => !followsFromDenial(objection, denied));
  if (others.length === objections.length) return diagnosis;
  const causes = denials(seen).map(({ code, member, message, ...rest }): Objection => ({
    code,
    member,
    message,
    ...adviceOf(rest),
  }));
  return { ...diagnosis, objections: [...causes, ...others] };
}

/** A host that denies access may have the best data, and is not gone. So neither a restore nor `--gone` is advised. */
function followsFromDenial({ code, member }: Objection, denied: readonly string[]): boolean {
  if (code === "E_NO_SURVIVOR") return denied.length > 0;
  return code === "E_MAY_SERVE" && member !== undefined && denied.includes(member);
}

/** Old members have the cluster's ID and a member list of their own, so a plan could take them for the cluster. */
export const recoveryHazards: HazardCheck = ({ spec, facts }) => {
  invariant(facts.recovery !== undefined, "no recovery is recorded");
  if (facts.recovery.phase !== "done")
    return [
      refuse(
        "E_UNFINISHED",
        undefined,
        "a recovery is unfinished",
        adviceFor(spec, byHand`run ${quorate("recover")}, which continues it`),
      ),
    ];
  return Object.entries(facts.members)
    .filter(([, member]) => member.old === true && isLive(member))
    .map(([name]) =>
      refuse(
        "E_SECOND_CLUSTER",
        name,
        `${name} runs with its data from before the recovery, and may serve clients as part of a second cluster`,
      ),
    );
};

/** The voters that the plan of a recovery waits for, and that `--gone` would settle. */
export const awaitedVotersIn = ({ problems, before }: Plan): string[] =>
  problems
    .filter(({ code, passing }) => code === "E_MAY_SERVE" && passing !== true)
    .flatMap(({ member }) => (member === undefined || before.members[member]?.reachable === "yes" ? [] : [member]));
