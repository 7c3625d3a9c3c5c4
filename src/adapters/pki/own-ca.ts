/** The cluster's own CA: created at first use, kept in ca.pem and ca-key.pem. The key is never copied to a host. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { createPublicKey, type KeyObject } from "node:crypto";
import { QuorateError } from "../../base/errors/errors.ts";
import type { Spec, TlsSpec } from "../../cluster-file/spec.ts";
import { demandRightClock, nowOf, signerOf, untilFailure, type AuthorityOptions, type Ca, type Signer } from "./ca.ts";
import { encryptKey } from "./encrypted-key.ts";
import { sweep } from "../../base/files/durable-file.ts";
import { makeFolder, readIfThere, writeOnce } from "./files.ts";
import { caKey, demandPrivate } from "./key-file.ts";
import { keyPem, makeKey, signingKey } from "./keys.ts";
import { x509 } from "./library.ts";
import { caCommonName } from "./names.ts";
import { revealed } from "./secret.ts";
import { readCertificateFile } from "./supplied-pem.ts";
import { demandWithin, validityFor } from "./validity.ts";
import { makeCa } from "./certificate.ts";

/** The number of own CAs that were created. The first is ca.pem, the next ca-2.pem. */
export function ownCaCount(folder: string): number {
  let count = 0;
  while (existsSync(join(folder, caFiles(count + 1).file))) count += 1;
  return count;
}

export const caFiles = (index: number): { file: string; key: string } =>
  index === 1 ? { file: "ca.pem", key: "ca-key.pem" } : { file: `ca-${index}.pem`, key: `ca-${index}-key.pem` };

/**
 * @param folder absolute; created with mode 0700 together with the CA
 * @param index number of the CA, from 1; the newest by default
 */
export function ownCa(
  spec: Spec,
  tls: TlsSpec,
  folder: string,
  options: AuthorityOptions,
  index = Math.max(1, ownCaCount(folder)),
): Ca {
  const file = join(folder, caFiles(index).file);
  const keyFile = join(folder, caFiles(index).key);

  /**
   * Write the key first and the certificate second, each only if it does not exist. So there is one key and one
   * matching certificate in the end, even if two processes run at once or one is killed between the two writes.
   */
  async function open(): Promise<Signer> {
    const storedCa = readCertificateFile(file);
    const storedKey = await readIfThere(keyFile);
    if (storedKey === undefined && storedCa !== undefined) throw keyAbsent(file, keyFile);
    if (storedCa === undefined) await demandRightClock(options);
    const key = storedKey === undefined ? await makeCaKey() : await openKey(storedKey);
    const trusted = storedCa ?? (await writeOnce(file, await certify(key)));
    await sweep(folder);
    return signerOf({ trusted, file }, { key, file: keyFile });
  }

  async function makeCaKey(): Promise<KeyObject> {
    void x509();
    await makeFolder(folder);
    const passphrase = revealed(await options.passphrase?.("protect"));
    const { privateKey } = await makeKey(tls.algorithm);
    const text = passphrase === undefined ? keyPem(privateKey) : await encryptKey(privateKey, passphrase);
    const stored = await writeOnce(keyFile, text);
    return stored === text ? privateKey : openKey(stored);
  }

  async function openKey(pem: string): Promise<KeyObject> {
    await demandPrivate(keyFile, "ca");
    return caKey(pem, keyFile, options.passphrase);
  }

  async function certify(key: KeyObject): Promise<string> {
    const now = nowOf(options);
    const validity = validityFor(tls.caDays, now);
    demandWithin(validity, tls.leafDays, now, "tls: the certificates' lifetime");
    return makeCa({
      commonName: caCommonName(spec.name, index),
      subject: tls.subject,
      publicKey: createPublicKey(key),
      key: await signingKey(key, keyFile),
      validity,
    });
  }

  return {
    file,
    trusted: () => readCertificateFile(file),
    canSign: () => existsSync(keyFile) || !existsSync(file),
    signer: untilFailure(open),
  };
}

/** For a CA whose certificate is known, but whose key is not on this machine. */
export function keyAbsent(file: string, keyFile: string | undefined): QuorateError {
  const message = `${file}: the CA's key is not on this machine, so quorate cannot issue certificates`;
  const expected = keyFile && `the key in ${keyFile}`;
  return new QuorateError("E_CA_KEY_ABSENT", message, { where: keyFile ?? file, expected });
}
