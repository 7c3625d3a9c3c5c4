/**
 * A plan that installs certificates gives the hosts the CA of this machine's records. If the hosts have another one,
 * the records may be from before a rotation: the dropped CA would let its clients in again, and shut the present ones
 * out. The hosts' files decide, since the members may be stopped.
 */
import { byHand, namesText, quorate, withBlank } from "../../../base/errors/advice.ts";
import type { Remedy } from "../../../base/errors/remedy.ts";
import { everyone, type MemberSpec } from "../../../cluster-file/spec.ts";
import { adviceFor } from "../../../platforms/of-cluster.ts";
import { reachableHost } from "../../observe/observation.ts";
import type { HazardContext } from "../hazards.ts";
import { refuse, type Plan, type Problem } from "../plan.ts";
import { hasHostWithOwnCa, predatesOwnCa } from "./earlier-ca.ts";
import { isPeerCaChanged, newestRecords } from "./trust.ts";

export function otherCaHazards(context: HazardContext, { stages }: Plan): Problem[] {
  const { spec, observation } = context;
  const installed = stages.flatMap(({ steps }) => steps.filter(({ kind }) => kind === "install-trust"));
  const withOtherCa = everyone(spec).filter(({ name }) => observation.trust[name]?.foreignCa === true);
  if (installed.length === 0 || withOtherCa.length === 0) return [];
  const ahead = membersAheadOfRecords(context, withOtherCa);
  if (ahead.length > 0) return ahead.map((member) => refusal(context, member));
  const isReplaced = ({ name }: MemberSpec): boolean => installed.some(({ member }) => member === name);
  const changed = hasHostWithOwnCa(context) ? withOtherCa.filter(isReplaced) : withOtherCa;
  return changed.length === 0 ? [] : [warning(context, changed)];
}

/** @returns the members whose CA shows that this machine's records are out of date */
function membersAheadOfRecords(context: HazardContext, withOtherCa: readonly MemberSpec[]): MemberSpec[] {
  const { spec, observation, facts, recordedClusterId } = context;
  // A machine without records of the cluster, or without a CA, has nothing that could be out of date.
  if (recordedClusterId === undefined || (observation.trustAnchors?.desired.length ?? 0) === 0) return [];
  const unexplained = withOtherCa.filter(
    (member) => isOfCluster(context, member) && !isChangeAsked(context, member) && !predatesOwnCa(context, member),
  );
  if (!hasHostWithOwnCa(context)) return unexplained;
  // Beside hosts that agree with the records, a stopped member has only missed a rotation, and needs its repair.
  return unexplained.filter((member) => spec.members.includes(member) && facts.members[member.name]?.process === "up");
}

/** What another cluster has left on a host says nothing about the CA of this one. */
function isOfCluster({ request, observation, facts }: HazardContext, { name }: MemberSpec): boolean {
  const data = reachableHost(observation, name)?.data;
  if (data?.kind !== "member") return facts.members[name]?.occupied !== true;
  return data.clusterId === facts.formed || request.restoration?.own.includes(data.clusterId) === true;
}

/** A new CA for peers, and the successor of a supplied CA that has expired, are installed on stopped members. */
function isChangeAsked(context: HazardContext, member: MemberSpec): boolean {
  const { spec, observation } = context;
  const hasExpired = spec.tls?.ca.kind === "given" && observation.trust[member.name]?.caExpired === true;
  return hasExpired || isPeerCaChanged(context, member);
}

function refusal({ spec, observation }: HazardContext, { name }: MemberSpec): Problem {
  const reasons = observation.trust[name]?.reasons.join("; ") ?? "";
  const message = `${name} has certificates of a CA that is not in this machine's records: ${reasons}`;
  const remedy: Remedy =
    spec.tls?.ca.kind === "given"
      ? byHand`name the CA that the hosts have under \`tls.ca\`; after the members serve, ${quorate("up")} can change to another one`
      : newestRecords(spec);
  return refuse("E_TRUST_REPLACED", name, message, adviceFor(spec, remedy));
}

function warning({ spec }: HazardContext, members: readonly MemberSpec[]): Problem {
  const names = namesText(members.map(({ name }) => name));
  const have = members.length === 1 ? "has" : "have";
  const message = `this changes the CA: ${names} ${have} certificates of a CA that is not in this machine's records`;
  const remedy = byHand`a client with a certificate of that CA will be refused; give it the new ca.pem, and a new certificate from ${withBlank(quorate("certs", "issue", "NAME"))}`;
  return { code: "E_TRUST_REPLACED", member: undefined, message, severity: "warn", ...adviceFor(spec, remedy) };
}
