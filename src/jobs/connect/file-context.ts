/** The context of one job on a cluster file. It opens the real world for each piece of work, and closes it again. */
import { existsSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { resolve } from "node:path";
import { checkSupplied } from "../../adapters/pki/supplied.ts";
import { QuorateError, QuorateErrors } from "../../base/errors/errors.ts";
import { specBehind, type Connection } from "../../cluster-file/connection.ts";
import type { Spec } from "../../cluster-file/spec.ts";
import { platformKeeps } from "../../platforms/of-cluster.ts";
import { explainAccess } from "./explain-access.ts";
import { explainExpiry, explainSilence } from "./explain-no-quorum.ts";
import { openBackups } from "../../world/open-backups.ts";
import { openClusterApi, openConnection, openWorld, type ConnectionApi } from "../../world/open.ts";
import { clusterSource, type Access } from "./cluster-source.ts";
import type { ClusterOptions, Context } from "./context.ts";

export interface ContextOptions extends ClusterOptions, Access {
  readonly command: string;
}

export function fileContext(file: string, options: ContextOptions): Context {
  const { cwd = process.cwd(), env = process.env, command } = options;
  const backup = { cwd, ...options.vaults };
  const { usesFile, namedBy, readConnection, readSpec, withLogin } = clusterSource(file, { ...options, cwd, env });
  const inConnection: Context["inConnection"] = async (work) => {
    const connection = await readConnection();
    const { sudoPassword, warn } = options;
    const world = await openConnection(connection, { backup, env, sudoPassword, warn });
    return closeAfter(connection, world, () => work(connection, world), explainUnread);
  };
  /** Named vaults need no cluster. So variables that name one, but cannot be used, must not keep them closed. */
  async function isBare(): Promise<boolean> {
    if (backup.from === undefined) return false;
    if (usesFile()) return !existsSync(resolve(cwd, file));
    return options.fileWins === true && (await inConnection(async () => false).catch(() => true));
  }
  return {
    file,
    cwd,
    command,
    options,
    namedBy,
    readConnection,
    inConnection,
    readSpec,
    readText: async () => (usesFile() ? readFile(resolve(cwd, file), "utf8").catch(() => undefined) : undefined),
    async inWorld({ spec: other, check = false, isUnattended = false, ...needs }, work) {
      const spec = await (other === undefined ? readSpec({ warn: check }) : withLogin(other));
      if (check) await demandFitTrust(spec, options);
      const { passphrase, userPassword, warn, notice, acceptLoggedInput } = options;
      const sudoPassword = isUnattended ? undefined : options.sudoPassword;
      const world = await openWorld(spec, {
        sudoPassword,
        passphrase,
        userPassword,
        warn,
        notice,
        acceptLoggedInput,
        backup,
        ...needs,
      });
      return closeAfter(spec, world, () => work(spec, world));
    },
    async inApi(work) {
      const spec = await readSpec();
      const api = await openClusterApi(spec);
      const vaults = openBackups(backup, spec, api.cluster);
      return closeAfter(
        spec,
        api,
        () => work(spec, { ...vaults, ...api }).finally(() => vaults.close()),
        explainUnread,
      );
    },
    async inVaults(work) {
      const connection = (await isBare()) ? undefined : await readConnection();
      const spec = connection && specBehind(connection);
      if (connection !== undefined && spec === undefined) return inConnection((_, world) => work(world, undefined));
      const vaults = openBackups(backup, spec);
      return work(vaults, spec).finally(() => vaults.close());
    },
  };
}

/** Such a command has only asked the members' API. A failure with a cause has been explained already. */
const explainUnread: typeof explainSilence = async (failure, connection, api) =>
  failure instanceof QuorateError && failure.code === "E_NO_QUORUM" && !(failure.cause instanceof QuorateError)
    ? explainSilence(failure, connection, api).catch(() => failure)
    : failure;

async function closeAfter<T>(
  connection: Connection,
  opened: ConnectionApi,
  work: () => Promise<T>,
  explainRest?: typeof explainSilence,
): Promise<T> {
  try {
    return await work();
  } catch (error) {
    const explained = await explainAccess(await explainExpiry(error, connection, opened), connection, opened);
    throw explainRest === undefined ? explained : await explainRest(explained, connection, opened);
  } finally {
    await opened.close();
  }
}

/** Check supplied certificates before they are used. @throws QuorateErrors with every problem */
export async function demandFitTrust(spec: Spec, { passphrase }: Pick<ClusterOptions, "passphrase">): Promise<void> {
  const { tls } = spec;
  // The copy of kubeadm's client certificate is checked, and replaced, when it is used.
  if (platformKeeps(spec, "certificates")) return;
  if (tls === undefined || (tls.ca.kind === "own" && tls.supplied === undefined && tls.suppliedClient === undefined))
    return;
  const problems = await checkSupplied(spec, { passphrase });
  if (problems.length > 0) throw new QuorateErrors(problems);
}
