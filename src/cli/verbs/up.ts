/** `quorate up`: create or change the cluster as the file says, and check that it is healthy. */
import { demandConsent } from "../ask.js";
import { planAndApply } from "../plan-and-apply.js";
import { declarePlanning, planningOf, type PlanningFlags } from "../planning-flags.js";
import { prove } from "../prove.js";
import { demandSavedPlan } from "../saved-plan.js";
import { declareChange, examples, notes, type ChangeOptions, type Verb } from "../verb.js";
import { inWorld } from "../world.js";

interface UpOptions extends PlanningFlags, ChangeOptions {
  readonly plan?: string;
}

export const verb: Verb = {
  declare(command) {
    declareChange(command).option(
      "--plan <file>",
      "apply without asking, if the plan is the one that `plan --json` wrote",
    );
    declarePlanning(command, "make");
    examples(command, [
      ["quorate up", "show the plan, ask, apply it, check the cluster"],
      ["quorate up --yes", "without asking, for scripts"],
      ["quorate plan --json > plan.json; quorate up --plan plan.json", "exactly the plan that was reviewed"],
      ["quorate up --yes --json", "one event per line, as JSON"],
      ["quorate up --move-aside etcd2", "rename a data directory that belongs to another cluster"],
    ]);
    notes(
      command,
      "Exit codes: 0 the cluster is as the file says, 1 failure, 3 partly done (a host is unreachable), 130 interrupted.",
    );
  },

  run: (session, _args, options: UpOptions) =>
    inWorld(session, { ...options, judge: true }, async (spec, world) => {
      const { code } = await planAndApply(session, spec, world, {
        ...{ goal: "running", planning: planningOf(spec, options), steal: options.stealLock },
        consent: (plan) =>
          options.plan === undefined
            ? demandConsent(session, `Apply this plan to cluster "${plan.cluster}"?`, options)
            : demandSavedPlan(session, options.plan, plan),
      });
      return prove(session, spec, world, code);
    }),
};
