/** The login of a connection without a cluster file. Its files are read at each use, so renewed ones take effect. */
import type { ClusterOptions } from "../adapters/etcd/grpc-cluster.ts";
import { certificatesIn } from "../adapters/pki/pem.ts";
import { plainKey, readKeyFile, readTlsFile } from "../adapters/pki/key-file.ts";
import { certificatesOnly } from "../adapters/pki/supplied-pem.ts";
import { QuorateError } from "../base/errors/errors.ts";
import type { Login } from "../cluster-file/login.ts";
import type { ClientPem, ClientTrust } from "./world.ts";

/** Its methods throw QuorateError E_TLS_FILE, E_PEM, E_KEY_ENCRYPTED, E_KEY_MISMATCH. */
export function openLoginFiles(login: Login | undefined): ClientTrust {
  return {
    trusted: async () => (login?.ca === undefined ? undefined : readCertificates(login.ca)),
    storedClient: async () => (login?.ca === undefined && login?.cert === undefined ? undefined : readLogin(login)),
  };
}

/** What `openCluster` needs for a login. @param trust has the PEM texts, from the login's files or from the records */
export function clusterOptionsOf(
  login: Login | undefined,
  trust: Pick<ClientTrust, "storedClient">,
): Pick<ClusterOptions, "tls" | "userLogin"> {
  return {
    async tls() {
      const pem = await trust.storedClient();
      const { insecureSkipTlsVerify, serverName } = login ?? {};
      return insecureSkipTlsVerify === true || serverName !== undefined
        ? { ...pem, insecureSkipTlsVerify, serverName }
        : pem;
    },
    userLogin: login?.user,
  };
}

async function readLogin({ ca, cert, key }: Login): Promise<ClientPem> {
  return {
    ...(ca !== undefined && { ca: await readCertificates(ca) }),
    ...(cert !== undefined && key !== undefined && (await readPair(cert, key))),
  };
}

const readCertificates = async (path: string): Promise<string> => certificatesOnly(await readTlsFile(path), path);

async function readPair(certPath: string, keyPath: string): Promise<ClientPem> {
  const cert = await readCertificates(certPath);
  const key = plainKey(await readKeyFile(keyPath), keyPath);
  if (certificatesIn(cert, certPath)[0]?.checkPrivateKey(key) !== true)
    throw new QuorateError("E_KEY_MISMATCH", `${keyPath} is not the key of ${certPath}`, { where: keyPath });
  return { cert, key: key.export({ type: "pkcs8", format: "pem" }) };
}
