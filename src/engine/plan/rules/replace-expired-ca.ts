/**
 * An expired CA is replaced without phases: members that trust only that CA accept no new connection any more. There is
 * no quorum to protect, so the next CA signs at once, and the members stop together.
 */
import { factsAbout, type Facts } from "../../observe/facts.ts";
import { includesAll, loadedCas } from "../../observe/trusted-cas.ts";
import type { MemberSpec } from "../../../cluster-file/spec.ts";
import type { PlanRequest, Rule } from "../request.ts";
import { replacesExpiredCa } from "../trust-phase.ts";

/** Members that run, and have not loaded the CA that replaces an expired one. */
export function strandedMembers(request: PlanRequest, now: Facts): readonly MemberSpec[] {
  if (!replacesExpiredCa(request, now)) return [];
  const { first = [], desired = [] } = request.trustAnchors ?? {};
  return request.spec.members.filter((member) => {
    const facts = factsAbout(now, member);
    return facts.process === "up" && !includesAll(loadedCas(facts, first) ?? desired, desired);
  });
}

/** Their new certificates are installed by now. The rules for stopped members start them again. */
export const stopStranded: Rule = (request, now) => ({
  title: "stop the members that trust only the expired CA",
  steps: strandedMembers(request, now).map(({ name, unit }) => ({ kind: "stop-member", member: name, unit })),
});
