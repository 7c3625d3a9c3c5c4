/**
 * A variable of `service.environment` with a `${NAME}` lies in a file that only its owner can read, since every user can
 * read a unit. The file's name has a digest of the value. So a new value makes a new unit, and a unit that is put back
 * finds its own value. Pure.
 */
import { join } from "node:path";
import type { Reachable } from "../../adapters/host/host.ts";
import { QuorateError } from "../../base/errors/errors.ts";
import { Secret } from "../../base/errors/secret.ts";
import { digestOf, sha256Of } from "../../base/files/digest.ts";
import type { MemberSpec, Spec } from "../../cluster-file/spec.ts";
import { configIn } from "./unit-command.ts";

/** It has no secret, so it may be part of a plan. */
export interface VariableFile {
  readonly name: string;
  readonly path: string;
}

export const variablesFolder = (state: string): string => join(state, "environment");

export function variableFilesOf(spec: Spec, { paths }: MemberSpec): VariableFile[] {
  return Object.entries(spec.service.environment ?? {}).flatMap(([name, value]) => {
    if (!(value instanceof Secret)) return [];
    return { name, path: join(variablesFolder(paths.state), `${name}.${digestOf(assignmentOf(spec, name))}.env`) };
  });
}

/** The text of a variable's file, which systemd and a shell read alike. @throws QuorateError E_HOST_VALUE */
export function assignmentOf({ service }: Spec, name: string): string {
  const value = revealed(service.environment?.[name] ?? "");
  // oxlint-disable-next-line no-control-regex -- systemd would leave such a variable out
  if (/[\u0000-\u0008\u000b-\u001f\u007f]/.test(value))
    throw new QuorateError("E_HOST_VALUE", `the value of ${name} in \`service.environment\` holds a control character`);
  return `${name}="${value.replace(/["\\$`]/g, "\\$&")}"\n`;
}

export const revealed = (value: string | Secret): string => (value instanceof Secret ? value.reveal() : value);

/** The files that a unit or run script reads: the variable and the digest of each, and the name of the file. */
export const variableFilesIn = (text: string): { name: string; digest: string; file: string }[] =>
  Array.from(
    text.matchAll(/\/environment\/((\w+)\.([0-9a-f]{16})\.env)\b/g),
    ([, file = "", name = "", digest = ""]) => ({
      name,
      digest,
      file,
    }),
  );

/** Whether a desired file that the member's unit reads is missing, was edited, or can be read by others. */
export function lacksVariableFile(spec: Spec, member: MemberSpec, host: Reachable): boolean {
  const read = variableFilesIn(host.texts[member.paths.unit] ?? "");
  return variableFilesOf(spec, member)
    .filter(({ path }) => read.some(({ file }) => path.endsWith(`/${file}`)))
    .some(
      ({ name, path }) =>
        host.digests[path] !== sha256Of(assignmentOf(spec, name)) || host.stats[path]?.mode !== "0600",
    );
}

/** An assignment in a unit, or in a run script. */
const assignment = /^Environment="?(\w+)=.*$|^ {2}'(\w+)=(?:[^']|'\\'')*'/gm;

/** Up to 0.4.0, quorate's unit had secret values too, and it does not tell which. Only those of the new one are public. */
export function withHiddenVariables(present: string, next: string): string {
  if (configIn(present) === undefined) return present;
  const shown = new Set(next.match(assignment));
  return present.replace(assignment, (whole, inUnit?: string, inScript?: string) => {
    const name = inUnit ?? inScript;
    if (shown.has(whole) || name === "QUORATE_CONFIG") return whole;
    return inUnit === undefined ? `  '${name}=[redacted]'` : `Environment=${name}=[redacted]`;
  });
}
