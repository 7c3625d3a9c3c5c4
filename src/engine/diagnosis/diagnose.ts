/** Runs every judge on the evidence, and decides the answer. Pure. */
import { instructionsFor } from "../../platforms/instructions.ts";
import { cautionsIn } from "./cautions.ts";
import { earned } from "./certainty.ts";
import type { ClusterEvidence, SourceReport } from "./evidence/cluster-evidence.ts";
import { namesIn } from "./judges/of-observed.ts";
import { withoutEffectsOfLoss } from "./members/after-loss.ts";
import { platformOf, siteOf } from "./site-of.ts";
import { stateOf, summaryOf } from "./state.ts";
import type { Diagnosis } from "./diagnosis.ts";
import { everyJudge } from "./judges/every-judge.ts";
import type { Finding, Judge } from "./finding.ts";
import { findingsIn, ranked, withoutConsequences, withoutGeneral } from "./rank.ts";
import { withRestartsLast } from "./restart-last.ts";
import { withSavedCauses } from "./saved-causes.ts";
import { stepToKnowMore, unexplainedSigns } from "./unexplained.ts";
import { unusedLines } from "./unused-lines.ts";

export function diagnose(evidence: ClusterEvidence, judges: readonly Judge[] = everyJudge): Diagnosis {
  const judged = withSavedCauses(evidence, findingsIn(evidence, judges), judges);
  const found = withoutGeneral(judged, judges);
  const unexplainedOn = namesIn(evidence.members.filter((one) => unusedLines(evidence, one, found).length > 0));
  const roots = withoutConsequences(withoutEffectsOfLoss(found, evidence), judges);
  const doubts = { findings: roots.filter(isFault).filter(lasts), unexplainedOn };
  const all = roots.map((finding) => (lasts(finding) ? earned(finding, evidence, doubts) : finding));
  const faults = all.filter(isFault);
  const findings = withRestartsLast(ranked(faults.filter(lasts), judges), siteOf(evidence));
  const obstacles = all.filter(({ onlyQuorate }) => onlyQuorate === true);
  const unexplained = unexplainedSigns(evidence, found);
  const answer = { findings, unexplained, obstacles };
  const state = stateOf(evidence, answer);
  const needsMore = unexplained.length > 0 || (state === "not-examined" && obstacles.length === 0);
  const cautions = cautionsIn(evidence);
  return {
    state,
    summary: summaryOf(evidence, state, answer),
    platform: platformOf(evidence).id,
    ...(cautions.length > 0 && { cautions }),
    findings,
    past: faults.filter(({ isPast }) => isPast === true).sort((a, b) => (b.until ?? 0) - (a.until ?? 0)),
    notes: all.filter(({ impact, onlyQuorate }) => impact === "note" && onlyQuorate !== true),
    unexplained,
    obstacles,
    ...(needsMore && instructionsFor(stepToKnowMore(evidence), siteOf(evidence))),
    notSeen: [
      ...evidence.sources.filter((source) => source.state !== "read" || source.why !== undefined),
      ...notOffered(evidence),
    ],
  };
}

const isFault = ({ impact, onlyQuorate }: Finding): boolean => impact !== "note" && onlyQuorate !== true;
const lasts = ({ isPast }: Finding): boolean => isPast !== true;

/** The kinds of source to which the operator gave no way. */
function notOffered({ sources, verdict }: ClusterEvidence): SourceReport[] {
  const lacks = (kind: SourceReport["kind"]): boolean =>
    sources.every((source) => source.kind !== kind || source.client !== undefined);
  const lacking: SourceReport["kind"][] = (["log", "host"] as const).filter(lacks);
  const noLog = sources.some(({ kind }) => kind === "log") ? "no log of etcd itself" : "no --logs";
  const why = lacking.map((kind) => (kind === "log" ? noLog : "no --ssh")).join(", ");
  if (verdict !== undefined || !lacks("api")) return lacking.map((kind) => ({ kind, state: "skipped", why }));
  const withoutApi = ["no --endpoints", ...(lacking.length > 0 ? [why] : [])].join(", ");
  return (["api", "metrics", ...lacking] as const).map((kind) => ({ kind, state: "skipped", why: withoutApi }));
}
