/** The session of a command that works on the members' files, and so may take the etcd of this machine. */
import type { Session } from "../session.ts";
import { changedSession } from "./access.ts";
import { isHere, targetOfRun } from "./target.ts";

/** @throws QuorateError E_USAGE, and the errors of `--here` */
export async function forRepair(session: Session): Promise<Session> {
  if (!isHere(targetOfRun(session))) return session;
  const { withKeptFile } = await import("../here/kept-file.ts");
  return withKeptFile(changedSession(session, { isForRepair: true }));
}
