/** Why a valid set of certificates on a host has to be installed again. */
import type { X509Certificate } from "node:crypto";
import type { SuppliedPair, TlsSpec } from "../../cluster-file/spec.ts";
import { QuorateError } from "../../base/errors/errors.ts";
import { sha256Of } from "../../base/files/digest.ts";
import type { CertificateCheck, InstalledSet } from "./authority.ts";
import { chainTo } from "./chain.ts";
import { describeKey, hasAlgorithm } from "./keys.ts";
import { readableCertificates } from "./leaf-certificate.ts";
import { certificatesIn, fingerprintOf } from "./pem.ts";
import { certificatesOnly, countKeys, hasStrayContent, readBytes, readCertificateFile } from "./supplied-pem.ts";

/** The check of a set whose files an earlier release copied as they were supplied: they are written anew. */
export function checkContent(
  checked: CertificateCheck,
  installed: InstalledSet,
  supplied: SuppliedPair | undefined,
): CertificateCheck {
  const reasons = (["ca", "server", "peer"] as const)
    .filter((part) => hasStrayContent(installed[part]))
    .map((part) => `${part}: the file has ${countKeys(installed[part]) > 0 ? "a private key" : "a byte order mark"}`);
  if (supplied !== undefined && hasStrayKeyFile(installed, supplied.key))
    reasons.push("key: the file has a second private key or a byte order mark");
  return reasons.length === 0 ? checked : { ...checked, state: "wrong", reasons: [...checked.reasons, ...reasons] };
}

/** Keys stay on the host, so a copy of the supplied file is recognized by its digest. */
function hasStrayKeyFile({ keyDigests = [] }: InstalledSet, path: string): boolean {
  const bytes = unlessUnusable(() => readBytes(path));
  if (bytes === undefined || !keyDigests.includes(sha256Of(bytes))) return false;
  const text = bytes.toString("utf8");
  return countKeys(text) > 1 || text.includes("\uFEFF");
}

/** The check of a set whose supplied certificate the operator may have replaced since it was installed. */
export function checkSuperseded(
  checked: CertificateCheck,
  installed: InstalledSet,
  supplied: SuppliedPair,
  trusted: readonly X509Certificate[],
): CertificateCheck {
  if (checked.state === "wrong") return checked;
  const pem = unlessUnusable(() => readCertificateFile(supplied.cert));
  if (pem === undefined) return checked;
  if ([installed.server, installed.peer].every((text) => certificatesOnly(text, "the host") === pem)) return checked;
  const [leaf, ...between] = certificatesIn(pem, supplied.cert);
  const anchor = leaf && chainTo(trusted, leaf, between)?.at(-1);
  const isSameCa = anchor !== undefined && checked.issuers?.includes(fingerprintOf(anchor)) === true;
  return {
    ...checked,
    state: "outdated",
    superseded: isSameCa ? "same-ca" : "other-ca",
    reasons: [...checked.reasons, `the certificate on the host is not the one in ${supplied.cert}`],
  };
}

/** Adds to a check that the supplied certificate is a new one for the key which the member has. */
export function checkSuppliedKey(
  checked: CertificateCheck,
  installed: InstalledSet,
  supplied: SuppliedPair,
): CertificateCheck {
  if (checked.state === "ok" || installed.keyDigests?.length !== 2) return checked;
  const [next] = readableCertificates(unlessUnusable(() => readCertificateFile(supplied.cert)));
  const present = [installed.server, installed.peer].map((pem) => readableCertificates(pem)[0]);
  const isRenewal = present.every((one) => next && one?.publicKey.equals(next.publicKey) && !one.raw.equals(next.raw));
  return isRenewal ? { ...checked, hasSuppliedKey: true } : checked;
}

/** Adds to a check that the set's keys are not of the algorithm that the cluster file names. */
export function checkAlgorithm(checked: CertificateCheck, installed: InstalledSet, tls: TlsSpec): CertificateCheck {
  if (checked.state === "wrong" || tls.hasExplicitAlgorithm !== true) return checked;
  const other = [installed.server, installed.peer]
    .flatMap((pem) => certificatesIn(pem, "the host").slice(0, 1))
    .find(({ publicKey }) => !hasAlgorithm(publicKey, tls.algorithm));
  return other === undefined ? checked : { ...checked, otherKeys: describeKey(other.publicKey) };
}

/** The check of supplied files reports those that cannot be used; observing a host does not need them. */
function unlessUnusable<T>(read: () => T): T | undefined {
  try {
    return read();
  } catch (error) {
    if (error instanceof QuorateError) return undefined;
    throw error;
  }
}
