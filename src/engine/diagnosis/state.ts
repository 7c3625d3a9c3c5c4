/** The state of a diagnosis, and its summary. Pure. */
import type { Diagnosis } from "./diagnosis.ts";
import type { ClusterEvidence, MemberEvidence } from "./evidence/cluster-evidence.ts";
import { eventsOf, linesIn } from "./judges/log-events.ts";
import { hasOnlyStrays } from "./judges/stray-endpoints.ts";

type Answer = Pick<Diagnosis, "findings" | "unexplained" | "obstacles">;

const fewestLines = 10;

/** A few lines without a warning say nothing about the others, unless they show that the member has served. */
const isTelling = (member: MemberEvidence): boolean =>
  (member.log?.lines ?? 0) - (member.log?.skipped ?? 0) >= fewestLines ||
  eventsOf(member, "ready", "became-leader").length > 0 ||
  linesIn(eventsOf(member, "compaction")) > 1;

export function stateOf(evidence: ClusterEvidence, { findings, unexplained }: Answer): Diagnosis["state"] {
  const { verdict, members, sources } = evidence;
  if (unexplained.length > 0 && findings.every(({ impact }) => impact === "risk")) return "not-known";
  if (findings.length > 0) return "findings";
  if (verdict !== undefined) return verdict.state === "healthy" || hasOnlyStrays(evidence) ? "healthy" : "not-examined";
  const isRead = members.some(
    (member) => isTelling(member) || member.data?.files !== undefined || member.host?.state === "reached",
  );
  return isRead && sources.every(({ state }) => state !== "failed") ? "no-findings" : "not-examined";
}

export function summaryOf(
  { verdict, sources, members }: ClusterEvidence,
  state: Diagnosis["state"],
  answer: Answer,
): string {
  if (state === "findings") return answer.findings[0]?.symptom ?? "";
  if (state === "no-findings") return "what was read shows no fault that lasts";
  if (state === "not-known" && (verdict === undefined || verdict.state === "healthy"))
    return "there are signs of a fault";
  if (verdict !== undefined) return verdict.summary;
  if (!members.some(isTelling) && members.some(({ log }) => (log?.lines ?? 0) > 0))
    return "the log is too short to tell";
  const isPartlyRead = sources.some((one) => one.state === "read") && sources.some((one) => one.state === "failed");
  return isPartlyRead ? "a source failed, and the others show no fault that lasts" : "nothing could be read";
}
