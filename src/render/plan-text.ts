/** A plan as text, by stage and member, with the diffs of files and the risk of each step. */
import { observedQuorum, formatQuorum } from "../engine/observe/quorum.js";
import { goals } from "../engine/plan/goals/goals.js";
import { isEmpty, refused, type Plan, type Stage } from "../engine/plan/plan.js";
import { kindOf, type Step } from "../engine/steps/kinds.js";
import type { Risk } from "../engine/steps/step.js";
import { unifiedDiff } from "./diff.js";
import { problemLines, type TextLayout } from "./error-text.js";
import { spread } from "./table.js";

export interface PlanLayout extends TextLayout {
  /** Where the version comes from, in words. */
  readonly versionSource: string;
  /** The present text of a file on a member's host; undefined when there is none. Absent: no diffs are printed. */
  readonly textOf?: ((member: string, path: string) => string | undefined) | undefined;
}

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
  const { style } = layout;
  const problems = plan.problems.flatMap((problem) => [...problemLines(problem, layout), ""]);
  if (refused(plan))
    return [
      ...problems,
      `Nothing was changed: ${count(plan.problems.filter(refusing).length, "problem")} must be solved first.`,
    ];
  if (isEmpty(plan)) return [...problems, nothingToDo(plan)];
  const head = `${style.bold(plan.cluster)}  etcd ${plan.version} (${layout.versionSource}), ${count(Object.keys(plan.before.members).length, "member")}`;
  const now = `   ${style.dim(`now   ${formatQuorum(observedQuorum(plan.before))}`)}`;
  const stages = plan.stages.flatMap((stage, index) => ["", ...stageLines(index, stage, layout)]);
  return [...problems, head, now, ...stages, "", summary(plan)];
}

/** One sentence for a plan without stages. */
export function nothingToDo({ cluster, goal, problems }: Plan): string {
  const but = problems.some(({ severity, limits }) => severity === "degraded" || limits === true)
    ? ", except for the problems above"
    : "";
  return goals[goal].nothingToDo(cluster, but);
}

function stageLines(index: number, stage: Stage, layout: PlanLayout): string[] {
  const { style } = layout;
  const members = [...new Set(stage.steps.map(({ member }) => member))];
  const lines = members.flatMap((member) => [
    `   ${style.cyan(member)}`,
    ...stage.steps.filter((step) => step.member === member).flatMap((step) => stepLines(step, layout)),
  ]);
  return [
    style.bold(`${String(index + 1).padStart(2)} ${stage.title}`),
    ...lines,
    `   ${style.dim(`then  ${stage.quorum}`)}`,
  ];
}

export function signOf(step: Step): "+" | "~" | "-" | "!" {
  const { risk, sign } = kindOf(step);
  return sign?.(step) ?? (risk === "none" ? "+" : risk === "data" ? "!" : "~");
}

function stepLines(step: Step, layout: PlanLayout): string[] {
  const { style, width } = layout;
  const { risk, title } = kindOf(step);
  const sign = signOf(step);
  const paint = sign === "+" ? style.green : style.yellow;
  const final = kindOf(step).final?.(step);
  return [
    spread(`     ${paint(sign)} ${title(step)}`, style.yellow(risks[risk]), width),
    ...(final === undefined ? [] : [`       ${style.dim(`cannot be restored: ${final}`)}`]),
    ...fileLines(step, layout),
  ];
}

function fileLines(step: Step, { style, textOf }: PlanLayout): string[] {
  const { removes, writes } = kindOf(step);
  const removed = removes?.(step).map((path) => `         ${style.dim(path)}`) ?? [];
  if (textOf === undefined) return removed;
  const diffs = writes?.(step).flatMap(({ path, text }) => unifiedDiff(textOf(step.member, path), text)) ?? [];
  const changed = diffs.map((line) => {
    const paint = line.startsWith("+") ? style.green : line.startsWith("-") ? style.red : style.dim;
    return `         ${paint(line)}`.trimEnd();
  });
  return [...removed, ...changed];
}

export function summary({ stages }: Plan): string {
  const steps = stages.flatMap((stage) => stage.steps);
  const counts = (["restart", "leadership", "pause", "membership", "data", "access"] as const).flatMap((risk) => {
    const some = steps.filter((step) => kindOf(step).risk === risk).length;
    return some === 0 ? [] : [`${some} ${sums[risk][some === 1 ? 0 : 1]}`];
  });
  const members = new Set(steps.map(({ member }) => member)).size;
  const all = `${count(steps.length, "step")} in ${count(stages.length, "stage")} on ${count(members, "member")}`;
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

export const count = (amount: number, noun: string): string => `${amount} ${noun}${amount === 1 ? "" : "s"}`;
