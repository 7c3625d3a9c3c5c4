/** The certificate of the page: a supplied one, or one of quorate's own. */
import { X509Certificate } from "node:crypto";
import { isIP } from "node:net";
import { join } from "node:path";
import { createSecureContext } from "node:tls";
import { QuorateError } from "../../base/errors/errors.ts";
import { replaceFile } from "../../base/files/durable-file.ts";
import { textNow } from "../../base/files/if-there.ts";
import { readKeyFile, readTlsFile } from "../../adapters/pki/key-file.ts";
import { makePageCertificate } from "../../adapters/pki/page-certificate.ts";
import { daysLeft } from "../../adapters/pki/validity.ts";
import type { ServeConfig } from "./config.ts";

/** The file that clients need to verify quorate's own certificate. */
export const caFileOf = ({ listenerDir }: ServeConfig): string => join(listenerDir, "ca.pem");

/**
 * Read the certificate and its key. quorate's own is replaced when it lacks a name or ends within 30 days.
 * @returns PEM; undefined without TLS @throws QuorateError E_SERVE_TLS
 */
export async function tlsOf(config: ServeConfig, now = Date.now()): Promise<{ cert: string; key: string } | undefined> {
  const { tls } = config;
  if (tls === undefined) return undefined;
  const own = join(config.listenerDir, "server.pem");
  const files = tls === "own" ? { cert: own, key: own } : tls;
  try {
    if (tls === "own" && !fits(textNow(own), config.names, now)) {
      const { ca, cert, key } = await makePageCertificate(config.names, now);
      await replaceFile(caFileOf(config), ca, 0o644);
      // In one file, so that a crash cannot leave a certificate with the wrong key.
      await replaceFile(own, `${cert}${key}`);
    }
    const pair = { cert: await readTlsFile(files.cert), key: await readKeyFile(files.key) };
    createSecureContext(pair);
    return pair;
  } catch (cause) {
    throw new QuorateError("E_SERVE_TLS", "the certificate and the key of the page cannot be used", {
      where: files.cert,
      expected: "a certificate and its key, as PEM",
      found: (cause as Error).message,
      ...(cause instanceof QuorateError && cause.hasOwnAdvice && cause.advice),
      cause,
    });
  }
}

function fits(pem: string | undefined, names: readonly string[], now: number): boolean {
  if (pem === undefined) return false;
  const certificate = new X509Certificate(pem);
  const has = (name: string) => (isIP(name) === 0 ? certificate.checkHost(name) : certificate.checkIP(name));
  return names.every(has) && daysLeft(new Date(certificate.validTo), now) > 30;
}
