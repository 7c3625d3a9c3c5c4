/** What is asked of the export for a client, and what it returns. */
import { QuorateError } from "../../../base/errors/errors.ts";
import type { ClientKind, ClientName } from "../../../cluster-file/clients/client-kind.ts";
import { clientKinds, isPlainDirectory } from "../../../cluster-file/clients/every-kind.ts";
import { missingLines, type NeededUser } from "../../../cluster-file/needed-user.ts";
import type { Spec } from "../../../cluster-file/spec.ts";

export interface ClientExport {
  readonly client: ClientName;
  /**
   * The folder to write; created if it does not exist. Default: the client's name, or patroni-SCOPE where another scope
   * has that folder.
   */
  readonly out?: string | undefined;
  /** Where that folder will be on the client's hosts; absolute. The settings name the certificates there. */
  readonly hostDir?: string | undefined;
  /** The client's user in etcd. Default: kube-apiserver-etcd-client, flannel, patroni or patroni-SCOPE. */
  readonly etcdUser?: string | undefined;
  /** The name of Patroni's cluster. Its user then needs only the keys of this cluster. */
  readonly scope?: string | undefined;
  /** Export although the client then reads and writes all keys: flannel without authentication, or a user with the role root. */
  readonly acceptFullAccess?: boolean | undefined;
}

/** Without a user and a scope, all exports for that program are meant. */
export type ExportChoice = Pick<ClientExport, "client" | "etcdUser" | "scope">;

export interface ExportedClient {
  /** Absolute paths; the settings are the first. */
  readonly files: readonly string[];
  readonly hostDir: string;
  /** Its name in `certs`; undefined without TLS, and without the CA's key. */
  readonly certificate: string | undefined;
  /** What the cluster file needs for this client before `auth.enabled` becomes true. */
  readonly authLines: readonly string[];
  readonly warnings: readonly string[];
  /** The cluster exists, but its etcd could not be given the client's user. `up` does that; a warning says why. */
  readonly isUserPending?: true | undefined;
}

/** @throws QuorateError E_USAGE for a request that is not valid */
export function kindOf({ client, hostDir, etcdUser, scope }: ClientExport): ClientKind {
  if (!Object.hasOwn(clientKinds, client)) throw invalid("the client", client, Object.keys(clientKinds).join(", "));
  // These values are written for a shell, systemd and a role's grant, which quote in different ways.
  if (hostDir !== undefined && !isPlainDirectory(hostDir))
    throw invalid("--host-dir", hostDir, "an absolute path of letters, digits and . _ - + @");
  if (scope !== undefined && !/^\w[\w.-]*$/.test(scope)) throw invalid("--scope", scope, "letters, digits and . _ -");
  if (etcdUser !== undefined && !/^[^\s\p{Cc}]{1,128}$/u.test(etcdUser))
    throw invalid("--etcd-user", etcdUser, "1 to 128 characters, without spaces");
  return clientKinds[client];
}

/** Each of Patroni's clusters gets a user of its own, unless the file has one for all of them. */
export function neededUserOf(spec: Spec, request: ClientExport): NeededUser {
  const kind = kindOf(request);
  const { client, scope, etcdUser } = request;
  const usual = { name: kind.user, role: client, prefix: kind.prefix(spec, scope), needsPassword: kind.usesGateway };
  if (etcdUser !== undefined) return { ...usual, name: etcdUser };
  if (scope === undefined || !kind.usesGateway || spec.auth?.enabled !== true) return usual;
  const own = `${kind.user}-${scope}`;
  const isShared = !Object.hasOwn(spec.auth.users, own) && missingLines(spec.auth, usual).length === 0;
  return isShared ? usual : { ...usual, name: own, role: own };
}

const invalid = (what: string, found: string, expected: string): QuorateError =>
  new QuorateError("E_USAGE", `${what} is not valid; nothing was written`, { expected, found: JSON.stringify(found) });
