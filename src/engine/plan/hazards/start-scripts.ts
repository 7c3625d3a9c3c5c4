/** Warns of what a start script may do during a repair, where only a real start would show whether it does. */
import { updateSpoilsLearner } from "../../../base/versions/learner-update.ts";
import type { Step } from "../../steps/kinds.ts";
import type { Plan, Problem } from "../plan.ts";
import type { HazardContext } from "../hazards.ts";

export function startScriptHazards(context: HazardContext, { stages }: Plan): Problem[] {
  const steps = stages.flatMap((stage) => stage.steps);
  const doubts = steps.flatMap((step) => {
    const doubt = doubtAbout(step, context);
    return doubt === undefined ? [] : [{ member: step.member, doubt }];
  });
  return [...new Set(doubts.map(({ doubt }) => doubt))].map((doubt) => {
    const members = new Set(doubts.filter((one) => one.doubt === doubt).map(({ member }) => member));
    const message = `the start script of ${[...members].join(", ")} ${doubt}`;
    return { code: "E_START_SCRIPT", member: undefined, message, severity: "warn" };
  });
}

function doubtAbout(step: Step, { spec, goal, version }: HazardContext): string | undefined {
  const script = spec.startScripts?.[step.member];
  if (script === undefined) return undefined;
  if (
    step.kind === "add-member" &&
    step.asVoter !== true &&
    step.isSpared !== true &&
    script.updatesMember === "yes" &&
    updateSpoilsLearner(version)
  )
    return `may run \`member update\` on its learner, which etcd ${version} then lists as a voter although it has no vote`;
  if (step.kind !== "start-member" || script.changes.length === 0) return undefined;
  // A restore looks like a restart of all members. After a join, the member list has an entry without a name.
  const isUnlikeRestart = step.joinsByLog === true || (goal === "restored" && script.differsFromRestart);
  if (!isUnlikeRestart) return undefined;
  return `may run ${script.changes.map((change) => `\`${change}\``).join(" and ")}, although the member has its data`;
}
