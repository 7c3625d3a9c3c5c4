/** Adds what the members' ports have shown to the evidence of their status. */
import type { UsageEvidence } from "../../engine/diagnosis/evidence/api-evidence.ts";
import type {
  ClusterEvidence,
  MemberEvidence,
  SourceReport,
} from "../../engine/diagnosis/evidence/cluster-evidence.ts";

export interface Details {
  readonly members: readonly MemberEvidence[];
  readonly usage?: UsageEvidence | undefined;
  readonly sources: readonly SourceReport[];
}

/** @param evidence has the same members, with more known about their status, such as the result of a read */
export function withDetails(evidence: ClusterEvidence, details: Details): ClusterEvidence {
  const members = evidence.members.map((member): MemberEvidence => {
    const detailed = details.members.find(({ name }) => name === member.name);
    if (detailed === undefined) return member;
    const { metrics, served, lost, peerPortAnswers } = detailed;
    const { settings = detailed.settings, configFile = detailed.configFile } = member;
    const known = { ...member, metrics, served, lost, peerPortAnswers, settings, configFile };
    if (member.api?.state !== "serving" || detailed.api?.state !== "serving") return known;
    const { read, connectedTo } = member.api;
    return {
      ...known,
      api: { ...detailed.api, read, connectedTo: detailed.api.connectedTo ?? connectedTo },
    };
  });
  return { ...evidence, members, usage: details.usage, sources: [...evidence.sources, ...details.sources] };
}
