/** The options of `quorate serve`, and the configuration that results from them and from its file. */
import { existsSync } from "node:fs";
import { dirname, resolve } from "node:path";
import { readConfigFile } from "../../serve/web/config-file.js";
import { resolveConfig, type ServeConfig } from "../../serve/web/config.js";
import type { JobOptions } from "../install-job.js";
import type { SecretOptions } from "../secrets.js";
import type { Session } from "../session.js";
import type { VaultOptions } from "../vault-options.js";

export interface ServeOptions extends SecretOptions, VaultOptions, JobOptions {
  readonly config?: string;
  readonly listen?: string;
  readonly open?: boolean;
  readonly install?: boolean;
  readonly audit?: boolean;
}

export interface Configured {
  readonly config: ServeConfig;
  /** Absolute path of the configuration file. The default one need not exist. */
  readonly file: string;
  /** Arguments that give the same configuration in the folder of that file. */
  readonly args: readonly string[];
}

/** The command line overrides the file. @throws the errors of `readConfigFile` and `resolveConfig` */
export function configure(session: Session, named: readonly string[], { config, listen }: ServeOptions): Configured {
  const { cwd, env } = session.terminal;
  const name = config ?? "serve.yaml";
  const file = resolve(cwd, name);
  const written = config !== undefined || existsSync(file) ? readConfigFile(cwd, name, env) : {};
  const isDefault = session.file === "cluster.yaml" || written.clusters !== undefined;
  const clusters = (named.length > 0 || isDefault ? named : [session.file]).map((path) => resolve(cwd, path));
  const overrides = { ...(listen !== undefined && { listen }), ...(clusters.length > 0 && { clusters }) };
  return {
    ...{ file, config: resolveConfig({ ...written, ...overrides }, dirname(file)) },
    args: [...(config ? ["--config", file] : []), ...(listen ? ["--listen", listen] : []), ...clusters],
  };
}
