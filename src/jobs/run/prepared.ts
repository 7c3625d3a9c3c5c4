/** What `prepare` gives for every job that changes a cluster. Until it is applied, the cluster is as it was. */
import type { ApplyOptions, Report } from "../../engine/apply/apply.ts";
import { isEmpty, refused, type Plan } from "../../engine/plan/plan.ts";
import type { Site } from "../../world/upkeep-world.ts";
import type { Question } from "./consent.ts";
import type { TrialResults } from "./preflight/trial.ts";
import type { ChangeResult } from "./result.ts";
import type { Survey } from "./survey/survey.ts";

interface Found {
  readonly plan: Plan;
  readonly survey: Survey;
  /** Records the cluster file as applied. A run does that by itself. */
  readonly recordFile?: () => Promise<void>;
}

/** A plan with work in it. It can be applied only while the world of its site is open. */
export interface Applicable extends Found {
  readonly kind: "plan";
  readonly site: Site;
  /** What was tried of a repair on the members' hosts. */
  readonly trials?: TrialResults | undefined;
  /** What the caller has to agree to. */
  readonly question: Question;
  /** Called once the caller agrees. */
  onConsent?(): Promise<void>;
  run(options: Pick<ApplyOptions, "command" | "listen" | "signal">): Promise<Report>;
}

/** The plan's problems have the reasons of a refusal. */
export type Prepared = Applicable | (Found & { readonly kind: "refusal" | "nothing-to-do" });

/** Stands between `prepare` and consent. A plan that is left ends its job, with the result of a dry run. */
export type Decide = (prepared: Prepared) => Promise<"go-on" | "leave">;

export function preparedOf(work: Omit<Applicable, "kind">): Prepared {
  const { plan, survey, recordFile } = work;
  if (refused(plan)) return { kind: "refusal", plan, survey };
  if (isEmpty(plan)) return { kind: "nothing-to-do", plan, survey, recordFile };
  return { ...work, kind: "plan" };
}

/** The result of a job that does not apply what it has prepared. */
export function unapplied(prepared: Prepared): ChangeResult {
  const { plan, survey } = prepared;
  return { outcome: outcomeOf(prepared), plan, survey, report: undefined, problems: plan.problems };
}

function outcomeOf({ kind, plan }: Prepared): ChangeResult["outcome"] {
  if (kind === "refusal") return "refused";
  if (kind === "plan") return "planned";
  return plan.problems.some(({ severity }) => severity === "degraded") ? "degraded" : "done";
}
