/**
 * Lets Node's TLS accept a server whose certificate names an earlier certificate of a trusted root, as Go does. OpenSSL
 * has no option for that, so it gets a copy of the root with the serial that the server's certificate names, and
 * without key identifiers. The copy has the root's name, key, dates and constraints, so OpenSSL still makes every
 * check, and trusts nothing that the root has not signed. It does not verify the signature of a trusted root itself.
 */
import { X509Certificate } from "node:crypto";
import type { DetailedPeerCertificate } from "node:tls";
import { fromBER, Integer, ObjectIdentifier, OctetString, Primitive, type AsnType } from "asn1js";
import { childrenOf, isIssuedBy } from "./issuer.ts";
import { certificatesInPem } from "./parse.ts";

/** PEM texts, by the fingerprint of their root. They last as long as this process. */
const standIns = new Map<string, Set<string>>();

const subjectKeyIdentifier = "2.5.29.14";
const authorityKeyIdentifier = "2.5.29.35";

/** The numbers of context-specific tags (RFC 5280, 4.1 and 4.2.1.1). */
const tags = { extensions: 3, issuerSerial: 2 } as const;
const contextSpecific = 3;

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
  const copy = fromBER(root.raw, { parseEmbedded: false }).result;
  const fields = childrenOf(childrenOf(copy)[0]);
  const serial = namedSerial(issued);
  if (serial !== undefined) fields[fields.findIndex((field) => field instanceof Integer)] = serial;
  const extensions = extensionsOf(copy);
  const kept = extensions.filter((one) => ![subjectKeyIdentifier, authorityKeyIdentifier].includes(idOf(one)));
  extensions.splice(0, extensions.length, ...kept);
  return new X509Certificate(Buffer.from(copy.toBER())).toString();
}

/** The serial that a certificate names for that of its issuer, as `authorityKeyIdentifier=issuer:always` adds it. */
function namedSerial({ raw }: X509Certificate): Integer | undefined {
  const extensions = extensionsOf(fromBER(raw, { parseEmbedded: false }).result);
  const value = childrenOf(extensions.find((one) => idOf(one) === authorityKeyIdentifier)).at(-1);
  if (!(value instanceof OctetString)) return undefined;
  const serial = tagged(fromBER(value.valueBlock.valueHexView).result, tags.issuerSerial);
  return serial instanceof Primitive ? new Integer({ valueHex: serial.valueBlock.valueHexView }) : undefined;
}

const extensionsOf = (certificate: AsnType): AsnType[] =>
  childrenOf(childrenOf(tagged(childrenOf(certificate)[0], tags.extensions))[0]);

const tagged = (parent: AsnType | undefined, tag: number): AsnType | undefined =>
  childrenOf(parent).find(({ idBlock }) => idBlock.tagClass === contextSpecific && idBlock.tagNumber === tag);

function idOf(extension: AsnType): string {
  const [id] = childrenOf(extension);
  return id instanceof ObjectIdentifier ? id.getValue() : "";
}
