/** What an operator is told about a cluster file that is older than the applied one. Pure. */
import type { Origin } from "../../../adapters/records/applied-file.ts";
import { byHand, joined, namesText, quorate } from "../../../base/errors/advice.ts";
import { count } from "../../../base/errors/count.ts";
import { QuorateError } from "../../../base/errors/errors.ts";
import { quorateText } from "../../../base/errors/instructions.ts";
import type { Spec } from "../../../cluster-file/spec.ts";
import { isPartOf, present } from "../../../cluster-file/text/fields.ts";
import type { Problem } from "../../../engine/plan/plan.ts";
import { adviceFor } from "../../../platforms/of-cluster.ts";
import type { TakenBack } from "./history.ts";

const mostNamed = 12;

export const originText = ({ operator, machine, at }: Origin): string =>
  `${operator} on ${machine} at ${at.replace(/\.\d+Z$/, "Z")}`;

function changeText({ name, applied, here }: TakenBack): string {
  if (applied === null) return `${name} (removed)`;
  if (here === null) return applied === present ? `${name} (added)` : `${name} (set to ${applied})`;
  return `${name} (${here} → ${applied})`;
}

/** A clause such as "bob on laptop at TIME changed etcd.version (3.5.35 → 3.6.16) and members.m4 (added)". */
export function changesText(fields: readonly TakenBack[]): string {
  const outermost = fields.filter(({ name }) => !fields.some((other) => isPartOf(name, other.name)));
  const named = outermost.toSorted((a, b) => b.by.serial - a.by.serial).slice(0, mostNamed);
  const clauses = [...Map.groupBy(named, ({ by }) => originText(by))].map(
    ([origin, ofOrigin]) => `${origin} changed ${namesText(ofOrigin.map(changeText))}`,
  );
  const rest = outermost.length - named.length;
  return [...clauses, ...(rest > 0 ? [`${count(rest, "more field was", "more fields were")} changed`] : [])].join("; ");
}

export const olderText = (fields: readonly TakenBack[]): string =>
  `the cluster file is older than the applied one: ${changesText(fields)}`;

export const appliedInUseText = (spec: Spec, fields: readonly TakenBack[]): string =>
  `${olderText(fields)}. This run uses the applied file, which ${quorateText(spec, "state", "file")} prints`;

const getFile = byHand`update the cluster file; ${quorate("state", "file")} prints the applied one, which you can save under another name`;

export const olderFileRefusal = (spec: Spec, fields: readonly TakenBack[]): Problem => ({
  code: "E_LATER_CHANGE",
  member: undefined,
  severity: "refuse",
  message: olderText(fields),
  ...adviceFor(spec, getFile, joined("; ", byHand`to take these changes back, add --accept-revert`)),
});

/** For a command that would give this user rights. */
export const olderUserError = (spec: Spec, name: string): QuorateError =>
  new QuorateError(
    "E_LATER_CHANGE",
    `the cluster file is older than the applied one, and differs from it in the user ${name} or its role; nothing was written`,
    adviceFor(spec, getFile),
  );

/** For a run that has done only what needs no file. */
export const olderFileLeft = (spec: Spec, fields: readonly TakenBack[]): Problem => ({
  code: "E_LATER_CHANGE",
  member: undefined,
  severity: "degraded",
  message: `members are only started, since ${olderText(fields)}`,
  ...adviceFor(spec, getFile),
});
