/** What is asked of the export for a client, and what it returns. */
import { QuorateError } from "../../../base/errors/errors.js";
import type { ClientKind, ClientName } from "../../../cluster-file/clients/client-kind.js";
import { clientKinds, isPlainDirectory } from "../../../cluster-file/clients/every-kind.js";

export interface ClientExport {
  readonly client: ClientName;
  /** The folder to write; created if it does not exist. */
  readonly out: string;
  /** Where that folder will be on the client's hosts; absolute. The settings name the certificates there. */
  readonly hostDir?: string | undefined;
  /** The client's user in etcd. Default: kube-apiserver-etcd-client, flannel or patroni. */
  readonly etcdUser?: string | undefined;
  /** The name of Patroni's cluster. Its user then needs only the keys of this cluster. */
  readonly scope?: string | undefined;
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

const invalid = (what: string, found: string, expected: string): QuorateError =>
  new QuorateError("E_USAGE", `${what} is not valid; nothing was written`, { expected, found: JSON.stringify(found) });
