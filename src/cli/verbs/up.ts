/** `quorate up`: create or change the cluster as the file says, and check that it is healthy. */
import { invariant } from "../../base/errors/errors.ts";
import { up } from "../../jobs/up/up.ts";
import type { Question } from "../../jobs/run/consent.ts";
import { followChange } from "../follow-change.ts";
import { declarePlanning, type PlanningFlags } from "../planning-flags.ts";
import { printProof } from "../prove.ts";
import { demandSavedPlan } from "../saved-plan.ts";
import { declareChange, examples, notes, type ChangeOptions, type Verb } from "../verb.ts";
import { contextOf } from "../world.ts";
import { printWayBack } from "../print-result.ts";

interface UpOptions extends PlanningFlags, ChangeOptions {
  readonly plan?: string;
  readonly skipHostChecks?: boolean;
}

export const verb: Verb = {
  declare(command) {
    declareChange(command).option(
      "--plan <file>",
      "apply without asking, if the plan is the one that `plan --json` wrote",
    );
    command.option("--skip-host-checks", "do not try the ports before a member's first start");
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

  async run(session, _args, options: UpOptions) {
    const context = contextOf(session, options);
    const saved = options.plan;
    const following = followChange(session, context, options);
    async function confirmSaved(path: string, { plan }: Question): Promise<boolean> {
      invariant(plan !== undefined, "up asks only about plans");
      await demandSavedPlan(session, path, plan);
      return true;
    }
    const confirm = saved === undefined ? following.confirm : (question: Question) => confirmSaved(saved, question);
    const result = await up(context, { ...options, ...following, confirm });
    printWayBack(session, result);
    return printProof(session, result);
  },
};
