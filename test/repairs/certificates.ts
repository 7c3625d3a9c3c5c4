/** The certificates of a lab. Each is issued once, and serves all cases with the same names. */
import { copyFileSync, mkdirSync, mkdtempSync } from "node:fs";
import { join } from "node:path";
import { testAuthority } from "../support/test-certificates.ts";

/** @returns a directory with `ca.crt`, `tls.crt` and `tls.key`, and without the CA's key */
export type CertificatesFor = (names: readonly string[]) => string;

/** doctor would report a certificate that expires soon. */
const validDays = 365;

export function createCertificates(parent: string, authorityName = "test-ca"): CertificatesFor {
  const home = mkdtempSync(join(parent, "certificates-"));
  const authority = testAuthority(home, authorityName, 10 * validDays);
  const issued = new Map<string, string>();
  return (names) => {
    const known = issued.get(names.join());
    if (known !== undefined) return known;
    const directory = join(home, String(issued.size));
    const { certFile, keyFile } = authority.issue("etcd", names, validDays);
    mkdirSync(directory);
    copyFileSync(authority.caFile, join(directory, "ca.crt"));
    copyFileSync(certFile, join(directory, "tls.crt"));
    copyFileSync(keyFile, join(directory, "tls.key"));
    issued.set(names.join(), directory);
    return directory;
  };
}
