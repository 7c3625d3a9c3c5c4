/** No start or restart of a member is advised before the steps of another finding that this start needs. Pure. */
import { byHand, namesText, quorate } from "../../base/errors/advice.ts";
import type { Way } from "../../base/errors/instructions.ts";
import type { Remedy } from "../../base/errors/remedy.ts";
import { instructionsFor, wayAt } from "../../platforms/instructions.ts";
import type { Site } from "../../platforms/site.ts";
import type { Finding } from "./finding.ts";
import { isOutage } from "./rank.ts";

/**
 * Orders ranked findings so that their steps can be followed from the top. What a start needs moves ahead of the finding
 * that advises the start. Where that would put a risk before an outage, or where two findings need each other, the
 * earlier one loses its start.
 */
export function withRestartsLast(findings: readonly Finding[], site: Site): Finding[] {
  const way = wayAt(site);
  const obstaclesTo = (remedy: Remedy, others: readonly Finding[]): Finding[] =>
    others.filter((other) => isNeededForStart(other) && startsOneOf(remedy, other.members, way));
  const ordered: Finding[] = [];
  const placed = new Set<Finding>();
  function place(finding: Finding): void {
    if (placed.has(finding)) return;
    placed.add(finding);
    const peers = findings.filter((other) => other !== finding && other.impact === finding.impact);
    const isDisturbing = finding.remedies.some((remedy) => obstaclesTo(remedy, peers).length > 0);
    // One round of edits on all members comes before one round of restarts.
    if (isDisturbing) peers.filter(isNeededForStart).forEach(place);
    ordered.push(finding);
  }
  findings.forEach(place);
  function withoutEarlyStarts(finding: Finding, later: readonly Finding[]): Finding {
    const start = finding.remedies.find((remedy) => obstaclesTo(remedy, later).length > 0);
    if (start === undefined) return finding;
    return withoutEarlyStarts(endingBefore(finding, start, obstaclesTo(start, later), site), later);
  }
  return ordered.map((finding, index) => withoutEarlyStarts(finding, ordered.slice(index + 1)));
}

const editKinds: ReadonlySet<Remedy["kind"]> = new Set([
  "edit-files",
  "set-flags",
  "remove-flags",
  "remove-variables",
  "set-version",
]);

/** Whether a start of its members fails until its steps are done. A cause that is only possible holds nothing up. */
function isNeededForStart(finding: Finding): boolean {
  if (finding.breaksRestart === true) return true;
  const hasEdit = finding.remedies.some((remedy) => editKinds.has(remedy.kind) && remedy.if === undefined);
  return hasEdit && isOutage(finding) && finding.certainty !== "possible";
}

/** Whether the remedy, or a part that the platform makes of it, starts one of these members. No names mean all. */
function startsOneOf(remedy: Remedy, names: readonly string[], way: Way): boolean {
  if (!way.applies(remedy) || remedy.kind === "repeat") return false;
  const overlaps = (started: readonly string[]): boolean =>
    names.length === 0 || started.length === 0 || started.some((name) => names.includes(name));
  if (remedy.kind === "by-hand") return remedy.restarts !== undefined && overlaps(remedy.restarts);
  if (remedy.kind === "start" || remedy.kind === "restart") return overlaps(remedy.members);
  return way.translate(remedy).some((part) => startsOneOf(part, names, way));
}

/** The finding without `start` and the rest of its branch, and with a step that leads to the obstacles. */
function endingBefore(finding: Finding, start: Remedy, obstacles: readonly Finding[], site: Site): Finding {
  const at = finding.remedies.indexOf(start);
  const names = namesText([...new Set(obstacles.flatMap(({ members }) => members))]) || "the members";
  const causes = obstacles.map(({ what }) => what.replaceAll(/[`\p{Cc}]/gu, "?")).join("; ");
  const wait = byHand`before any start of ${names}, mend this too (${causes}), and run ${quorate("doctor")} again`;
  const step: Remedy = { ...wait, if: start.if, otherwise: start.otherwise };
  const isInBranch = (remedy: Remedy): boolean => remedy.if === start.if && remedy.otherwise === start.otherwise;
  const isCommon = start.if === undefined && start.otherwise === undefined;
  const rest = isCommon ? [] : finding.remedies.slice(at).filter((remedy) => !isInBranch(remedy));
  return { ...finding, ...instructionsFor([...finding.remedies.slice(0, at), step, ...rest], site) };
}
