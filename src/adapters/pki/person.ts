/**
 * The certificate of one person or runner. It is that of etcd's user root, with the name as its OU. Its title tells it
 * from the shared certificate, whose OU the cluster file may set, and says whether the holder got the CA's key.
 */
import type { X509Certificate } from "node:crypto";
import { join } from "node:path";
import { textNow } from "../../base/files/if-there.ts";
import { certificatesInPem } from "../../base/tls/parse.ts";
import type { Spec } from "../../cluster-file/spec.ts";
import type { Person } from "./authority.ts";
import { pkiFolder } from "./files.ts";
import { isOperatorCertificate } from "./operator-certificate.ts";
import { rootProfile, type Profile } from "./profile.ts";

const titles = { plain: "operator", withCaKey: "operator with CA key" } as const;

/** No organization: the one in the cluster file may grant rights in Kubernetes. */
export const personProfile = ({ name, hasCaKey }: Person): Profile => ({
  ...rootProfile,
  organizations: [],
  title: hasCaKey ? titles.withCaKey : titles.plain,
  unit: name,
});

/** @returns undefined for any other certificate, also for the shared one of root */
export function personOf(certificate: X509Certificate): Person | undefined {
  if (!isOperatorCertificate(certificate)) return undefined;
  const field = (type: string): string | undefined => new RegExp(`^${type}=(.*)$`, "m").exec(certificate.subject)?.[1];
  const [name, title] = [field("OU"), field("title")];
  if (name === undefined || (title !== titles.plain && title !== titles.withCaKey)) return undefined;
  return { name, hasCaKey: title === titles.withCaKey };
}

/** The same for the first certificate of a PEM text. */
export function personIn(pem: string | undefined): Person | undefined {
  const [leaf] = certificatesInPem(pem ?? "");
  return leaf && personOf(leaf);
}

/** The certificate with which these records connect, in PEM. */
export const ownCertificateIn = (records: Pick<Spec, "stateDir">): string | undefined =>
  textNow(join(pkiFolder(records), "client", "live", "root.pem"));

/** The person for whom these records were exported. */
export const ownPerson = (records: Pick<Spec, "stateDir">): Person | undefined => personIn(ownCertificateIn(records));
