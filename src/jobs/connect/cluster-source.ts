/** Where a job learns which cluster it is for: from a file of either kind, or from a connection that the caller makes. */
import { existsSync } from "node:fs";
import { resolve } from "node:path";
import { openLedger } from "../../adapters/records/folder-ledger.ts";
import { asHealed } from "../../adapters/records/healing.ts";
import { QuorateError } from "../../base/errors/errors.ts";
import { byHand, joined } from "../../base/errors/advice.ts";
import { specBehind, type Connection } from "../../cluster-file/connection.ts";
import { readConnectionFile, type ConnectionReading } from "../../cluster-file/load-connection.ts";
import { needsHosts } from "../../cluster-file/needs-hosts.ts";
import type { Spec } from "../../cluster-file/spec.ts";
import type { ClusterOptions, Context } from "./context.ts";
import { repairSpecOf } from "./machines/repair-spec.ts";
import { withMembersFound } from "./workload/of-file.ts";

export interface Access {
  /** Makes the connection that is used instead of the file. */
  readonly connect?: (() => Promise<Connection>) | undefined;
  /** `connect` counts only while the file does not exist. A restore may write that file. */
  readonly fileWins?: boolean | undefined;
  /** Makes the connection when the file does not exist. */
  readonly find?: (() => Promise<Connection>) | undefined;
  /** `find` also serves work that needs hosts. */
  readonly isForRepair?: boolean | undefined;
  /** Changes what the file says. */
  readonly amend?: (<C extends Connection>(ofFile: C) => Promise<C>) | undefined;
}

export interface ClusterSource extends Pick<Context, "readConnection" | "readSpec" | "namedBy"> {
  usesFile(): boolean;
  /** Gives the caller's login to a spec that a job has read itself, such as that of an earlier run. */
  withLogin(spec: Spec): Promise<Spec>;
}

export function clusterSource(
  file: string,
  options: ClusterOptions & Access & { readonly cwd: string },
): ClusterSource {
  const { cwd, env, connect, find, fileWins = false, amend, userLogin } = options;
  const exists = (): boolean => existsSync(resolve(cwd, file));
  const usesFile = (): boolean => connect === undefined || (fileWins && exists());
  let reading: Promise<ConnectionReading> | undefined;
  let connecting: Promise<Connection> | undefined;
  async function amended<C extends Connection>(written: C): Promise<C> {
    const connection = userLogin === undefined ? written : { ...written, login: { ...written.login, user: userLogin } };
    return amend === undefined ? connection : amend(connection);
  }
  async function readHealed(): Promise<ConnectionReading> {
    const { connection, warnings } = await readConnectionFile(file, { cwd, env });
    const search = { env: env ?? process.env, warn: options.warn };
    return { connection: await withMembersFound(asHealed(connection), search), warnings };
  }
  // That the file is missing is not kept, since a restore may write it.
  const read = (): Promise<ConnectionReading> => reading ?? (exists() ? (reading = readHealed()) : readHealed());
  let amending: Promise<Connection> | undefined;
  const amendOnce = <C extends Connection>(written: C): Promise<C> => (amending ??= amended(written)) as Promise<C>;
  async function readConnection(): Promise<Connection> {
    if (connect !== undefined && !usesFile()) return (connecting ??= connect());
    if (find !== undefined && !exists()) return (connecting ??= find());
    const ofFile = await read().catch((error: unknown) => Promise.reject(exists() ? error : withOtherWay(error)));
    return amendOnce(ofFile.connection);
  }
  let specifying: Promise<Spec> | undefined;
  const specOfFound = (): Promise<Spec> =>
    (specifying ??= readConnection().then((connection) => repairSpecOf(connection, env ?? process.env)));
  return {
    usesFile,
    namedBy: namedBy(options),
    withLogin: async (spec) => (spec.login === undefined && spec.words === undefined ? amended(spec) : spec),
    readConnection,
    async readSpec(how) {
      if (!usesFile() && fileWins) throw onlyEndpoints(file);
      if (!usesFile() || (namedBy(options) === "search" && !exists())) return specOfFound();
      const { connection, warnings } = await read();
      const spec = specBehind(connection);
      // Before the connection is amended, which may ask for a password.
      if (spec === undefined && connection.workload === undefined) throw needsHosts(connection.file);
      if (spec === undefined) return specOfFound();
      if (how?.warn === true) options.onFileWarnings?.(await stillToDecide(warnings, spec));
      return amendOnce(spec);
    },
  };
}

/** Once a cluster exists, the plan of an upgrade and `quorate advise` name the risks of a version. */
async function stillToDecide(warnings: readonly QuorateError[], { stateDir }: Spec): Promise<readonly QuorateError[]> {
  const others = warnings.filter(({ code }) => code !== "E_VERSION_RISKY");
  if (others.length === warnings.length) return warnings;
  return (await openLedger(stateDir).formed()) === undefined ? warnings : others;
}

function namedBy({ connect, fileWins, find, isForRepair }: Access): NonNullable<Context["namedBy"]> {
  if (connect !== undefined && fileWins !== true) return "caller";
  return find !== undefined && isForRepair === true ? "search" : "file";
}

function withOtherWay(error: unknown): unknown {
  if (!(error instanceof QuorateError) || error.code !== "E_NO_FILE") return error;
  const otherWay = joined("; ", byHand`any running etcd can be named with --endpoints`);
  return error.changed(error.parts, { remedies: [...error.instructions.remedies, otherWay] });
}

const onlyEndpoints = (file: string): QuorateError =>
  new QuorateError("E_NO_FILE", `there is no file ${file}, and this needs the members' hosts, not only endpoints`, {
    where: file,
  });
