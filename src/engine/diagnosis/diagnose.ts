/** Runs every judge on the evidence, and decides the answer. Pure. */
import { instructionsFor } from "../../platforms/instructions.js";
import { cautionsIn } from "./cautions.js";
import { earned } from "./certainty.js";
import type { ClusterEvidence, SourceReport } from "./evidence/cluster-evidence.js";
import { namesIn } from "./judges/of-observed.js";
import { withoutEffectsOfLoss } from "./members/after-loss.js";
import { platformOf, siteOf } from "./site-of.js";
import { stateOf, summaryOf } from "./state.js";
import type { Diagnosis } from "./diagnosis.js";
import { everyJudge } from "./judges/every-judge.js";
import type { Finding, Judge } from "./finding.js";
import { findingsIn, ranked, withoutConsequences, withoutGeneral } from "./rank.js";
import { withRestartsLast } from "./restart-last.js";
import { withSavedCauses } from "./saved-causes.js";
import { stepToKnowMore, unexplainedSigns } from "./unexplained.js";
import { unusedLines } from "./unused-lines.js";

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
