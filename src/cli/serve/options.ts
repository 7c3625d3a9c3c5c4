/** The options of `quorate serve`, and the configuration that results from them and from its file. */
import { existsSync } from "node:fs";
import { dirname, join, resolve } from "node:path";
import { QuorateError } from "../../base/errors/errors.ts";
import { byHand, withBlank, withoutCluster } from "../../base/errors/advice.ts";
import { userStateFolder } from "../../base/files/user-state-folder.ts";
import type { Connection } from "../../cluster-file/connection.ts";
import { readConfigFile } from "../../serve/web/config-file.ts";
import { resolveConfig, type ServeConfig } from "../../serve/web/config.ts";
import { accessOf } from "../connection/access.ts";
import { flagTarget } from "../connection/target.ts";
import type { JobOptions } from "../install-job.ts";
import type { SecretOptions } from "../secrets.ts";
import type { Session } from "../session.ts";
import type { VaultOptions } from "../vault-options.ts";

export interface ServeOptions extends SecretOptions, VaultOptions, JobOptions {
  readonly config?: string;
  readonly listen?: string;
  readonly open?: boolean;
  readonly install?: boolean;
  readonly audit?: boolean;
  readonly pause?: boolean;
  /** Seconds. */
  readonly for?: number;
  readonly resume?: boolean;
}

export interface Configured {
  readonly config: ServeConfig;
  /** Absolute path of the configuration file. The default one need not exist. */
  readonly file: string;
  /** Arguments that give the same configuration in the folder of that file. */
  readonly args: readonly string[];
  /** Present when flags or variables name the cluster instead of files. */
  readonly connect?: (() => Promise<Connection>) | undefined;
}

/** The command line overrides the file. @throws the errors of `readConfigFile` and `resolveConfig` */
export function configure(
  session: Session,
  named: readonly string[],
  { config, listen, install }: ServeOptions,
): Configured {
  const { cwd, env } = session.terminal;
  const name = config ?? "serve.yaml";
  const file = resolve(cwd, name);
  const written = config !== undefined || existsSync(file) ? readConfigFile(cwd, name, env) : {};
  const isDefault = session.file === "cluster.yaml" || written.clusters !== undefined;
  const clusters = (named.length > 0 || isDefault ? named : [session.file]).map((path) => resolve(cwd, path));
  const connect = connectorOf(session, named, written.clusters !== undefined, install !== true);
  const defaults = connect === undefined ? {} : { state: join(userStateFolder(env), "serve") };
  const overrides = { ...(listen !== undefined && { listen }), ...(clusters.length > 0 && { clusters }) };
  return {
    file,
    connect,
    config: resolveConfig({ ...defaults, ...written, ...overrides }, dirname(file)),
    args: [...(config ? ["--config", file] : []), ...(listen ? ["--listen", listen] : []), ...clusters],
  };
}

/** As for other verbs, a flag wins over files that are merely there, and files win over variables. */
function connectorOf(
  session: Session,
  named: readonly string[],
  isConfigured: boolean,
  maySearch: boolean,
): Configured["connect"] {
  const flag = flagTarget(session.access)?.flag;
  if (flag !== undefined && named.length > 0)
    throw new QuorateError("E_USAGE", `${flag} and ${named[0]} exclude each other: each names what to observe`, {
      remedies: [
        byHand`to observe both, run ${withBlank(withoutCluster("init", "-f", "FILE"))} with ${flag}, and then name that file in place of ${flag}`,
      ],
    });
  const { connect, find, fileWins = false } = accessOf(session);
  const hasFiles = named.length > 0 || isConfigured || existsSync(resolve(session.terminal.cwd, session.file));
  if (connect === undefined) return hasFiles || !maySearch ? undefined : find;
  return fileWins && hasFiles ? undefined : connect;
}
