/** The unit that a member runs with, and those that a plan gives it. */
import type { Reachable } from "../../adapters/host/host.ts";
import type { MemberSpec } from "../../cluster-file/spec.ts";
import { keptUnitPath } from "../observe/question.ts";
import { configIn } from "../observe/unit-command.ts";
import { kindOf, type Step } from "../steps/kinds.ts";

export const unitsWrittenBy = (steps: readonly Step[], { paths }: MemberSpec): string[] =>
  steps
    .flatMap((step) => kindOf(step).writes?.(step) ?? [])
    .flatMap(({ path, text }) => (path === paths.unit ? [text] : []));

/**
 * The unit of the process. After a killed run, the one on the disk may be newer.
 * @returns undefined when the member has no unit of quorate's
 */
export function presentUnit({
  member,
  host,
}: {
  readonly member: MemberSpec;
  readonly host: Reachable;
}): string | undefined {
  const units = [member.paths.unit, keptUnitPath(member)].map((path) => host.texts[path] ?? "");
  const { config } = host.service;
  const [onDisk = ""] = units;
  if (configIn(onDisk) === undefined) return undefined;
  return units.find((text) => config !== undefined && configIn(text) === config) ?? onDisk;
}
