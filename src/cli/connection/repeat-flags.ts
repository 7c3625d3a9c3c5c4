/** Without a cluster file, an advised command works only with the flags that named the cluster and the vaults. */
import { existsSync } from "node:fs";
import { resolve } from "node:path";
import { adviceWord, withFlags } from "../../base/errors/advice.js";
import { QuorateError } from "../../base/errors/errors.js";
import type { Session } from "../session.js";
import type { VaultOptions } from "../vault-options.js";
import { namingFlag } from "./access.js";
import { wordsOf } from "./from-flags.js";

const onVaults = /`quorate (backups|backup( ls| verify| --allow-stale)?)`/g;
const onCluster = /`quorate (status|health|hash-check)`/g;

const flagsOf = (words: readonly string[]): string => words.map((word) => ` ${adviceWord(word)}`).join("");

/** The same error with such advice. Other values are returned as they are. */
export function withRepeatedFlags(error: unknown, session: Session, { vault = [], signingKey }: VaultOptions): unknown {
  const usesFile = namingFlag(session.access) === undefined && existsSync(resolve(session.terminal.cwd, session.file));
  if (!(error instanceof QuorateError) || usesFile) return error;
  const cluster = flagsOf(wordsOf(session.access));
  const key = signingKey === undefined ? [] : ["--signing-key", signingKey];
  const vaults = flagsOf([...vault.flatMap((url) => ["--vault", url]), ...key]);
  const next = error.next
    .replaceAll(onVaults, (command) => withFlags(command, `${cluster}${vaults}`))
    .replaceAll(onCluster, (command) => withFlags(command, cluster));
  return next === error.next ? error : new QuorateError(error.code, error.message, { ...error.details, next });
}
