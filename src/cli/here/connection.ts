/** What was found on this machine → Connection. The flags for a login win over the member's own files. */
import type { ConnectionRequest } from "../../cluster-file/connection-to.ts";
import { connectionToChoice } from "../../jobs/connect/here/here.ts";
import { timeoutsOf, wordsOf, type Chosen } from "../connection/from-flags.ts";
import { userLoginOf } from "../connection/user.ts";
import { flagsInVariables } from "../connection/variables.ts";
import type { Session } from "../session.ts";
import { chooseHere } from "./choose.ts";

/** @throws as `chooseHere` */
export async function connectionHere(session: Session): Promise<Chosen> {
  const { access, terminal } = session;
  const choice = await chooseHere(session);
  const { title, notes } = choice;
  const origin = access.here === undefined ? "a search of this machine" : "--here";
  const connection = await connectionToChoice(choice, terminal.env, () => requestOfFlags(session));
  if (choice.connection !== undefined) return { connection, origin, notes };
  const words = choice.member === undefined ? choice.words : wordsOf(access);
  return { connection: { ...connection, words }, origin, title, notes };
}

async function requestOfFlags(session: Session): Promise<Partial<ConnectionRequest>> {
  const { access: flags, terminal } = session;
  return {
    ...(flags.cacert !== undefined && { ca: flags.cacert, insecureSkipTlsVerify: undefined }),
    ...((flags.cert ?? flags.key) !== undefined && { cert: flags.cert, key: flags.key }),
    ...(flags.insecureSkipTlsVerify === true && { insecureSkipTlsVerify: true }),
    ...(flags.listenMetricsUrls !== undefined && { metricsUrls: flags.listenMetricsUrls.split(",") }),
    cwd: terminal.cwd,
    everyMember: flags.cluster,
    timeouts: timeoutsOf(flags),
    user: await userLoginOf(session, flags, flagsInVariables(terminal.env, flags)),
  };
}
