/** Reads the CA and the client certificate that the operator supplies, usually the files that etcdctl uses. */
import { isAbsolute, relative, dirname, resolve } from "node:path";
import { QuorateError } from "../../base/errors/errors.ts";
import { readTlsFile } from "../../adapters/pki/key-file.ts";
import { certificatesIn } from "../../adapters/pki/pem.ts";
import type { OwnTrust } from "./trust.ts";

/** Paths as the operator typed them. */
export interface TrustFiles {
  readonly cacert: string | undefined;
  readonly cert: string | undefined;
  readonly key: string | undefined;
  readonly caKey: string | undefined;
  readonly peerCacert?: string | undefined;
  readonly peerCaKey?: string | undefined;
}

/**
 * Does not read keys: they are checked later, with all other files that the cluster file names.
 * @param file absolute path of the cluster file
 * @returns undefined when no file is supplied
 * @throws QuorateError E_USAGE, E_TLS_FILE, E_PEM
 */
export async function readOwnTrust(files: TrustFiles, cwd: string, file: string): Promise<OwnTrust | undefined> {
  const { cacert, cert, key, caKey, peerCacert, peerCaKey } = files;
  if (peerCaKey !== undefined && peerCacert === undefined)
    throw new QuorateError("E_USAGE", "--peer-ca-key was given without --peer-cacert", {
      expected: "--peer-cacert FILE beside it",
    });
  if (cacert === undefined) {
    const lone = Object.entries({ cert, key, "ca-key": caKey, "peer-cacert": peerCacert }).find(
      ([, path]) => path !== undefined,
    );
    if (lone === undefined) return undefined;
    throw new QuorateError("E_USAGE", `--${lone[0]} was given without --cacert`, {
      expected: "--cacert FILE beside it",
    });
  }
  if ((cert === undefined) !== (key === undefined))
    throw new QuorateError("E_USAGE", "a certificate and its key belong together", {
      expected: "--cert FILE and --key FILE",
    });
  const absolute = (path: string): string => resolve(cwd, path);
  const named = (path: string): string => pathIn(absolute(path), file);
  const readCa = async (path: string): Promise<OwnTrust["ca"]> => ({
    path: named(path),
    certificates: certificatesIn(await readTlsFile(absolute(path)), path),
  });
  const ca = await readCa(cacert);
  const [leaf] = cert === undefined ? [] : certificatesIn(await readTlsFile(absolute(cert)), cert);
  return {
    ca,
    peerCa: peerCacert === undefined ? undefined : await readCa(peerCacert),
    peerCaKey: peerCaKey === undefined ? undefined : named(peerCaKey),
    caKey: caKey === undefined ? undefined : named(caKey),
    client:
      leaf === undefined || cert === undefined || key === undefined
        ? undefined
        : { cert: named(cert), key: named(key), leaf },
  };
}

/** The path for the cluster file: relative when the file is in the same folder or below it, else absolute. */
function pathIn(path: string, file: string): string {
  const way = relative(dirname(file), path);
  return way.startsWith("..") || isAbsolute(way) ? path : `./${way}`;
}
