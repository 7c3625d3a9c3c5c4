/** Adapts a repair to the owner's start script, so that its result looks to the script like a restart. */
import { updateSpoilsLearner } from "../../../base/versions/learner-update.ts";
import { factsAbout, type Facts } from "../../observe/facts.ts";
import { canAddVoter, quorum } from "../../observe/quorum.ts";
import type { Step } from "../../steps/kinds.ts";
import type { PlanRequest, Rule } from "../request.ts";

export const suitingScripts =
  (rule: Rule): Rule =>
  (request, now) => {
    const stage = rule(request, now);
    if (stage === undefined || request.spec.startScripts === undefined) return stage;
    const steps = stage.steps.map((step) => suited(step, request, now));
    const voter = steps.find((step) => step.kind === "add-member" && step.asVoter === true);
    return { ...stage, steps, ...(voter && { title: `${voter.member} joins as a voter` }) };
  };

function suited(step: Step, { spec, version }: PlanRequest, now: Facts): Step {
  const script = spec.startScripts?.[step.member];
  if (script === undefined) return step;
  const { notes } = script;
  const updates = updateSpoilsLearner(version) ? script.updatesMember : "no";
  const { learner, listed } = factsAbout(now, { name: step.member });
  switch (step.kind) {
    case "add-member":
      if (script.sparesSecondMember === true && quorum(now).voters === 1) return { ...step, isSpared: true };
      return (updates === "yes" || updates === "perhaps") && canAddVoter(now) ? { ...step, asVoter: true } : step;
    case "start-member": {
      const isLearner = learner || (listed === "absent" && step.bootstrap !== undefined);
      if (notes.length === 0) return step;
      if (script.failsOnId === true) return { ...step, notes, removesId: true };
      return { ...step, notes, ...(updates === "by-note" && isLearner && { withholdsId: true }) };
    }
    case "promote-member":
      return updates === "by-note" ? { ...step, notes: notes.filter(({ holds }) => holds === "member-id") } : step;
    default:
      return step;
  }
}

/** Such a script would add its member again as soon as the repair has removed it. */
export const stopJoiningScript: Rule = ({ spec, upkeep }, now) => ({
  title: `stop ${upkeep?.rebuild}, whose start script changes the member list`,
  steps: spec.members
    .filter((member) => {
      const { process, serving, listed, learner, reachable } = factsAbout(now, member);
      const isFailing = reachable === "yes" && process !== "stopped" && serving !== "yes";
      const joins = member.name === upkeep?.rebuild && spec.startScripts?.[member.name]?.joinsByItself === true;
      return joins && isFailing && listed !== "absent" && !learner;
    })
    .map(({ name, unit }): Step => ({ kind: "stop-member", member: name, unit })),
});
