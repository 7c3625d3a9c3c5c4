/** A member whose name does not resolve on another host could not be dialled from there, and would stay cut off. */
import { again, byHand, joined, namesText } from "../../../base/errors/advice.ts";
import type { MemberSpec } from "../../../cluster-file/spec.ts";
import { adviceFor } from "../../../platforms/of-cluster.ts";
import type { HazardContext } from "../hazards.ts";
import type { Problem } from "../plan.ts";

/** By host name: the members whose hosts do not resolve it. A host that could not be asked is not among them. */
export type UnresolvedNames = Readonly<Record<string, readonly string[]>>;

export function nameProblems({ spec, goal, unresolved = {} }: HazardContext, { name, peer }: MemberSpec): Problem[] {
  const hosts = unresolved[peer.address] ?? [];
  if (hosts.length === 0) return [];
  const where = `the ${hosts.length === 1 ? "host" : "hosts"} of ${namesText(hosts)}`;
  const message = `the name ${peer.address}, at which the members are to reach ${name}, does not resolve on ${where}`;
  const advice = adviceFor(
    spec,
    byHand`add ${peer.address} to DNS, or to /etc/hosts on ${where}`,
    again,
    joined("; ", byHand`or give ${name} an IP address in the cluster file`),
  );
  // The survivor of a recovery serves before any member joins.
  const severity = goal === "recovered" ? "warn" : "refuse";
  return [{ code: "E_NAME_UNRESOLVED", member: name, message, severity, ...advice }];
}
