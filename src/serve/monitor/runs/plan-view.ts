/** A plan as the page shows it, with the words of `quorate plan`. */
import { catalogue } from "../../../base/errors/catalogue.ts";
import { textOn } from "../../../engine/observe/observation.ts";
import { formatQuorum, observedQuorum } from "../../../engine/observe/quorum.ts";
import { isEmpty, refused, type Plan, type Problem, type SettingChanges } from "../../../engine/plan/plan.ts";
import { kindOf, type Step } from "../../../engine/steps/kinds.ts";
import type { Hosts } from "../../../jobs/run/survey/observe-hosts.ts";
import { unifiedDiff } from "../../../render/diff.ts";
import { editsOf, nothingToDo, signOf, summary } from "../../../render/plan-text.ts";
import { labelOf, valuesText } from "../../../render/setting-lines.ts";
import { withoutLogins } from "../problems.ts";
import type { PlanView, ProblemView, SettingsView, StepView } from "../state.ts";

/** @param hosts have the present texts of files; without them, there are no diffs */
export const planView = (plan: Plan, hosts?: Hosts): PlanView => ({
  summary: refused(plan) ? "The problems must be solved first." : isEmpty(plan) ? nothingToDo(plan) : summary(plan),
  refused: refused(plan),
  quorum: formatQuorum(observedQuorum(plan.before)),
  stages: plan.stages.map(({ title, quorum, steps }) => ({
    ...{ title, quorum, steps: steps.map((step) => stepView(step, hosts)) },
  })),
  problems: plan.problems.map(problemView),
  settings: plan.settings && settingsView(plan.settings),
});

function problemView({
  code,
  severity,
  member,
  message,
  found,
  remedies,
  next = catalogue[code].next,
}: Problem): ProblemView {
  const view = { code, severity, member, message: withoutLogins(message), next };
  const isOfQuota = severity === "degraded" && remedies?.some(({ kind }) => kind === "recover-space") === true;
  return isOfQuota ? { ...view, message: found ?? view.message, isOfQuota } : view;
}

const settingsView = ({ changed, unknown }: SettingChanges): SettingsView => ({
  changed: changed.map((change) => ({
    name: labelOf(change.name),
    values: withoutLogins(valuesText(change)),
    members: change.members,
  })),
  unknown,
});

function stepView(step: Step, hosts: Hosts | undefined): StepView {
  const { title, risk, final, removes } = kindOf(step);
  const diffs = editsOf(step, hosts && ((path) => textOn(hosts[step.member], path))).map(({ path, before, after }) => ({
    path,
    lines: unifiedDiff(before, after).map((line) => line[0] + redacted(line.slice(1))),
  }));
  return {
    ...{ member: step.member, title: title(step), sign: signOf(step), risk, final: final?.(step) },
    removes: removes?.(step) ?? [],
    diffs: diffs.filter(({ lines }) => lines.length > 0),
  };
}

/** Whoever may read the page need not have access to the hosts, and variables of a unit often hold credentials. */
const redacted = (line: string): string =>
  withoutLogins(line).replace(
    /(?<=Environment=|[\s'"])(?!QUORATE_CONFIG=|GO[A-Z]+=|IFS=|PATH=)(\w+)=.*/,
    "$1=[redacted]",
  );
