/** The login of a connection without a cluster file. Its files are read at each use, so renewed ones take effect. */
import { certificatesIn } from "../adapters/pki/pem.js";
import { plainKey, readKeyFile, readTlsFile } from "../adapters/pki/key-file.js";
import { certificatesOnly } from "../adapters/pki/supplied-pem.js";
import { QuorateError } from "../base/errors/errors.js";
import type { Login } from "../cluster-file/connection.js";
import type { ClientPem, ClientTrust } from "./world.js";

/** Its methods throw QuorateError E_TLS_FILE, E_PEM, E_KEY_ENCRYPTED, E_KEY_MISMATCH. */
export function openLoginFiles(login: Login | undefined): ClientTrust {
  return {
    trusted: async () => (login?.ca === undefined ? undefined : readCertificates(login.ca)),
    storedClient: async () => login && readLogin(login),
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
  return { cert, key: key.export({ type: "pkcs8", format: "pem" }).toString() };
}
