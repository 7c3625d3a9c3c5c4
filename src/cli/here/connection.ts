/** What was found on this machine → Connection. The flags for a login win over the member's own files. */
import { connectionTo } from "../../cluster-file/connection-to.js";
import type { Connection } from "../../cluster-file/connection.js";
import { withOthers } from "../../jobs/connect/machines/with-others.js";
import { requestFor } from "../../jobs/connect/here/search.js";
import type { FoundHere } from "../../jobs/connect/here/find-here.js";
import { obstacleToRepair } from "../../jobs/connect/here/obstacle.js";
import { timeoutsOf, wordsOf, type Chosen } from "../connection/from-flags.js";
import { userLoginOf } from "../connection/user.js";
import { flagsInVariables } from "../connection/variables.js";
import type { Session } from "../session.js";
import { chooseHere } from "./choose.js";

/** @throws as `chooseHere` */
export async function connectionHere(session: Session): Promise<Chosen> {
  const { here } = session.access;
  const { title, member, connection, flags, words, notes } = await chooseHere(session);
  const origin = here === undefined ? "a search of this machine" : "--here";
  if (connection !== undefined) return { connection: await withOthers(connection), origin, notes };
  if (member !== undefined) return { connection: await connectionOfMember(session, member), origin, title, notes };
  return { connection: { ...connectionTo({ endpoints: flags.endpoints ?? [] }), words }, origin, title, notes };
}

async function connectionOfMember(session: Session, member: FoundHere): Promise<Connection> {
  const { access: flags, terminal } = session;
  const own = await requestFor(member, terminal.env);
  const connection = connectionTo({
    ...own,
    ...(flags.cacert !== undefined && { ca: flags.cacert, insecureSkipTlsVerify: undefined }),
    ...((flags.cert ?? flags.key) !== undefined && { cert: flags.cert, key: flags.key }),
    ...(flags.insecureSkipTlsVerify === true && { insecureSkipTlsVerify: true }),
    ...(flags.listenMetricsUrls !== undefined && { metricsUrls: flags.listenMetricsUrls.split(",") }),
    cwd: terminal.cwd,
    everyMember: flags.cluster,
    timeouts: timeoutsOf(flags),
    user: await userLoginOf(session, flags, flagsInVariables(terminal.env, flags)),
  });
  const isOwned = member.runner === "k3s" || member.runner === "rke2";
  const obstacle = obstacleToRepair(member);
  return {
    ...connection,
    ...((obstacle === "root" || (isOwned && !member.observed.root)) && { sudo: "needs" }),
    here: member.id,
    platform: isOwned ? member.runner : undefined,
    canRepair: obstacle === undefined,
    words: wordsOf(flags),
  };
}
