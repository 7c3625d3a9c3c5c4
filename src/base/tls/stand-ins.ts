/**
 * Lets Node's TLS accept a server whose certificate names an earlier certificate of a trusted root, as Go does. OpenSSL
 * has no option for that, so it gets a copy of the root with the serial that the server's certificate names, and
 * without key identifiers. The copy has the root's name, key, dates and constraints, so OpenSSL still makes every
 * check, and trusts nothing that the root has not signed. It does not verify the signature of a trusted root itself.
 */
import { X509Certificate } from "node:crypto";
import type { DetailedPeerCertificate } from "node:tls";
import { childrenOf, elementsIn, encoded, signedFieldsOf, tags, type Element } from "./der.js";
import { isIssuedBy } from "./issuer.js";
import { certificatesInPem } from "./parse.js";

/** PEM texts, by the fingerprint of their root. They last as long as this process. */
const standIns = new Map<string, Set<string>>();

/** The object identifiers 2.5.29.14 and 2.5.29.35, encoded. */
const subjectKeyIdentifier = "551d0e";
const authorityKeyIdentifier = "551d23";

/** @param ca PEM text of the trusted certificates @returns the same, and the stand-ins that are known for them */
export function withStandIns(ca: string): string {
  if (standIns.size === 0) return ca;
  const copies = certificatesInPem(ca).flatMap(({ fingerprint256 }) => [...(standIns.get(fingerprint256) ?? [])]);
  return [ca, ...copies].join("\n");
}

/**
 * Call this when OpenSSL has refused a server.
 * @param shown what the server has sent
 * @returns whether the server needs a stand-in, so that another attempt with `withStandIns` may succeed
 */
export function learnStandIns(ca: string, shown: DetailedPeerCertificate | undefined): boolean {
  const roots = certificatesInPem(ca).filter((root) => isIssuedBy(root, root));
  let isNeeded = false;
  for (const certificate of chainOf(shown)) {
    for (const root of roots.filter((one) => isIssuedBy(certificate, one) && !certificate.checkIssued(one))) {
      const known = standIns.get(root.fingerprint256) ?? new Set<string>();
      standIns.set(root.fingerprint256, known.add(standInFor(root, certificate)));
      isNeeded = true;
    }
  }
  return isNeeded;
}

/** Leaf first. Node links each certificate to its issuer, and a root to itself. */
export function chainOf(shown: DetailedPeerCertificate | undefined): X509Certificate[] {
  const chain = new Map<string, X509Certificate>();
  for (let next = shown; next?.raw !== undefined && !chain.has(next.fingerprint256); next = next.issuerCertificate)
    chain.set(next.fingerprint256, new X509Certificate(next.raw));
  return [...chain.values()];
}

function standInFor(root: X509Certificate, issued: X509Certificate): string {
  const serial = namedSerial(issued);
  const fields = signedFieldsOf(root.raw).map((field) => {
    if (field.tag === tags.integer && serial !== undefined) return encoded(tags.integer, [serial]);
    if (field.tag !== tags.extensions) return field.whole;
    const kept = extensionsIn(field).filter(
      (one) => ![subjectKeyIdentifier, authorityKeyIdentifier].includes(idOf(one)),
    );
    return encoded(tags.extensions, [
      encoded(
        tags.sequence,
        kept.map(({ whole }) => whole),
      ),
    ]);
  });
  const signature = childrenOf(elementsIn(root.raw)[0])
    .slice(1)
    .map(({ whole }) => whole);
  return new X509Certificate(encoded(tags.sequence, [encoded(tags.sequence, fields), ...signature])).toString();
}

/** The serial that a certificate names for that of its issuer, as `authorityKeyIdentifier=issuer:always` adds it. */
function namedSerial({ raw }: X509Certificate): Buffer | undefined {
  const extensions = extensionsIn(signedFieldsOf(raw).find(({ tag }) => tag === tags.extensions));
  const value = childrenOf(extensions.find((one) => idOf(one) === authorityKeyIdentifier)).at(-1);
  return childrenOf(childrenOf(value)[0]).find(({ tag }) => tag === tags.issuerSerial)?.content;
}

const extensionsIn = (field: Element | undefined): Element[] => childrenOf(childrenOf(field)[0]);

const idOf = (extension: Element): string => childrenOf(extension)[0]?.content.toString("hex") ?? "";
