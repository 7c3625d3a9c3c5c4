/** Decides whether flags, variables or a file name the cluster. */
import { existsSync } from "node:fs";
import { resolve } from "node:path";
import { connectionTo } from "../../cluster-file/connection-to.js";
import type { Connection } from "../../cluster-file/connection.js";
import type { Session } from "../session.js";
import type { ConnectionFlags } from "./flags.js";

/** @returns undefined when the file names the cluster */
export function chooseConnection(session: Session, flags: ConnectionFlags): (() => Promise<Connection>) | undefined {
  const { cwd, env } = session.terminal;
  const ofVariable = existsSync(resolve(cwd, session.file)) ? undefined : env["ETCDCTL_ENDPOINTS"];
  const list = flags.endpoints?.join(",") ?? ofVariable;
  if (list === undefined || list === "") return undefined;
  const { cacert: ca = env["ETCDCTL_CACERT"], cert = env["ETCDCTL_CERT"], key = env["ETCDCTL_KEY"] } = flags;
  return async () => ({
    ...connectionTo({ endpoints: list.split(","), ca, cert, key, cwd }),
    words: ["--endpoints", list],
  });
}
