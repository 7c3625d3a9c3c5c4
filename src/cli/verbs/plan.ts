/** `quorate plan`: what `up` would do. */
import { textOn } from "../../engine/observe/observation.ts";
import { isEmpty, isOverride, refused } from "../../engine/plan/plan.ts";
import { plan } from "../../jobs/up/plan.ts";
import { planLines } from "../../render/plan-text.ts";
import { planJson } from "../../render/run-json.ts";
import { declarePlanning, type PlanningFlags } from "../planning-flags.ts";
import { exit } from "../session.ts";
import { surveyView } from "../survey-view.ts";
import { examples, type Verb } from "../verb.ts";
import { contextOf } from "../world.ts";

interface PlanOptions extends PlanningFlags {
  readonly diff?: boolean;
}

export const verb: Verb = {
  declare(command) {
    command.option("--no-diff", "do not show file diffs");
    declarePlanning(command);
    examples(command, [
      ["quorate plan", "stage by stage, host by host, with file diffs"],
      ["quorate plan --verbose", "also each new unit, and the steps of each member"],
      ["quorate plan --json", "the plan as data"],
      ["quorate plan >/dev/null; echo $?", "0: nothing to do, 2: changes, 1: failure"],
    ]);
  },

  async run(session, _args, options: PlanOptions) {
    const {
      survey,
      plan: planned,
      digest,
    } = await plan(contextOf(session, options), { ...options, onEvent: surveyView(session) });
    const { versionSource, observation } = survey;
    session.answer({ ...planJson(planned), versionSource, digest });
    const textOf = (member: string, path: string): string | undefined => textOn(observation.hosts[member], path);
    const shown = { ...session.layout, versionSource, textOf: options.diff === false ? undefined : textOf };
    session[refused(planned) ? "note" : "print"](...planLines(planned, shown));
    if (refused(planned)) return exit.trouble;
    if (!isEmpty(planned)) return exit.changes;
    const left = planned.problems.filter(({ severity }) => severity === "degraded");
    if (left.length === 0) return exit.done;
    return left.every(isOverride) ? exit.changes : exit.trouble;
  },
};
