/** Checks a supplied CA before a cluster file names it. */
import { QuorateError } from "../../base/errors/errors.ts";
import type { SuppliedPair } from "../../cluster-file/spec.ts";
import { checkCa } from "./check-given.ts";
import { isEncrypted } from "./encrypted-key.ts";
import { demandPrivate, plainKey, readKeyFile } from "./key-file.ts";

/**
 * An encrypted key is not compared with the certificate: its passphrase is asked for only when it signs.
 * @param now milliseconds since the epoch
 * @throws QuorateError the first problem, since the others may only follow from it
 */
export async function demandSigningCa({ cert, key }: SuppliedPair, now: number): Promise<void> {
  throwFirst((await checkCa(cert, now)).problems);
  const pem = await readKeyFile(key);
  if (!isEncrypted(pem)) throwFirst((await checkCa(cert, now, { file: key, key: plainKey(pem, key) })).problems);
  await demandPrivate(key, "ca");
}

function throwFirst([problem]: readonly QuorateError[]): void {
  if (problem === undefined) return;
  if (problem.code !== "E_CERT_EXPIRED") throw problem;
  // The usual advice edits a cluster file, and there is none yet.
  const { where, expected, found } = problem.details;
  const next = "give a CA that is valid; if this machine's clock is wrong, correct it";
  throw new QuorateError(problem.code, problem.message, { where, expected, found, next });
}
