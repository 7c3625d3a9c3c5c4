import { connectionFlags, specBehind, type Connection } from "../../cluster-file/connection.js";
import { fileOption, type Session } from "../session.js";

/** What an advised command must repeat to reach the same cluster: "", or flags that begin with a space. No secrets. */
export const clusterOption = (session: Session, connection: Connection): string =>
  `${specBehind(connection) === undefined ? "" : fileOption(session)}${connectionFlags(connection)}`;
