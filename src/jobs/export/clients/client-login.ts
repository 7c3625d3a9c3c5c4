/** How a client logs in: as a user of the cluster file, by its certificate or with that user's password. */
import { byHand, quorate } from "../../../base/errors/advice.js";
import { QuorateError } from "../../../base/errors/errors.js";
import type { Spec } from "../../../cluster-file/spec.js";
import type { World } from "../../../world/world.js";
import type { ClientSettings } from "../../../cluster-file/clients/client-kind.js";
import { missingLines, type NeededUser } from "../../../cluster-file/needed-user.js";

export interface LoginCheck {
  /** The user's lines that the cluster file lacks while authentication is not enabled. */
  readonly authLines: readonly string[];
  readonly login: ClientSettings["login"];
}

export interface ClientUser {
  readonly needed: NeededUser;
  /** The caller has named the user. */
  readonly isNamed: boolean;
  /** etcd does not have it, so no client can have its password. */
  readonly isNew: boolean;
}

/** @throws QuorateError E_SPEC_AUTH, with the lines that the cluster file needs; E_AUTH_PASSWORD */
export async function checkLogin(
  { auth, file }: Spec,
  { passwords }: Pick<World, "passwords">,
  { needed, isNamed, isNew }: ClientUser,
): Promise<LoginCheck> {
  const mustLogIn = auth?.enabled === true || (isNamed && needed.needsPassword);
  if (auth === undefined && !mustLogIn) return { authLines: [], login: undefined };
  const authLines = missingLines(auth ?? { roles: {}, users: {} }, needed);
  if (authLines.length > 0 && mustLogIn) throw unfitUser(file, needed, authLines);
  if (authLines.length > 0 || !needed.needsPassword) return { authLines, login: undefined };
  const password = await passwords.of(needed.name, isNew);
  if (password === undefined) throw lostPassword(needed.name);
  return { authLines, login: { user: needed.name, password: password.reveal() } };
}

const lostPassword = (name: string): QuorateError =>
  new QuorateError("E_AUTH_PASSWORD", `these records lack the generated password of ${name}; nothing was written`, {
    remedies: [
      byHand`import the records that have it; or run ${quorate("up", "--new-password", name)}, which shuts out the user's present clients, and export again`,
    ],
  });

function unfitUser(file: string, { name, prefix, needsPassword }: NeededUser, lines: readonly string[]): QuorateError {
  const rights = prefix === undefined ? "the role root" : `the right to read and write ${prefix}*`;
  const message = `the cluster file has no user ${name} with ${rights}${needsPassword ? " and a password" : ""}`;
  return new QuorateError("E_SPEC_AUTH", `${message}; nothing was written`, {
    where: file,
    expected: lines.join("\n"),
    remedies: [
      byHand`write these lines, run ${quorate("up")}, and export again; or name another user with --etcd-user`,
    ],
  });
}
