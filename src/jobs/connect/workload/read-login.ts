/** The certificates and the password with which a member's own container would ask etcd. They stay in memory. */
import { Secret } from "../../../adapters/pki/secret.js";
import type { UserLogin } from "../../../cluster-file/login.js";
import type { FoundTrust } from "../../../cluster-file/workload.js";
import type { ContainerStart } from "./read-start.js";
import type { Port } from "../../../base/tls/side.js";
import { readTrustBy } from "../discovery/read-trust.js";

interface TlsStart extends Pick<ContainerStart, "settings" | "environment" | "description"> {
  readonly found: Pick<ContainerStart["found"], "readFile">;
}

/** @returns undefined for a listener without TLS */
export function readTrust(start: TlsStart, port: Port): Promise<FoundTrust | undefined> {
  const { settings, environment, description, found } = start;
  const { ETCDCTL_CACERT: ca, ETCDCTL_CERT: cert, ETCDCTL_KEY: key } = environment;
  const tls = { settings, workingDirectory: description?.workingDirectory, forClients: { ca, cert, key } };
  return readTrustBy((path) => found.readFile(path), tls, port);
}

/** From the variables of Bitnami's image, or else from etcdctl's. */
export async function readUser({ environment, found }: ContainerStart): Promise<UserLogin | undefined> {
  const { ETCD_ROOT_PASSWORD, ETCD_ROOT_PASSWORD_FILE: file, ETCDCTL_USER = "", ETCDCTL_PASSWORD } = environment;
  const ofRoot = ETCD_ROOT_PASSWORD || (file && (await found.readFile(file))?.replace(/\n+$/, ""));
  if (ofRoot) return { name: "root", password: new Secret(ofRoot) };
  const [, name, attached] = /^([^:]+)(?::(.*))?$/s.exec(ETCDCTL_USER) ?? [];
  const password = ETCDCTL_PASSWORD || attached;
  return name !== undefined && password ? { name, password: new Secret(password) } : undefined;
}
