/** The login of members that were found, with their own certificates. */
import type { ClusterOptions } from "../adapters/etcd/grpc-cluster.ts";
import type { Login } from "../cluster-file/login.ts";
import type { FoundTrust } from "../cluster-file/workload.ts";
import { clusterOptionsOf, openLoginFiles } from "./login-files.ts";
import type { ClientPem, ClientTrust } from "./world.ts";

export interface FoundLogin {
  readonly options: ClusterOptions;
  readonly authority: ClientTrust;
}

interface Found {
  readonly clientTrust?: FoundTrust | undefined;
  readonly peerTrust?: FoundTrust | undefined;
}

/** @throws QuorateError as `openLoginFiles` */
export async function openFoundLogin({ clientTrust, peerTrust }: Found, login: Login | undefined): Promise<FoundLogin> {
  const authority = trustOf(clientTrust, login);
  // Later, a file that cannot be used would look like members that do not answer.
  await authority.storedClient();
  const insecureSkipTlsVerify = login?.insecureSkipTlsVerify ?? clientTrust?.insecureSkipTlsVerify;
  const ofLogin = clusterOptionsOf({ ...login, insecureSkipTlsVerify }, authority);
  const otherNames = clientTrust?.otherNames;
  const options = {
    ...ofLogin,
    ...(otherNames && { tls: async () => ({ ...(await ofLogin.tls()), otherNames }) }),
    ...(peerTrust && { probe: async () => ({ ...peerTrust, key: peerTrust.key?.reveal() }) }),
  };
  return { options, authority };
}

/** Each file that the operator names replaces what was found in the members. */
function trustOf(found: FoundTrust | undefined, login: Login | undefined): ClientTrust {
  const files = openLoginFiles(login);
  async function storedClient(): Promise<ClientPem | undefined> {
    const { ca, cert, key } = found ?? {};
    const pair = cert !== undefined && key !== undefined && { cert, key: key.reveal() };
    const pem = { ...(ca !== undefined && { ca }), ...pair, ...(await files.storedClient()) };
    return Object.keys(pem).length === 0 ? undefined : pem;
  }
  return { storedClient, trusted: async () => (await storedClient())?.ca };
}
