/** The signs of trouble that no finding accounts for, and how to learn more. Pure. */
import { withFlags } from "../../../base/errors/advice.js";
import type { ClusterEvidence } from "../evidence/cluster-evidence.js";
import type { ClusterVerdict } from "../verdict/verdict.js";
import type { Finding } from "./finding.js";

/** @param outages the findings that last, and keep the cluster or a member from serving */
export function unexplainedSigns({ verdict }: ClusterEvidence, outages: readonly Finding[]): string[] {
  return verdict === undefined ? [] : signsInVerdict(verdict, outages);
}

function signsInVerdict(verdict: ClusterVerdict, outages: readonly Finding[]): string[] {
  if (verdict.state === "healthy") return [];
  const isBlamed = (name: string): boolean =>
    outages.some(({ members }) => members.length === 0 || members.includes(name));
  // A member that answers and does not serve may only suffer from another's fault.
  const signs = verdict.members
    .filter(({ name, state }) => (state === "silent" ? !isBlamed(name) : state === "failing" && outages.length === 0))
    .map(({ name, why }) => `${name}: ${why ?? "it does not serve"}`);
  return signs.length > 0 || outages.length > 0 || verdict.state === "unknown" ? signs : [verdict.summary];
}

export function stepToKnowMore({ access, members, verdict }: ClusterEvidence): string {
  if (verdict?.state === "unknown" && verdict.next !== undefined) return verdict.next;
  const doctor = withFlags("`quorate doctor --since 1h`", access.flags);
  if (access.kind === "files") return "add the logs of the other members, and the cluster's --endpoints";
  if (members.some(({ log }) => log !== undefined)) return `see what happened when, with ${doctor}`;
  return "run doctor again with the members' logs (--logs FILE) or hosts (--ssh HOST)";
}
