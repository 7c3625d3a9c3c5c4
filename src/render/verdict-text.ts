/** A verdict for people: the state, its causes with their evidence, and the next step. */
import { quorateText } from "../base/errors/instructions.ts";
import type { ClusterVerdict, UnfinishedRun } from "../engine/observe/verdict.ts";
import type { TextLayout } from "./error-text.ts";
import { hanging } from "./wrap.ts";
import type { Invocation } from "../base/errors/advised-command.ts";

const looks = {
  healthy: { sign: "✓", colour: "green" },
  degraded: { sign: "!", colour: "yellow" },
  unknown: { sign: "?", colour: "yellow" },
  down: { sign: "✗", colour: "red" },
} as const;

const indent = 11;

/** @param warnings clauses for the headline about what leaves the state as it is, such as a full disk */
export function verdictLines(
  cluster: string,
  verdict: ClusterVerdict,
  layout: TextLayout,
  invocation: Invocation = {},
  warnings: readonly string[] = [],
): string[] {
  const { state, causes, next } = verdict;
  const { sign, colour } = looks[state === "healthy" && warnings.length > 0 ? "degraded" : state];
  const head = [verdictHead(cluster, verdict), ...warnings].join("; ");
  const lacksCause = causes.length === 0 && verdict.members.some((one) => ["silent", "failing"].includes(one.state));
  return [
    ...hanging(`${layout.style[colour](sign)} `, layout.style.bold(head), layout.width),
    ...(lacksCause ? labelled("cause", "not known", layout) : []),
    ...causes.flatMap(({ what, evidence, next: own }) => [
      ...labelled("cause", what, layout),
      ...labelled("saw", evidence.join("\n"), layout),
      ...labelled("next", own, layout),
    ]),
    ...(causes.some((cause) => cause.next === next) ? [] : labelled("next", next ?? "", layout)),
    ...labelled(
      "note",
      verdict.unfinishedRun === undefined ? "" : unfinishedText(verdict.unfinishedRun, invocation),
      layout,
    ),
  ];
}

const unfinishedText = ({ run, command }: UnfinishedRun, invocation: Invocation): string =>
  `the last run has not finished: ${command}. ${quorateText(invocation, "log", run)} shows how far it is`;

function labelled(label: string, text: string, { style, width }: TextLayout): string[] {
  if (text === "") return [];
  return hanging(`  ${style.dim(label.padEnd(indent - 2))}`, text, width);
}

export const verdictHead = (cluster: string, { state, summary }: ClusterVerdict): string =>
  `${cluster} is ${state === "unknown" ? "in an unknown state" : state}: ${summary}`;
