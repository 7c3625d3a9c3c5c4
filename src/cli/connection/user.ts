/** The login by password, from flags, variables, a file or a prompt. */
import { Secret } from "../../adapters/pki/secret.js";
import { QuorateError } from "../../base/errors/errors.js";
import type { UserLogin } from "../../cluster-file/login.js";
import { obtainSecret } from "../secrets.js";
import type { Session } from "../session.js";
import type { AccessFlags } from "./flags.js";

/**
 * As in etcdctl, a separate password makes a colon a part of the name. Flags win over variables.
 * @throws QuorateError E_USAGE, E_NO_TERMINAL
 */
export async function userLoginOf(
  session: Session,
  flags: AccessFlags,
  variables: AccessFlags = {},
): Promise<UserLogin | undefined> {
  const user = flags.user ?? variables.user;
  const hasPasswordFlag = (flags.password || flags.passwordFile) !== undefined;
  if (!user && hasPasswordFlag)
    throw new QuorateError("E_USAGE", "a password is given, but no user", { next: "add --user NAME" });
  if (!user) return undefined;
  const { password, passwordFile } = hasPasswordFlag || flags.user?.includes(":") === true ? flags : variables;
  if (password) return login(user, new Secret(password));
  const colon = user.indexOf(":");
  if (passwordFile === undefined && colon !== -1) return login(user.slice(0, colon), new Secret(user.slice(colon + 1)));
  return login(user, await obtainSecret(session, passwordFile, `Password of the user ${user}: `, "--password-file"));
}

function login(name: string, password: Secret): UserLogin {
  if (name !== "" && password.reveal() !== "") return { name, password };
  throw new QuorateError("E_USAGE", name === "" ? "the user's name is empty" : `the password of ${name} is empty`, {
    next: "give --user NAME, and the password at the prompt or with --password-file",
  });
}
