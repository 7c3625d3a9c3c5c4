/** Without a cluster file, an advised command works only with the flags that named the cluster and the vaults. */
import { existsSync } from "node:fs";
import { resolve } from "node:path";
import { QuorateError } from "../../base/errors/errors.js";
import { repeatFlags, withNext } from "../../cluster-file/connection-advice.js";
import { connectionFlags } from "../../cluster-file/connection.js";
import type { Session } from "../session.js";
import type { VaultOptions } from "../vault-options.js";
import { namingFlag } from "./access.js";
import { wordsOf } from "./from-flags.js";

/** The same error with such advice. Other values are returned as they are. */
export function withRepeatedFlags(error: unknown, session: Session, { vault = [], signingKey }: VaultOptions): unknown {
  const usesFile = namingFlag(session.access) === undefined && existsSync(resolve(session.terminal.cwd, session.file));
  if (!(error instanceof QuorateError) || usesFile) return error;
  const key = signingKey === undefined ? [] : ["--signing-key", signingKey];
  const cluster = connectionFlags({ words: wordsOf(session.access) });
  const vaults = connectionFlags({ words: [...vault.flatMap((url) => ["--vault", url]), ...key] });
  return withNext(error, repeatFlags(error.next, cluster, vaults));
}
