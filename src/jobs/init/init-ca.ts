/** `--ca-cert` and `--ca-key` of `init`: checks the two files, and names them as the cluster file must. */
import { resolve } from "node:path";
import { QuorateError } from "../../base/errors/errors.js";
import { writtenPath } from "../../cluster-file/file-context.js";
import type { SuppliedPair } from "../../cluster-file/spec.js";

export interface CaFiles {
  /** The certificate of the CA that is to sign for the cluster, in PEM. Needs `caKey`. */
  readonly caCert?: string | undefined;
  /** Its key. It stays where it is, and goes to no host. */
  readonly caKey?: string | undefined;
}

/**
 * @param file the cluster file, to which its paths are relative
 * @returns undefined when neither file is named
 * @throws QuorateError E_USAGE when only one is; the first problem of the files, such as E_KEY_MISMATCH
 */
export async function caOf({ caCert, caKey }: CaFiles, cwd: string, file: string): Promise<SuppliedPair | undefined> {
  if (caCert === undefined && caKey === undefined) return undefined;
  if (caCert === undefined || caKey === undefined) {
    const [given, missing] = caKey === undefined ? ["--ca-cert", "--ca-key"] : ["--ca-key", "--ca-cert"];
    throw new QuorateError("E_USAGE", `${given} needs ${missing}: quorate signs the members' certificates with both`, {
      where: given,
      next: `add ${missing} FILE; cfssl calls the two files ca.pem and ca-key.pem`,
    });
  }
  const { demandSigningCa } = await import("../../adapters/pki/signing-ca.js");
  await demandSigningCa({ cert: resolve(cwd, caCert), key: resolve(cwd, caKey) }, Date.now());
  return { cert: writtenPath(caCert, cwd, file), key: writtenPath(caKey, cwd, file) };
}
