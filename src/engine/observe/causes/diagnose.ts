/** Runs every judge on the evidence, and decides the answer. Pure. */
import type { ClusterEvidence } from "../evidence/cluster-evidence.js";
import type { Cause, ClusterVerdict } from "../verdict/verdict.js";
import type { Diagnosis } from "./diagnosis.js";
import { everyJudge } from "./every-judge.js";
import type { Finding, Judge } from "./finding.js";
import { withKubeadmStep } from "./nodes/kubeadm-steps.js";
import { notOffered } from "./not-offered.js";
import { isOutage, ranked, withoutConsequences } from "./rank.js";
import { stepToKnowMore, unexplainedSigns } from "./unexplained.js";
import { verdictCauseNamed } from "./verdict-causes.js";

export function diagnose(evidence: ClusterEvidence, judges: readonly Judge[] = everyJudge): Diagnosis {
  const usual = judges.flatMap((one) => one.judge(evidence).map((found): Finding => ({ id: one.id, ...found })));
  const judged = evidence.access.isKubeadm === true ? usual.map(withKubeadmStep) : usual;
  const found = [...judged, ...ofVerdict(evidence.verdict, judged, judges)];
  const all = withoutConsequences(found);
  const faults = all.filter(isFault);
  const findings = ranked(faults.filter(lasts));
  const obstacles = all.filter(({ onlyQuorate }) => onlyQuorate === true);
  const unexplained = unexplainedSigns(evidence, found.filter(isFault).filter(lasts));
  const answer = { findings, unexplained, obstacles };
  const state = stateOf(evidence, answer);
  const needsMore = unexplained.length > 0 || (state === "not-examined" && obstacles.length === 0);
  return {
    state,
    summary: summaryOf(evidence, state, answer),
    findings,
    past: faults.filter(({ isPast }) => isPast === true).sort((a, b) => (b.until ?? 0) - (a.until ?? 0)),
    notes: all.filter(({ impact, onlyQuorate }) => impact === "note" && onlyQuorate !== true),
    unexplained,
    obstacles,
    next: needsMore ? stepToKnowMore(evidence) : undefined,
    notSeen: [
      ...evidence.sources.filter((source) => source.state !== "read" || source.why !== undefined),
      ...notOffered(evidence),
    ],
  };
}

const isFault = ({ impact, onlyQuorate }: Finding): boolean => impact !== "note" && onlyQuorate !== true;
const lasts = ({ isPast }: Finding): boolean => isPast !== true;

/** The judges have seen at least as much as the verdict, so theirs is the finding that is kept. */
function ofVerdict(
  verdict: ClusterVerdict | undefined,
  judged: readonly Finding[],
  judges: readonly Judge[],
): Finding[] {
  if (verdict === undefined) return [];
  const lasting = judged.filter(lasts);
  const isReplaced = ({ id, members }: Cause): boolean => {
    const known = verdictCauseNamed(id);
    if (known === undefined) return judges.some((judge) => judge.id === id);
    if (known.isOnlySign === true) return true;
    const better = lasting.filter((other) => other.id === id || (known.isGeneral === true && isOutage(other)));
    return members.every((member) => better.some((other) => other.members.includes(member)));
  };
  return verdict.causes
    .filter((cause) => !isReplaced(cause))
    .map((cause): Finding => ({
      ...cause,
      symptom: verdict.summary,
      impact: verdict.state === "down" || verdict.unreachable === true ? "down" : "member",
      certainty: verdictCauseNamed(cause.id)?.isCertain === true ? "certain" : "likely",
      explains: verdictCauseNamed(cause.id)?.explains?.map((id) => ({ id, members: cause.members })),
      restoreIsUseless: verdictCauseNamed(cause.id)?.restoreIsUseless,
    }));
}

type Answer = Pick<Diagnosis, "findings" | "unexplained" | "obstacles">;

function stateOf(
  { verdict, members, sources }: ClusterEvidence,
  { findings, unexplained }: Answer,
): Diagnosis["state"] {
  if (unexplained.length > 0 && findings.every(({ impact }) => impact === "risk")) return "not-known";
  if (findings.length > 0) return "findings";
  if (verdict !== undefined) return verdict.state === "healthy" ? "healthy" : "not-examined";
  const isRead = members.some(
    ({ log, data, host }) => (log?.lines ?? 0) > 0 || data?.files !== undefined || host?.state === "reached",
  );
  return isRead && sources.every(({ state }) => state !== "failed") ? "no-findings" : "not-examined";
}

function summaryOf({ verdict, sources }: ClusterEvidence, state: Diagnosis["state"], answer: Answer): string {
  if (state === "findings") return answer.findings[0]?.symptom ?? "";
  if (state === "no-findings") return "what was read shows no fault that lasts";
  if (state === "not-known" && (verdict === undefined || verdict.state === "healthy"))
    return "there are signs of a fault";
  if (verdict !== undefined) return verdict.summary;
  const isPartlyRead = sources.some((one) => one.state === "read") && sources.some((one) => one.state === "failed");
  return isPartlyRead ? "a source failed, and the others show no fault that lasts" : "nothing could be read";
}
