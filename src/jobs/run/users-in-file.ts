/** Adds users and roles to the cluster file, so that every later `up` and restore has them. */
import { readFileText } from "../../cluster-file/load.ts";
import type { Spec } from "../../cluster-file/spec.ts";
import { textWithUsers } from "../../cluster-file/text/added-users.ts";
import type { UserAddition } from "../../cluster-file/user-addition.ts";
import type { Context } from "../connect/context.ts";
import { replaceClusterFile } from "../../cluster-file/write-file.ts";

/** @returns the text of the file with these users; undefined when quorate cannot edit its section `auth` */
export function fileWithUsers(context: Context, spec: Spec, additions: readonly UserAddition[]): string | undefined {
  const { text, options } = readFileText(spec.file, { cwd: context.cwd, env: context.options.env });
  return textWithUsers(text, options, additions);
}

/** @returns the new text; undefined when the file was left as it is */
export async function writeUsers(
  context: Context,
  spec: Spec,
  additions: readonly UserAddition[],
): Promise<string | undefined> {
  if (additions.length === 0) return undefined;
  const { text: present, options } = readFileText(spec.file, { cwd: context.cwd, env: context.options.env });
  const text = textWithUsers(present, options, additions);
  if (text === undefined || text === present) return undefined;
  await replaceClusterFile(spec.file, text);
  for (const name of new Set(additions.map((addition) => addition.name)))
    context.options.warn?.(`${context.file} now has the user ${name}; commit that change`);
  return text;
}
