/** What the records say about the certificate with which this machine connects. */
import { certificatesInPem } from "../../base/tls/parse.ts";
import type { OwnCertificate } from "../../base/tls/own-certificate.ts";
import { nowOf } from "./ca.ts";
import type { TrustContext } from "./ca-succession.ts";
import { commonNameOf, validityOf } from "./pem.ts";
import { ownCertificateIn, personOf } from "./person.ts";
import { readRevocations } from "./revocation-record.ts";
import { shareLeft } from "./validity.ts";
import { rootCommonName } from "./names.ts";

/** @returns undefined unless quorate has issued it for itself: a supplied or a borrowed one has other remedies */
export function ownCertificate({ spec, tls, cas, folder, options }: TrustContext): OwnCertificate | undefined {
  const [leaf] = tls.suppliedClient === undefined ? certificatesInPem(ownCertificateIn(spec)) : [];
  if (leaf === undefined || commonNameOf(leaf) !== rootCommonName) return undefined;
  const person = personOf(leaf);
  const { revoked, list } = readRevocations(folder);
  const revokedAt = revoked.find(({ serial }) => serial === leaf.serialNumber)?.at;
  const hasCaKey = cas.signing().canSign();
  const isDue = (notBefore: Date, notAfter: Date): boolean =>
    shareLeft({ notBefore, notAfter }, nowOf(options)) < tls.renewAt;
  const { notBefore, notAfter } = validityOf(leaf);
  return {
    ...(person !== undefined && { person: person.name }),
    notAfter: notAfter.toISOString(),
    isDue: isDue(notBefore, notAfter),
    ...(revokedAt !== undefined && { revokedAt }),
    hasCaKey,
    canRenew: hasCaKey && (person === undefined || revokedAt === undefined),
    ...(list !== undefined && isDue(new Date(list.from), new Date(list.to)) && { listDueBy: list.to }),
  };
}
