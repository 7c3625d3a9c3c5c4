/** The session of a command that works on the members' files, and so may take the etcd of this machine. */
import type { Session } from "../session.js";
import { changedSession } from "./access.js";
import { isHere, targetOfRun } from "./target.js";

/** @throws QuorateError E_USAGE, and the errors of `--here` */
export async function forRepair(session: Session): Promise<Session> {
  if (!isHere(targetOfRun(session))) return session;
  const { withKeptFile } = await import("../here/kept-file.js");
  return withKeptFile(changedSession(session, { isForRepair: true }));
}
