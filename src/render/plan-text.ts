/** A plan as text, by stage and member, with the diffs of files and the risk of each step. */
import { count } from "../base/errors/count.ts";
import { quorateText } from "../base/errors/instructions.ts";
import { observedQuorum, formatQuorum } from "../engine/observe/quorum.ts";
import { goals } from "../engine/plan/goals/goals.ts";
import { isEmpty, isOverride, refused, type Plan, type Stage } from "../engine/plan/plan.ts";
import { kindOf, isClientStep, type Step } from "../engine/steps/kinds.ts";
import type { Risk, TextEdit } from "../engine/steps/step.ts";
import { unifiedDiff } from "./diff.ts";
import { memberDiffs, type MemberDiffs } from "./diff-text.ts";
import { equalSteps, forAnyMember, type EqualSteps } from "./equal-steps.ts";
import { problemBlocks, type TextLayout } from "./error-text.ts";
import { settingLines } from "./setting-lines.ts";
import { spreadLines } from "./table.ts";
import { hanging, wrap } from "./wrap.ts";
import { withHiddenVariables } from "../engine/observe/secret-variables.ts";

export interface PlanLayout extends TextLayout {
  /** Where the version comes from, in words. */
  readonly versionSource: string;
  /** The present text of a file on a member's host; undefined when there is none. Absent: no diffs are printed. */
  readonly textOf?: ((member: string, path: string) => string | undefined) | undefined;
}

const fileIndent = " ".repeat(9);

const risks: Readonly<Record<Risk, string>> = {
  none: "",
  restart: "starts or stops a process",
  pause: "member unavailable meanwhile",
  membership: "changes the membership",
  data: "moves or removes data",
  access: "changes who has access",
  leadership: "writes wait for a moment",
};

export function planLines(plan: Plan, layout: PlanLayout): string[] {
  const { style, width } = layout;
  const problems = problemBlocks(plan, layout).flatMap((block) => [...block, ""]);
  if (refused(plan))
    return [
      ...problems,
      `Nothing was changed: ${count(plan.problems.filter(refusing).length, "problem")} must be solved first.`,
    ];
  if (isEmpty(plan)) return [...problems, ...wrap(nothingToDo(plan), width)];
  const members = Object.keys(plan.before.members).filter((name) => plan.before.members[name]?.isPlace !== true);
  const desired = members.filter((name) => plan.before.members[name]?.membership === "desired");
  const head = `${style.bold(plan.cluster)}  etcd ${plan.version} (${layout.versionSource}), ${count(desired.length, "member")}`;
  const quorums = [formatQuorum(observedQuorum(plan.before)), ...plan.stages.map(({ quorum }) => quorum)];
  const now = hanging(`   ${style.dim("now   ")}`, style.dim(quorums[0] ?? ""), width);
  const diffs = memberDiffs(fileIndent, layout);
  const stages = plan.stages.flatMap((stage, index) => {
    const lines = stageLines(index, stage, layout, diffs);
    const then = hanging(`   ${style.dim("then  ")}`, style.dim(stage.quorum), width);
    if (layout.brief !== true) return ["", ...lines, ...then];
    const isHarmless = stage.quorum === quorums[index] && stage.steps.every((step) => kindOf(step).risk === "none");
    return isHarmless ? lines : [...lines, ...then];
  });
  const settings = plan.settings === undefined ? [] : ["", ...settingLines(plan.settings, members, layout), ""];
  const end = [...newFilesHint(plan, layout), ...wrap(summary(plan), width)];
  return [...problems, ...wrap(head, width), ...settings, ...now, ...stages, "", ...end];
}

/** One sentence for a plan without stages. */
export function nothingToDo(plan: Plan): string {
  if (plan.problems.some((problem) => isOverride(problem) && problem.severity === "degraded"))
    return `${plan.cluster} differs from its file, and quorate cannot correct that: see the problems above.`;
  return goals[plan.goal].nothingToDo(plan.cluster, exceptionIn(plan));
}

/** For the empty plan that ends a job of several runs. */
export const nothingMoreToDo = (plan: Plan): string => `Done: nothing is left to do${exceptionIn(plan)}.`;

function exceptionIn({ problems }: Plan): string {
  const remains = problems.some(({ severity, limits }) => severity === "degraded" || limits === true);
  return remains ? ", except for the problems above" : "";
}

function stageLines(index: number, stage: Stage, layout: PlanLayout, diffs: MemberDiffs): string[] {
  const { style, width } = layout;
  return [
    ...hanging(style.bold(`${String(index + 1).padStart(2)} `), style.bold(stage.title), width),
    ...equalSteps(stage.steps, layout.brief === true).flatMap((group) => groupLines(group, layout, diffs)),
  ];
}

function groupLines(group: EqualSteps, layout: PlanLayout, diffs: MemberDiffs): string[] {
  const { style, width, brief, cwd, textOf } = layout;
  const [steps = []] = group.values();
  function shortened(text: string, member: string): string {
    // Any other path may be on another machine.
    const near = brief === true && cwd !== undefined ? text.replaceAll(`${cwd}/.quorate/`, ".quorate/") : text;
    return group.size > 1 ? forAnyMember(near, member) : near;
  }
  function changeLines(step: Step | undefined): string[] {
    if (step === undefined) return [];
    const { member } = step;
    const edits = editsOf(step, textOf && ((path) => textOf(member, path)));
    const shown = brief === true ? edits.filter((edit) => !isNewFile(edit, step)) : edits;
    const lines = diffs(
      member,
      shown.flatMap(({ before, after }) => unifiedDiff(before, after)),
    );
    return group.size > 1 && lines.length > 0 ? [`       ${style.cyan(`on ${member}:`)}`, ...lines] : lines;
  }
  return [
    ...hanging("   ", style.cyan([...group.keys()].join(", ")), width),
    ...steps.flatMap((step, at) => [
      ...stepLines(step, layout, (text) => shortened(text, step.member)),
      ...[...group.values()].flatMap((own) => changeLines(own[at])),
    ]),
  ];
}

/** A whole unit for each member would bury the plan. */
const isNewFile = ({ path, before }: TextEdit, step: Step): boolean =>
  before === undefined &&
  kindOf(step)
    .writes?.(step)
    .some((file) => file.path === path) === true;

function newFilesHint({ stages }: Plan, { brief, textOf, fileWords, style, width }: PlanLayout): string[] {
  if (brief !== true || textOf === undefined) return [];
  const hasNewFile = (step: Step): boolean =>
    editsOf(step, (path) => textOf(step.member, path)).some((edit) => isNewFile(edit, step));
  if (!stages.some(({ steps }) => steps.some(hasNewFile))) return [];
  return wrap(`${quorateText({ words: fileWords }, "plan", "--verbose")} shows the new files.`, width).map(style.dim);
}

/** @param textOf gives the present text of a file; without it, the files of members are left out */
export function editsOf(step: Step, textOf: ((path: string) => string | undefined) | undefined): TextEdit[] {
  const { writes, edits } = kindOf(step);
  const written =
    textOf &&
    writes?.(step).map(({ path, text }) => {
      const present = textOf(path);
      return { path, before: present && withHiddenVariables(present, text), after: text };
    });
  return [...(written ?? []), ...(edits?.(step) ?? [])];
}

const shownRisk = (step: Step): Risk => (kindOf(step).onlyAdds?.(step) === true ? "none" : kindOf(step).risk);

export function signOf(step: Step): "+" | "~" | "-" | "!" {
  const { sign } = kindOf(step);
  const risk = shownRisk(step);
  return sign?.(step) ?? (risk === "none" ? "+" : risk === "data" ? "!" : "~");
}

function stepLines(step: Step, layout: PlanLayout, shortened: (text: string) => string): string[] {
  const { style, width } = layout;
  const { title, removes } = kindOf(step);
  const sign = signOf(step);
  const paint = sign === "+" ? style.green : style.yellow;
  const final = kindOf(step).final?.(step);
  return [
    ...spreadLines(`     ${paint(sign)} `, shortened(title(step)), style.yellow(risks[shownRisk(step)]), width),
    ...(final === undefined ? [] : hanging("       ", style.dim(`lost for good: ${shortened(final)}`), width)),
    ...(removes?.(step) ?? []).flatMap((path) => hanging(fileIndent, style.dim(shortened(path)), width)),
  ];
}

export function summary({ stages, before }: Plan): string {
  const steps = stages.flatMap((stage) => stage.steps);
  const counts = (["restart", "leadership", "pause", "membership", "data", "access"] as const).flatMap((risk) => {
    const some = steps.filter((step) => shownRisk(step) === risk).length;
    return some === 0 ? [] : [`${some} ${sums[risk][some === 1 ? 0 : 1]}`];
  });
  const clients = new Set(steps.filter(isClientStep).map(({ member }) => member)).size;
  const names = [...new Set(steps.map(({ member }) => member))];
  const places = names.filter((name) => before.members[name]?.isPlace === true).length;
  const members = names.length - clients - places;
  const touched = [
    ...(members > 0 || clients + places === 0 ? [count(members, "member")] : []),
    ...(places > 0 ? [count(places, "earlier location")] : []),
    ...(clients > 0 ? [count(clients, "client")] : []),
  ];
  const all = `${count(steps.length, "step")} in ${count(stages.length, "stage")} on ${touched.join(" and ")}`;
  return `${[all, ...counts].join("; ")}.`;
}

/** The summary's words for one step, and for several. */
const sums = {
  restart: [risks.restart, "start or stop a process"],
  pause: ["pauses a member", "pause a member"],
  membership: [risks.membership, "change the membership"],
  data: [risks.data, "move or remove data"],
  access: [risks.access, "change who has access"],
  leadership: ["transfers leadership", "transfer leadership"],
} as const;

const refusing = ({ severity }: { severity: string }): boolean => severity === "refuse";
