/** Spares that have taken the place of members, while the cluster file does not say so yet. Pure. */
import { namesText } from "../base/errors/advice.ts";
import { QuorateError } from "../base/errors/errors.ts";
import type { MemberSpec, Spec } from "./spec.ts";

export interface Replacement {
  /** The name of the member whose host was dead. */
  readonly member: string;
  /** As the cluster file had it then, for a file that no longer has it. */
  readonly spare: MemberSpec;
  /** ISO 8601. */
  readonly at: string;
}

/** The spec as the cluster is now. A replacement that the file has already changes nothing. */
export const withReplacements = (spec: Spec, replacements: readonly Replacement[]): Spec =>
  replacements.reduce(withReplacement, spec);

function withReplacement(spec: Spec, replacement: Replacement): Spec {
  const { members, heal, replacements = [] } = spec;
  const { name } = replacement.spare;
  const has = (wanted: string): boolean => members.some((member) => member.name === wanted);
  if (!has(replacement.member) || has(name)) return spec;
  const spare = heal?.spares.find((one) => one.name === name) ?? replacement.spare;
  return {
    ...spec,
    members: members.map((member) => (member.name === replacement.member ? spare : member)),
    heal: heal && { ...heal, spares: heal.spares.filter((one) => one !== spare) },
    replacements: [...replacements, replacement],
  };
}

/** The edit that makes the cluster file say what the cluster is, as a clause. */
export function fileChange(replacements: readonly Replacement[]): string {
  const gone = replacements.map(({ member }) => member);
  const used = replacements.map(({ spare }) => spare.name);
  const staying = used.filter((name) => !gone.includes(name));
  return `remove ${namesText(gone)} from the file, and move ${namesText(staying)} from \`heal.spares\` to \`members\``;
}

/** What clients need after these spares have become members, as a clause. */
export const endpointChange = (spares: readonly MemberSpec[]): string =>
  `give clients the new ${spares.length === 1 ? "endpoint" : "endpoints"} ${namesText(spares.map(({ client }) => client.url))}`;

/** All that is left to do after these replacements, as clauses. */
export function tasksAfter(replacements: readonly Replacement[]): string {
  const spares = replacements.map(({ spare }) => spare);
  const staying = spares.filter(({ name }) => !replacements.some(({ member }) => member === name));
  return `${fileChange(replacements)}; ${endpointChange(staying)}`;
}

/** @returns undefined when the file has every replacement */
export function outdatedFile({ file, replacements = [] }: Spec): QuorateError | undefined {
  if (replacements.length === 0) return undefined;
  const done = replacements.map(({ member, spare, at }) => `${member} by ${spare.name} (${spare.address}) at ${at}`);
  return new QuorateError("E_REPLACED", `healing has replaced ${done.join(", and ")}; the file is older`, {
    where: file,
    next: fileChange(replacements),
  });
}

/** For jobs that apply the cluster file. @throws QuorateError E_REPLACED */
export function demandCurrentFile(spec: Spec): void {
  const outdated = outdatedFile(spec);
  if (outdated !== undefined) throw outdated;
}
