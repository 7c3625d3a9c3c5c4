/** The target of a run → the access to its cluster. Prints which cluster it is. */
import { existsSync } from "node:fs";
import { resolve } from "node:path";
import { QuorateError } from "../../base/errors/errors.ts";
import { endpointIn } from "../../cluster-file/connection-to.ts";
import { specBehind, type Connection } from "../../cluster-file/connection.ts";
import type { UserLogin } from "../../cluster-file/login.ts";
import type { Access } from "../../jobs/connect/cluster-source.ts";
import type { ClusterOptions } from "../../jobs/connect/context.ts";
import { fitted } from "../../render/wrap.ts";
import { fileWords, type Session } from "../session.ts";
import type { AccessFlags } from "./flags.ts";
import { connectionFromFlags, timeoutsOf, wordsOf, type Chosen } from "./from-flags.ts";
import { isUnderSudo } from "./sudo.ts";
import { targetOfRun } from "./target.ts";
import { userLoginOf } from "./user.ts";
import { passwordVariables } from "./variables.ts";
import type { Invocation } from "../../base/errors/advised-command.ts";

/** A verb may open several contexts, but asks for a password and names the cluster only once. */
interface Memory {
  connection?: Promise<Connection>;
  user?: Promise<UserLogin | undefined>;
  isFileNamed?: boolean;
  /** The one that was read last. */
  cluster?: Connection;
}
const memories = new WeakMap<Session, Memory>();

function memoryOf(session: Session): Memory {
  const memory = memories.get(session) ?? {};
  memories.set(session, memory);
  return memory;
}

/** The same run, so its failure is advised on with the flags of the cluster that it has read. */
export function changedSession(session: Session, changes: Partial<Session>): Session {
  const changed = { ...session, ...changes };
  memories.set(changed, memoryOf(session));
  return changed;
}

export const clusterOfRun = (session: Session): Connection | undefined => memoryOf(session).cluster;

/** For advised commands: the cluster that the verb has read, or else its file. */
export const invocationOf = (session: Session): Invocation => clusterOfRun(session) ?? invocationOfFile(session);

/** Adds what the operator has typed besides the cluster's own flags. */
const asInvoked = <C extends Invocation>(session: Session, cluster: C): C => ({
  ...cluster,
  ...(session.keyWords.length > 0 && { keyWords: session.keyWords }),
  ...(isUnderSudo(session) && { sudo: "had" }),
});

/** For advised commands after `init`, whose new file replaces the flags. */
export const invocationOfFile = (session: Session): Invocation => asInvoked(session, { words: fileWords(session) });

/**
 * @param secrets for the hosts of `--ssh`
 * @throws QuorateError E_USAGE when two things name a cluster
 */
export function accessOf(session: Session, secrets: Pick<ClusterOptions, "sudoPassword"> = {}): Access {
  const { kind } = targetOfRun(session);
  const once = (choose: (session: Session) => Promise<Chosen>) => (): Promise<Connection> =>
    (memoryOf(session).connection ??= connectAndName(session, choose));
  async function amend<C extends Connection>(ofFile: C): Promise<C> {
    nameFile(session, ofFile);
    const words = ofFile.words ?? fileWords(session);
    const cluster = await withAccessFlags(
      session,
      asInvoked(session, words.length === 0 ? ofFile : { ...ofFile, words }),
    );
    memoryOf(session).cluster = cluster;
    return cluster;
  }
  switch (kind) {
    case "endpoints":
      return { connect: once(connectionFromFlags) };
    case "workload":
      return { connect: once(async () => (await import("./of-workload.ts")).connectionOfWorkload(session)) };
    case "hosts":
      return { connect: once(async () => (await import("./of-hosts.ts")).connectionOfHosts(session, secrets)) };
    case "this-machine":
      return { connect: once(searchHere) };
    case "file":
      return { amend };
    case "file-or-variables":
      return { connect: once(connectionFromFlags), fileWins: true, amend };
    case "file-or-search":
      return { find: once(searchHere), isForRepair: session.isForRepair, amend };
  }
}

/**
 * The connection of a file, with the user and the timeouts of the flags. No variable changes what a file says, but the
 * variables give the login that a file lacks.
 * @throws QuorateError E_USAGE for a flag whose subject the file decides; E_NO_TERMINAL
 */
export async function withAccessFlags<C extends Connection>(session: Session, ofFile: C): Promise<C> {
  const flags = session.access;
  const variables = loginVariables(session, ofFile);
  if (Object.keys(flags).length === 0 && (variables.user ?? variables.authJwtToken) === undefined) return ofFile;
  const { cacert, cert, key, insecureTransport, insecureSkipTlsVerify, insecureDiscovery, discoverySrvName } = flags;
  const [flag] = wordsOf({
    cacert,
    cert,
    key,
    insecureTransport,
    insecureSkipTlsVerify,
    insecureDiscovery,
    discoverySrvName,
    listenMetricsUrls: flags.listenMetricsUrls,
  });
  if (flag !== undefined)
    throw new QuorateError("E_USAGE", `${flag} does not apply to the cluster of a file`, {
      where: ofFile.file,
      next: "leave it out, or name the cluster with --endpoints",
    });
  const user = await (memoryOf(session).user ??= userLoginOf(session, flags, variables));
  return {
    ...ofFile,
    ...(user !== undefined && { login: { ...ofFile.login, user } }),
    timeouts: { ...ofFile.timeouts, ...timeoutsOf(flags) },
    everyMember: flags.cluster,
    words: [...(ofFile.words ?? []), ...wordsOf(flags)],
  };
}

/**
 * A password serves a `--user` on the command line too. A user counts only with a password, so that nothing is asked for
 * where etcd may need none, and only for a file without a login.
 */
function loginVariables(session: Session, ofFile: Connection): AccessFlags {
  const { env } = session.terminal;
  const { password, passwordFile } = passwordVariables(env);
  if (hasLogin(ofFile) || variablesNameOther(session, ofFile)) return { password, passwordFile };
  const user = env["ETCDCTL_USER"] || undefined;
  const hasPassword = (password ?? passwordFile) !== undefined || user?.includes(":") === true;
  const authJwtToken = env["ETCDCTL_AUTH_JWT_TOKEN"] || undefined;
  return { password, passwordFile, authJwtToken, user: hasPassword ? user : undefined };
}

/** Without `--client-cert-auth`, etcd takes no user from a certificate. */
function hasLogin(connection: Connection): boolean {
  const tls = specBehind(connection)?.tls;
  return (
    (connection.login?.user ?? connection.login?.cert) !== undefined || (tls !== undefined && tls.anyClient !== true)
  );
}

function variablesNameOther({ terminal: { env } }: Session, { members }: Connection): boolean {
  const listed = (env["ETCDCTL_ENDPOINTS"] ?? "").split(",").filter((text) => text !== "");
  const own = members.map(({ client }) => endpointIn(client.url)?.name);
  return listed.length > 0 && !listed.some((text) => own.includes(endpointIn(text)?.name));
}

const searchHere = async (session: Session): Promise<Chosen> =>
  (await import("../here/connection.ts")).connectionHere(session);

async function connectAndName(session: Session, choose: (session: Session) => Promise<Chosen>): Promise<Connection> {
  const { connection: chosen, origin, title, notes } = await choose(session);
  const connection = asInvoked(session, chosen);
  const isFileThere = existsSync(resolve(session.terminal.cwd, session.file));
  const found =
    (connection.workload ?? connection.machines)?.title ??
    `${title === undefined ? "" : `${title} at `}${urlsOf(connection)}`;
  printCluster(session, `${found} (from ${origin}${isFileThere ? `, not ${session.file}` : ""})`, notes);
  memoryOf(session).cluster = connection;
  return connection;
}

/** A cluster file is named only when a variable suggests another cluster: the output has its members' names. */
function nameFile(session: Session, connection: Connection): void {
  const memory = memoryOf(session);
  const isOther = variablesNameOther(session, connection);
  if (memory.isFileNamed === true || (specBehind(connection) !== undefined && !isOther)) return;
  memory.isFileNamed = true;
  const origin = `${session.file}${isOther ? ", not ETCDCTL_ENDPOINTS" : ""}`;
  printCluster(session, `${connection.name} at ${urlsOf(connection)} (from ${origin})`);
}

const urlsOf = ({ members }: Connection): string => members.map(({ client }) => client.url).join(", ");

export const printCluster = (session: Session, text: string, notes: readonly string[] = []): void =>
  session.note(...fitted([`Cluster: ${text}`, ...notes.map((note) => `! ${note}`)], session.layout.width));
