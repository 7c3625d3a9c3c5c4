/** The context of one job on a cluster file. It opens the real world for each piece of work, and closes it again. */
import { existsSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { resolve } from "node:path";
import { checkSupplied } from "../adapters/pki/supplied.js";
import { QuorateErrors } from "../base/errors/errors.js";
import type { Connection } from "../cluster-file/connection.js";
import { readSpecFile, type Reading } from "../cluster-file/load.js";
import type { Spec } from "../cluster-file/spec.js";
import { explainExpiry } from "../use-cases/inspect/explain-no-quorum.js";
import { openBackups, openClusterApi, openConnection, openWorld, type ConnectionApi } from "../world/open.js";
import type { ClusterOptions, Context } from "./context.js";
import { needsHosts } from "./needs-hosts.js";

export interface ContextOptions extends ClusterOptions {
  readonly command: string;
  /** Makes the connection that is used instead of the file. It is called at most once. */
  readonly connect?: (() => Promise<Connection>) | undefined;
}

export function fileContext(file: string, options: ContextOptions): Context {
  const { cwd = process.cwd(), env = process.env, command, connect } = options;
  const backup = { cwd, ...options.vaults };
  let reading: Promise<Reading> | undefined;
  let connecting: Promise<Connection> | undefined;
  const readSpec: Context["readSpec"] = async (how) => {
    if (connect !== undefined) throw needsHosts();
    reading ??= readSpecFile(file, { cwd, env });
    const { spec, warnings } = await reading;
    if (how?.warn === true) options.onFileWarnings?.(warnings);
    return spec;
  };
  const readConnection = (): Promise<Connection> => (connecting ??= connect?.() ?? readSpec());
  return {
    file,
    cwd,
    command,
    options,
    readConnection,
    async inConnection(work) {
      const connection = await readConnection();
      const world = await openConnection(connection, { backup, env });
      return closeAfter(connection, world, () => work(connection, world));
    },
    readSpec,
    readText: async () => (connect ? undefined : readFile(resolve(cwd, file), "utf8").catch(() => undefined)),
    async inWorld({ spec: other, check = false, ...needs }, work) {
      const spec = other ?? (await readSpec({ warn: check }));
      if (check) await demandFitTrust(spec, options);
      const { sudoPassword, passphrase, userPassword, warn, notice } = options;
      const world = await openWorld(spec, { sudoPassword, passphrase, userPassword, warn, notice, backup, ...needs });
      return closeAfter(spec, world, () => work(spec, world));
    },
    async inApi(work) {
      const spec = await readSpec();
      const api = await openClusterApi(spec);
      const vaults = openBackups(backup, spec);
      return closeAfter(spec, api, () => work(spec, { ...vaults, ...api }).finally(() => vaults.close()));
    },
    async inVaults(work) {
      if (connect !== undefined) return this.inConnection((_, world) => work(world, undefined));
      const isBare = backup.from !== undefined && !existsSync(resolve(cwd, file));
      const spec = isBare ? undefined : await readSpec();
      const vaults = openBackups(backup, spec);
      return work(vaults, spec).finally(() => vaults.close());
    },
  };
}

async function closeAfter<T>(connection: Connection, opened: ConnectionApi, work: () => Promise<T>): Promise<T> {
  try {
    return await work();
  } catch (error) {
    throw await explainExpiry(error, connection, opened);
  } finally {
    await opened.close();
  }
}

/** Check supplied certificates before they are used. @throws QuorateErrors with every problem */
export async function demandFitTrust(spec: Spec, { passphrase }: Pick<ClusterOptions, "passphrase">): Promise<void> {
  const { tls } = spec;
  if (tls === undefined || (tls.ca.kind === "own" && tls.supplied === undefined && tls.suppliedClient === undefined))
    return;
  const problems = await checkSupplied(spec, { passphrase });
  if (problems.length > 0) throw new QuorateErrors(problems);
}
