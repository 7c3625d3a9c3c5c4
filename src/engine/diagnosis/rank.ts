/** Asks the judges, leaves out the findings that others explain, and puts the likeliest root cause first. Pure. */
import { instructionsFor } from "../../platforms/instructions.ts";
import type { ClusterEvidence } from "./evidence/cluster-evidence.ts";
import type { Finding, Judge } from "./finding.ts";
import { withLoss } from "./loss.ts";
import { withTriage } from "./members/advised-repair.ts";
import { withoutRefused } from "./refused-repair.ts";
import { siteOf } from "./site-of.ts";
import { withWritableDisks } from "./room-first.ts";
import { afterUnfinished } from "./unfinished-first.ts";

export function findingsIn(evidence: ClusterEvidence, judges: readonly Judge[]): Finding[] {
  const site = siteOf(evidence);
  return judges.flatMap((one) =>
    one.judge(evidence).map((judged): Finding => {
      const remedies = judged.isPast === true ? judged.remedies : withTriage(judged.remedies, evidence);
      const isKept = remedies === judged.remedies;
      const found = withLoss(isKept ? judged : { ...judged, remedies, restoreIsUseless: undefined }, evidence);
      const possible = judged.isPast === true ? found.remedies : withWritableDisks(found.remedies, evidence);
      const accepted = afterUnfinished(withoutRefused(possible, evidence), evidence, site);
      return { id: one.id, ...found, ...instructionsFor(accepted, site) };
    }),
  );
}

const impacts: readonly Finding["impact"][] = ["down", "member", "slow", "risk", "note"];
const certainties: readonly Finding["certainty"][] = ["certain", "likely", "possible"];

/** Findings that explain each other all stay, so that no fault is lost between them. */
export function withoutConsequences(findings: readonly Finding[], judges: readonly Judge[]): Finding[] {
  const isExplained = (effect: Finding): boolean =>
    findings.some((cause) => explains(cause, effect) && !explains(effect, cause)) ||
    isExplainedJointly(effect, findings) ||
    isCovered(effect, findings, ({ id }) => judgeOf(id, judges)?.leadsTo?.includes(effect.id) === true);
  return findings.filter((finding) => !isExplained(finding));
}

/** Leaves out what says only that members fail, where other findings say why each of them does. */
export function withoutGeneral(findings: readonly Finding[], judges: readonly Judge[]): Finding[] {
  const saysWhy = (cause: Finding): boolean => isOutage(cause) && judgeOf(cause.id, judges)?.leadsTo === undefined;
  const hasBetter = findings.some(
    ({ id, isPast, impact }) => isPast !== true && impact !== "note" && judgeOf(id, judges)?.isLastResort !== true,
  );
  return findings.filter((finding) => {
    const { isGeneral, isOnlySign, isLastResort, outranksGuesses } = judgeOf(finding.id, judges) ?? {};
    if (isLastResort === true) return !hasBetter && !findings.some(({ isPast }) => isPast === true);
    const causes = outranksGuesses === true ? findings.filter(({ certainty }) => certainty !== "possible") : findings;
    return isOnlySign !== true && !(isGeneral === true && isCovered(finding, causes, saysWhy));
  });
}

const judgeOf = (id: string, judges: readonly Judge[]): Judge | undefined => judges.find((judge) => judge.id === id);

/** Each of its members has another finding that lasts, and is of this sort. */
function isCovered(effect: Finding, findings: readonly Finding[], isCause: (finding: Finding) => boolean): boolean {
  const causes = findings.filter((cause) => cause !== effect && cause.isPast !== true && isCause(cause));
  const covered = causes.flatMap(({ members }) => members);
  return effect.members.length > 0 && effect.members.every((name) => covered.includes(name));
}

/** A finding about several members is a consequence also when each of them has a cause of its own. */
function isExplainedJointly(effect: Finding, findings: readonly Finding[]): boolean {
  const causes = findings.filter((cause) => effect.explains?.some(({ id }) => id === cause.id) !== true);
  const hasCause = (name: string): boolean => causes.some((cause) => explains(cause, effect, [name]));
  return effect.members.length > 1 && effect.members.every(hasCause);
}

/** What is over may have left a fault that lasts, and that still needs its own repair. */
function explains(cause: Finding, effect: Finding, about: readonly string[] = effect.members): boolean {
  if (cause === effect || (cause.isPast === true && effect.isPast !== true)) return false;
  return (cause.explains ?? []).some(
    ({ id, members }) => id === effect.id && about.every((member) => members?.includes(member) ?? true),
  );
}

/** A fault that fails requests comes before a risk, even if it is only possible. Ties keep their order. */
export function ranked(findings: readonly Finding[], judges: readonly Judge[] = []): Finding[] {
  const sorted = findings.toSorted(
    (a, b) =>
      Number(judgeOf(b.id, judges)?.isFirst === true) - Number(judgeOf(a.id, judges)?.isFirst === true) ||
      tierOf(a) - tierOf(b) ||
      impacts.indexOf(a.impact) - impacts.indexOf(b.impact) ||
      certainties.indexOf(a.certainty) - certainties.indexOf(b.certainty),
  );
  const firstSlow = sorted.findIndex(({ id, impact }) => impact === "slow" || id === "too-little-cpu");
  if (firstSlow < 0) return sorted;
  const isUrgent = ({ id }: Finding): boolean => judgeOf(id, judges)?.outranksSlowness === true;
  const rest = sorted.slice(firstSlow);
  return [...sorted.slice(0, firstSlow), ...rest.filter(isUrgent), ...rest.filter((one) => !isUrgent(one))];
}

function tierOf({ impact, certainty }: Finding): number {
  if (impact === "risk" || impact === "note") return 2;
  return certainty === "possible" ? 1 : 0;
}

/** It keeps the cluster or a member from serving. */
export const isOutage = ({ impact }: Finding): boolean => impact === "down" || impact === "member";
