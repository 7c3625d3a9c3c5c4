/** The login by password or token, from flags, variables, a file or a prompt. */
import { Secret } from "../../adapters/pki/secret.ts";
import { QuorateError } from "../../base/errors/errors.ts";
import type { UserLogin } from "../../cluster-file/login.ts";
import { obtainSecret } from "../secrets.ts";
import type { Session } from "../session.ts";
import type { AccessFlags } from "./flags.ts";

/**
 * As in etcdctl, a separate password makes a colon a part of the name. Flags win over variables.
 * @throws QuorateError E_USAGE, E_NO_TERMINAL
 */
export async function userLoginOf(
  session: Session,
  flags: AccessFlags,
  variables: AccessFlags = {},
): Promise<UserLogin | undefined> {
  const token = flags.authJwtToken ?? (flags.user === undefined ? variables.authJwtToken : undefined);
  if (token !== undefined) return tokenLogin(token);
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

/** The name is only for messages: etcd reads it from the token itself. */
function tokenLogin(token: string): UserLogin {
  if (!/^[\w.=-]+$/.test(token))
    throw new QuorateError("E_USAGE", "the value of --auth-jwt-token is no token", {
      next: "give the token alone, without spaces or quotes",
    });
  const claims = Buffer.from(token.split(".")[1] ?? "", "base64url").toString();
  const name = /"username":\s*"([\w.@:-]{1,128})"/.exec(claims)?.[1] ?? "of the token";
  return { name, password: new Secret(token), isToken: true };
}

function login(name: string, password: Secret): UserLogin {
  if (name !== "" && password.reveal() !== "") return { name, password };
  throw new QuorateError("E_USAGE", name === "" ? "the user's name is empty" : `the password of ${name} is empty`, {
    next: "give --user NAME, and the password at the prompt or with --password-file",
  });
}
