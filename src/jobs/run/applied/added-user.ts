/** A user that is added while the applied file is in use belongs in that file and in this machine's own. */
import { isDeepStrictEqual } from "node:util";
import type { AuthSpec } from "../../../cluster-file/auth-spec.ts";
import { textWithUsers } from "../../../cluster-file/text/added-users.ts";
import { withAddition, type UserAddition } from "../../../cluster-file/user-addition.ts";
import type { Context } from "../../connect/context.ts";
import { fileWithUsers } from "../users-in-file.ts";
import { olderUserError } from "./older-file.ts";

export interface AddedUser {
  /** What this machine's file gets; empty when the applied file has it all. */
  readonly inOwnFile: readonly UserAddition[];
  /** Its text has the user, for the run that gives it to etcd and records it as applied. */
  readonly context: Context;
}

/**
 * Writes nothing.
 * @param given has this machine's file @param context has the file in use, for which `addition` was made
 * @returns undefined when quorate cannot edit the section `auth`
 * @throws QuorateError E_LATER_CHANGE when the two files differ in this user
 */
export async function addedUser(
  given: Context,
  context: Context,
  addition: UserAddition,
): Promise<AddedUser | undefined> {
  const own = await given.readSpec();
  const { auth, file } = await context.readSpec();
  const ifEditable = (added: AddedUser): AddedUser | undefined =>
    fileWithUsers(given, own, added.inOwnFile) === undefined ? undefined : added;
  if (context === given || auth === undefined) return ifEditable({ inOwnFile: [addition], context });
  if (isDeepStrictEqual(withAddition(auth, addition), auth)) return { inOwnFile: [], context };
  if (own.auth === undefined || differ(own.auth, auth, addition)) throw olderUserError(own, addition.name);
  const reading = { file, cwd: given.cwd, env: given.options.env };
  const text = textWithUsers((await context.readText()) ?? "", reading, [addition]);
  if (text === undefined) return undefined;
  const inOwnFile = [withMissingRoles(addition, own.auth, auth)];
  return ifEditable({ inOwnFile, context: { ...context, readText: async () => text } });
}

/** A colleague may have removed the user or a role of that name, or this machine's file has an edit of them. */
const differ = (own: AuthSpec, applied: AuthSpec, { name, newRoles }: UserAddition): boolean =>
  !isDeepStrictEqual(own.users[name], applied.users[name]) ||
  Object.keys(newRoles).some((role) => Object.hasOwn(own.roles, role));

/** Also adds the user's roles that only the applied file has, since a file that names an unknown role is not valid. */
function withMissingRoles(addition: UserAddition, own: AuthSpec, applied: AuthSpec): UserAddition {
  const missing = Object.entries(applied.roles).filter(
    ([role]) => addition.roles.includes(role) && !Object.hasOwn(own.roles, role),
  );
  return { ...addition, newRoles: { ...Object.fromEntries(missing), ...addition.newRoles } };
}
