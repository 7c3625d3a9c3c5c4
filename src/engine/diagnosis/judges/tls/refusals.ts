/** Members that refuse each other's certificates. The one that dials checks first, and logs why. */
import type { ClusterEvidence } from "../../evidence/cluster-evidence.ts";
import type { Reason } from "../../evidence/log/patterns/peer-failure.ts";
import type { Finding } from "../../finding.ts";
import { failedLinks, linkLine, type FailedLink } from "../peers/failed-links.ts";
import { lackOfQuorum, outageOf, type Outage } from "../peers/outage.ts";

/** Those that last, or else those that are over. */
export function refusals(evidence: ClusterEvidence, reason: Reason): FailedLink[] {
  const links = failedLinks(evidence, reason);
  const lasting = links.filter(({ isOver }) => !isOver);
  return lasting.length > 0 ? lasting : links;
}

type Common = Outage & Pick<Finding, "members" | "evidence" | "explains">;

export function aboutRefusals(evidence: ClusterEvidence, members: string[], links: readonly FailedLink[]): Common {
  const ends = links.flatMap(({ from, to }) => [from.name, to.name]);
  return {
    ...outageOf(evidence, members, links),
    members,
    evidence: links.slice(0, 1).map(linkLine),
    explains: [...lackOfQuorum, { id: "certificate-refused", members: [...members, ...ends] }],
  };
}

/** @returns the date that a certificate has, in Go's error about it, in milliseconds since the epoch; else NaN */
export const dateIn = (error: string): number => Date.parse(/ is (?:after|before) ([\dT:-]+Z)/.exec(error)?.[1] ?? "");

export const timeText = (at: number): string => `${new Date(at).toISOString().slice(0, 16).replace("T", " ")} UTC`;
