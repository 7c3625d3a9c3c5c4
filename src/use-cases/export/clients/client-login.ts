/** How a client logs in: as a user of the cluster file, by its certificate or with that user's password. */
import { byHand, quorate } from "../../../base/errors/advice.js";
import { QuorateError } from "../../../base/errors/errors.js";
import type { Spec } from "../../../cluster-file/spec.js";
import type { World } from "../../../world/world.js";
import type { ClientSettings } from "../../../cluster-file/clients/client-kind.js";
import { missingLines, type NeededUser } from "../../../cluster-file/needed-user.js";
import { quorateText } from "../../../base/errors/instructions.js";

export interface LoginCheck {
  /** The user's lines that the cluster file lacks while authentication is not enabled. */
  readonly authLines: readonly string[];
  readonly login: ClientSettings["login"];
  readonly warnings: readonly string[];
}

/**
 * @param isNamed the caller has named the user
 * @throws QuorateError E_SPEC_AUTH, with the lines that the cluster file needs; E_AUTH_PASSWORD
 */
export async function checkLogin(
  spec: Spec,
  { passwords }: Pick<World, "passwords">,
  needed: NeededUser,
  isNamed: boolean,
): Promise<LoginCheck> {
  const { auth, file } = spec;
  const mustLogIn = auth?.enabled === true || (isNamed && needed.needsPassword);
  if (auth === undefined && !mustLogIn) return { authLines: [], login: undefined, warnings: [] };
  const authLines = missingLines(auth ?? { roles: {}, users: {} }, needed);
  if (authLines.length > 0 && mustLogIn) throw unfitUser(file, needed, authLines);
  const password = authLines.length === 0 && needed.needsPassword ? await passwords.of(needed.name) : undefined;
  if (password === undefined) return { authLines, login: undefined, warnings: [] };
  const unapplied = `etcd may not have this password of the user ${needed.name} yet; run ${quorateText(spec, "up")}`;
  const warnings = (await passwords.isCurrent(needed.name)) ? [] : [unapplied];
  return { authLines, login: { user: needed.name, password: password.reveal() }, warnings };
}

function unfitUser(file: string, { name, prefix, needsPassword }: NeededUser, lines: readonly string[]): QuorateError {
  const rights = prefix === undefined ? "the role root" : `the right to read and write ${prefix}*`;
  const message = `the cluster file has no user ${name} with ${rights}${needsPassword ? " and a password" : ""}`;
  const first = needsPassword ? "write these lines and the password's file" : "write these lines";
  return new QuorateError("E_SPEC_AUTH", `${message}; nothing was written`, {
    where: file,
    expected: lines.join("\n"),
    remedies: [byHand`${first}, run ${quorate("up")}, and export again; or name another user with --etcd-user`],
  });
}
