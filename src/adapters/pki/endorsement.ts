/**
 * A CA's word for its successor: a certificate for the successor's key that is good for nothing but signing documents.
 * With it, a machine that has only the old CA can check the shared records. It gives no connection any trust.
 */
import type { X509Certificate } from "node:crypto";
import { makeLeaf } from "./certificate.ts";
import type { Signer } from "./ca.ts";
import { chainTo } from "./chain.ts";
import { readableCertificates } from "./leaf-certificate.ts";
import { isOperatorCertificate } from "./operator-certificate.ts";
import { certificatesIn, commonNameOf } from "./pem.ts";

/** Both in PEM. */
export interface Endorsement {
  readonly ca: string;
  readonly word: string;
}

export async function endorse(former: Signer, successor: Signer): Promise<Endorsement> {
  const [ca] = certificatesIn(successor.certificate, "the new CA") as [X509Certificate];
  const profile = { commonName: commonNameOf(ca), usages: [], isOperator: true, names: [] };
  const request = { profile, subject: {}, publicKey: ca.publicKey, issuer: former, validity: former.validity };
  return { ca: successor.certificate, word: await makeLeaf(request) };
}

/** Those for which one of the CAs has given its word, or one of their successors. */
export function believedAmong(endorsements: readonly Endorsement[], cas: readonly X509Certificate[]): Endorsement[] {
  const direct = endorsements.filter((one) => isBelieved(one, cas));
  if (direct.length === 0) return [];
  const rest = endorsements.filter((one) => !direct.includes(one));
  return [
    ...direct,
    ...believedAmong(
      rest,
      direct.flatMap(({ ca }) => readableCertificates(ca)),
    ),
  ];
}

/** An operator's own certificate has a second usage, so no operator can make a CA of its key. */
function isBelieved(endorsement: Endorsement, cas: readonly X509Certificate[]): boolean {
  const [[word], [ca, ...others]] = [readableCertificates(endorsement.word), readableCertificates(endorsement.ca)];
  if (word === undefined || ca === undefined || others.length > 0) return false;
  const isWord = isOperatorCertificate(word) && word.keyUsage.length === 1;
  return isWord && word.publicKey.equals(ca.publicKey) && chainTo(cas, word, []) !== undefined;
}
