/** A member of this machine that a repair of an earlier release has taken over keeps its cluster file. */
import { isInForce, keptFileOf } from "../../jobs/connect/here/kept-file.ts";
import { changedSession, printCluster } from "../connection/access.ts";
import type { Session } from "../session.ts";
import { searchHere } from "./choose.ts";

/** @returns the same session, unless the only member of this machine has such a file */
export async function withKeptFile(session: Session): Promise<Session> {
  const [choice, another] = (await searchHere(session)).choices;
  if (choice?.member?.observed.root !== true || another !== undefined) return session;
  const file = keptFileOf(choice.member, session.terminal.env);
  if (!(await isInForce(file, choice.member))) return session;
  printCluster(session, `${choice.title} (from ${file})`, choice.notes);
  const { here: _here, cacert: _cacert, cert: _cert, key: _key, ...access } = session.access;
  return changedSession(session, { file, fileFrom: "flag", access });
}
