import type { Observation } from "../../observe/observation.ts";
import { everyone, everyPlace, type MemberSpec } from "../../../cluster-file/spec.ts";
import { hasPlace } from "../../../cluster-file/target.ts";
import type { ErrorCode } from "../../../base/errors/errors.ts";
import { adviceWord, again, byHand, joined } from "../../../base/errors/advice.ts";
import { adviceOf, remediesOf, withAdvice } from "../../../base/errors/advised.ts";
import { adviceFor } from "../../../platforms/of-cluster.ts";
import { quorumOf } from "../../observe/quorum.ts";
import type { HazardCheck, HazardContext } from "../hazards.ts";
import type { Problem } from "../plan.ts";

type Seen = Pick<HazardContext, "spec" | "observation">;

/** Errors that mean that a machine, its disk or the network to it is down. */
const down = new Set<ErrorCode>([
  "E_HOST_UNREACHABLE",
  "E_HOST_LOST",
  "E_HOST_SILENT",
  "E_DISK_HANGS",
  "E_SSH_REFUSED",
  "E_SSH_TIMEOUT",
  "E_SSH_NO_ROUTE",
]);

export const isHostDown = (code: ErrorCode): boolean => down.has(code);

/**
 * The desired members whose hosts answer, but deny access to their files, as when sudo refuses or no helper can start.
 * That refuses the plan, and nothing else is known of them, so no further advice may rest on their absence.
 */
export const deniedHosts = (context: Seen): string[] => denials(context).flatMap(({ member }) => member ?? []);

/** The refusal for each of these hosts. */
export const denials = (context: Seen): Problem[] =>
  reachHazards(context).filter(({ severity }) => severity === "refuse");

/** Unreachable hosts of desired members; the plan leaves these members out. That one has no place is no fault. */
export const reachHazards = ({ spec, observation }: Seen): Problem[] =>
  away(
    spec.members.filter((member) => hasPlace(spec, member)),
    observation,
  );

/** For a goal that works on the files of every member. */
export const placelessHazards: HazardCheck = ({ spec, observation }) =>
  away(
    spec.members.filter((member) => !hasPlace(spec, member)),
    observation,
  ).map((problem) => ({ ...problem, code: "E_NEEDS_HOSTS", severity: "refuse" }));

/** The same for every member, including former ones. */
export const reachEveryone: HazardCheck = ({ spec, observation }) => away(everyone(spec), observation);

/** The same for every place that was ever used. A host that the operator has given up is only a warning. */
export const reachEveryPlace: HazardCheck = ({ spec, observation, facts, request: { remove } }) => {
  const places = everyPlace(spec);
  const names = new Set([...places.map(({ name }) => name), ...Object.keys(facts.members)]);
  const unknown = remove.find((name) => !names.has(name));
  if (unknown !== undefined) {
    const message = `--remove ${unknown}: this cluster has never had a member of that name`;
    const expected = [...names].join(", ");
    return [{ code: "E_USAGE", member: undefined, message, severity: "refuse", expected, next: "correct the name" }];
  }
  return away(places, observation).map((problem): Problem => {
    const name = problem.member ?? "";
    if (remove.includes(name))
      return {
        ...withAdvice(problem, { next: "if the host ever returns, stop etcd there and remove its files" }),
        severity: "warn",
        limits: true,
      };
    const giveUp = joined("; ", byHand`if its host is gone for good, add --remove ${adviceWord(name)}`);
    // A host that was left long ago may be inaccessible for good, so it does not prevent the plan.
    return {
      ...withAdvice(problem, adviceOf(adviceFor(spec, ...(remediesOf(problem) ?? [again]), giveUp))),
      severity: everyone(spec).some((one) => one.name === name) ? problem.severity : "degraded",
    };
  });
};

/** A new cluster needs a quorum of its hosts. */
export const formHazards: HazardCheck = ({ spec, observation, facts }) => {
  const reachable = spec.members.filter(({ name }) => observation.hosts[name]?.reach !== "unreachable").length;
  const needed = quorumOf(spec.members.length);
  if (facts.formed !== "no" || reachable >= needed) return [];
  const message = `${reachable} of ${spec.members.length} hosts can be reached; a new cluster needs ${needed} to form a quorum`;
  return [{ code: "E_TOO_FEW_HOSTS", member: undefined, message, severity: "refuse" }];
};

function away(members: readonly MemberSpec[], observation: Observation): Problem[] {
  const problems: Problem[] = [];
  for (const { name } of members) {
    const host = observation.hosts[name];
    if (host?.reach !== "unreachable") continue;
    // A host that answers but refuses access (a key, a password, sudo) is not left out: the operator has to fix that.
    const severity = isHostDown(host.error.code) ? "degraded" : "refuse";
    const { code, message, advice, details } = host.error;
    const { expected, found } = details;
    problems.push({ code, member: name, message, severity, ...advice, expected, found });
  }
  return problems;
}
