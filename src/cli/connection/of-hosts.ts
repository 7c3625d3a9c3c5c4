/** `--ssh` → Connection. The flags for a login win over the members' own files. */
import { loginOf } from "../../cluster-file/connection-to.ts";
import type { ClusterOptions } from "../../jobs/connect/context.ts";
import { findOnHosts } from "../../jobs/connect/machines/on-hosts.ts";
import type { Session } from "../session.ts";
import { timeoutsOf, wordsOf, type Chosen } from "./from-flags.ts";
import { userLoginOf } from "./user.ts";
import { passwordVariables } from "./variables.ts";

/** @throws QuorateError E_USAGE, E_NO_TERMINAL, and those of `findOnHosts` */
export async function connectionOfHosts(
  session: Session,
  { sudoPassword }: Pick<ClusterOptions, "sudoPassword">,
): Promise<Chosen> {
  const { cwd, env } = session.terminal;
  const { ssh = [], unit, become, helperImage, ...others } = session.access;
  const { cacert: ca, cert, key, insecureSkipTlsVerify } = others;
  const user = await userLoginOf(session, others, passwordVariables(env));
  const login = { ...loginOf({ ca, cert, key, insecureSkipTlsVerify, cwd }), user };
  const warn = (line: string): void => session.warn(`! ${line}`);
  const found = await findOnHosts({ ssh, unit, become }, { env, login, helperImage, sudoPassword, warn });
  const words = [...(found.words ?? []), ...wordsOf(others)];
  return { connection: { ...found, timeouts: timeoutsOf(others), words }, origin: "--ssh" };
}
