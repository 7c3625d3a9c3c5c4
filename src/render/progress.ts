/** The live view of a run: its state as a fold of events, and its lines. Both are pure. */
import { stepId, type Failure, type RunEvent } from "../engine/apply/events.ts";
import { elapsed } from "./duration.ts";
import type { TextLayout } from "./error-text.ts";
import { size } from "./size.ts";
import { spread } from "./table.ts";
import { padded, widthOf } from "./width.ts";
import { cut } from "./wrap.ts";

export interface Progress {
  readonly stages: readonly { readonly title: string; readonly members: readonly string[] }[];
  /** IDs of the steps that install etcd. They take nearly all the time of the steps that begin together with them. */
  readonly installs?: readonly string[];
  /** Index of the current stage; -1 before the first. */
  readonly stage: number;
  /** Start of the stage, in milliseconds since the epoch. */
  readonly since: number;
  readonly members: Readonly<Record<string, MemberProgress>>;
}

export interface MemberProgress {
  /** Number of the member's steps in this stage. */
  readonly total: number;
  readonly done: number;
  /** Title of the step that is at work. */
  readonly title: string;
  /** Of all begun steps, by ID. A member's steps may begin together, long before the last one is at work. */
  readonly titles: Readonly<Record<string, string>>;
  readonly moved: { readonly done: number; readonly total: number | undefined } | undefined;
  readonly failure: Failure | undefined;
}

const idle: MemberProgress = { total: 0, done: 0, title: "", titles: {}, moved: undefined, failure: undefined };

export const notBegun: Progress = { stages: [], stage: -1, since: 0, members: {} };

export function afterEvent(now: Progress, event: RunEvent): Progress {
  const change = (member: string, changed: Partial<MemberProgress>): Progress => {
    const before = now.members[member] ?? idle;
    return { ...now, members: { ...now.members, [member]: { ...before, ...changed } } };
  };
  const titleOf = ({ member, step }: { readonly member: string; readonly step: string }): string =>
    now.members[member]?.titles[step] ?? now.members[member]?.title ?? "";
  switch (event.type) {
    case "run-started":
      return {
        ...notBegun,
        stages: event.plan.stages.map(({ title, steps }) => ({ title, members: steps.map(({ member }) => member) })),
        installs: event.plan.stages.flatMap(({ steps }, stage) =>
          steps.flatMap(({ kind }, at) => (kind === "install-release" ? [stepId(stage, at)] : [])),
        ),
      };
    case "stage-started":
      return {
        ...now,
        stage: event.stage,
        since: Date.parse(event.at),
        members: begin(now.stages[event.stage]?.members ?? []),
      };
    case "step-started": {
      const titles = { ...now.members[event.member]?.titles, [event.step]: event.title };
      const install = now.installs?.find((step) => titles[step] !== undefined);
      return change(event.member, { title: titles[install ?? event.step] ?? event.title, titles, moved: undefined });
    }
    case "step-progress":
      return change(event.member, { title: titleOf(event), moved: { done: event.done, total: event.total } });
    case "step-done":
      return change(event.member, { done: (now.members[event.member]?.done ?? 0) + 1 });
    case "step-failed":
      return change(event.member, { title: titleOf(event), failure: event.failure });
    default:
      return now;
  }
}

/** One entry per member, counting its steps. */
function begin(membersOfSteps: readonly string[]): Record<string, MemberProgress> {
  const members: Record<string, MemberProgress> = {};
  for (const member of membersOfSteps) {
    members[member] = { ...idle, total: (members[member]?.total ?? 0) + 1 };
  }
  return members;
}

/** The current stage: a heading, and one line per member. @param at milliseconds since the epoch */
export function progressLines(now: Progress, at: number, layout: TextLayout): string[] {
  const { style, width } = layout;
  if (now.stage < 0) return [];
  const title = now.stages[now.stage]?.title ?? "";
  const names = Object.keys(now.members);
  const column = Math.max(0, ...names.map(widthOf));
  const took = style.dim(elapsed(Math.max(0, at - now.since)));
  const stage = cut(`${style.bold(`${now.stage + 1}/${now.stages.length}`)} ${title}`, width - widthOf(took) - 2);
  const members = names.map((name) => memberLine(`  ${padded(name, column)}  `, now.members[name] ?? idle, layout));
  return [spread(stage, took, width), ...members.map((line) => cut(line, width))];
}

function memberLine(label: string, member: MemberProgress, layout: TextLayout): string {
  const { style } = layout;
  if (member.failure !== undefined) return `${label}${style.red("✗")} ${member.title}: ${member.failure.message}`;
  if (member.total > 0 && member.done >= member.total) return `${label}${style.green("✓")}`;
  const { moved, title } = member;
  return moved === undefined ? label + title : transferLine(label + title, style.dim(movedText(moved)), layout.width);
}

/** A live line whose title gives way to its progress bar. */
export const transferLine = (title: string, bar: string, width: number): string =>
  cut(`${cut(title, width - widthOf(bar) - 2)}  ${bar}`, width);

export function movedText({ done, total }: NonNullable<MemberProgress["moved"]>): string {
  if (total === undefined || total === 0) return size(done);
  const filled = Math.min(12, Math.round((done / total) * 12));
  return `${"█".repeat(filled)}${"░".repeat(12 - filled)} ${size(done)} of ${size(total)}`;
}
