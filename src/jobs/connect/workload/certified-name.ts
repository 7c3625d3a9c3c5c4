/** The name under which a member that advertises none is verified. Pure. */
import { readableCertificates } from "../../../adapters/pki/leaf-certificate.js";

/** @returns the qualified form of the host name that the certificate has, unless it has the name itself or no such form */
export function certifiedName(hostname: string, pem: string | undefined): string {
  const [certificate] = readableCertificates(pem);
  if (certificate === undefined || certificate.checkHost(hostname) !== undefined) return hostname;
  const names = [...(certificate.subjectAltName ?? "").matchAll(/(?:^|, )DNS:([\w*.-]+)/g)];
  const qualified = names.map(([, name = ""]) => name.replace(/^\*/, hostname));
  return qualified.find((name) => name.startsWith(`${hostname}.`)) ?? hostname;
}
