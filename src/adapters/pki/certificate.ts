/** Creates certificates. The X.509 library is imported only when a function here is called. */
import { createHash, randomBytes, webcrypto, type KeyObject } from "node:crypto";
import { isIP } from "node:net";
import type { TlsSpec } from "../../cluster-file/spec.ts";
import type { SigningKey } from "./keys.ts";
import { x509, type X509Library } from "./library.ts";
import { documentSigning } from "./operator-certificate.ts";
import type { Profile } from "./profile.ts";
import { usageIds } from "../../base/tls/certificate.ts";
import type { Validity } from "./validity.ts";

/** A CA certificate, in PEM, and its key. */
export interface Issuer {
  readonly certificate: string;
  readonly key: SigningKey;
}

type Subject = TlsSpec["subject"];
type Names = import("@peculiar/x509").Name;
type Certificate = import("@peculiar/x509").X509Certificate;

interface Request {
  readonly subject: Subject;
  readonly publicKey: KeyObject;
  readonly validity: Validity;
}

/** Create a self-signed CA that can sign leaf certificates but no other CA. PEM. */
export async function makeCa(request: Request & { commonName: string; key: SigningKey }): Promise<string> {
  const library = await x509();
  const { KeyUsageFlags } = library;
  const publicKey = spkiOf(request.publicKey);
  const subject = distinguishedName(library, request.subject, request.commonName);
  return signed(library, request.key, {
    ...{ subject, issuer: subject, publicKey, ...request.validity },
    extensions: [
      new library.BasicConstraintsExtension(true, 0, true),
      new library.KeyUsagesExtension(KeyUsageFlags.keyCertSign | KeyUsageFlags.cRLSign, true),
      new library.SubjectKeyIdentifierExtension(keyIdentifier(publicKey)),
    ],
  });
}

/** Create a leaf certificate for a profile, signed by the issuer. PEM, without the chain. */
export async function makeLeaf(request: Request & { profile: Profile; issuer: Issuer }): Promise<string> {
  const library = await x509();
  const { profile, issuer } = request;
  const publicKey = spkiOf(request.publicKey);
  const signer = new library.X509Certificate(issuer.certificate);
  const fields = profile.unit === undefined ? request.subject : { ...request.subject, OU: profile.unit };
  const subject = distinguishedName(library, fields, profile.commonName, profile);
  return signed(library, issuer.key, {
    ...{ subject, issuer: signer.subjectName, publicKey, ...request.validity },
    extensions: [
      new library.BasicConstraintsExtension(false, undefined, true),
      keyUsage(library, request.publicKey),
      new library.ExtendedKeyUsageExtension([
        ...profile.usages.map((usage) => usageIds[usage]),
        ...(profile.isOperator === true ? [documentSigning] : []),
      ]),
      ...alternativeNames(library, profile.names),
      new library.SubjectKeyIdentifierExtension(keyIdentifier(publicKey)),
      ...authorityKey(library, signer),
    ],
  });
}

/** Create a certificate signing request that asks for what `makeLeaf` would issue. PEM. */
export async function makeRequest(
  profile: Profile,
  subject: Subject,
  publicKey: KeyObject,
  signer: SigningKey,
): Promise<string> {
  const library = await x509();
  const keys = {
    privateKey: signer.key,
    publicKey: await webcrypto.subtle.importKey("spki", spkiOf(publicKey), signer.algorithm, true, ["verify"]),
  };
  const extensions = [
    keyUsage(library, publicKey),
    new library.ExtendedKeyUsageExtension(profile.usages.map((usage) => usageIds[usage])),
    ...alternativeNames(library, profile.names),
  ];
  const name = distinguishedName(library, subject, profile.commonName);
  const fields = { name, keys, signingAlgorithm: signer.algorithm, extensions };
  return `${(await library.Pkcs10CertificateRequestGenerator.create(fields, webcrypto)).toString("pem").trim()}\n`;
}

type Parameters = import("@peculiar/x509").X509CertificateCreateWithKeyParams;

/** Sign these fields under a new serial. PEM. */
export async function signed(
  { X509CertificateGenerator }: X509Library,
  { key: signingKey, algorithm: signingAlgorithm }: SigningKey,
  fields: Omit<Parameters, "serialNumber" | "signingKey" | "signingAlgorithm">,
): Promise<string> {
  const all = { ...fields, serialNumber: serial(), signingKey, signingAlgorithm };
  return `${(await X509CertificateGenerator.create(all, webcrypto)).toString("pem").trim()}\n`;
}

/** keyEncipherment concerns RSA keys only; cfssl sets it on all. */
function keyUsage(library: X509Library, publicKey: KeyObject): import("@peculiar/x509").Extension {
  const { digitalSignature, keyEncipherment } = library.KeyUsageFlags;
  const rsa = publicKey.asymmetricKeyType === "rsa";
  return new library.KeyUsagesExtension(rsa ? digitalSignature | keyEncipherment : digitalSignature, true);
}

function alternativeNames(library: X509Library, names: readonly string[]): import("@peculiar/x509").Extension[] {
  if (names.length === 0) return [];
  const items = names.map((value) => ({ type: isIP(value) === 0 ? ("dns" as const) : ("ip" as const), value }));
  return [new library.SubjectAlternativeNameExtension(items)];
}

export const spkiOf = (key: KeyObject): Uint8Array<ArrayBuffer> =>
  new Uint8Array(key.export({ type: "spki", format: "der" }));

/** The subject key identifier: 160 bits of a SHA-256 over the public key (RFC 7093 §2, method 4). */
const keyIdentifier = (publicKey: Uint8Array): string =>
  createHash("sha256").update(publicKey).digest("hex").slice(0, 40);

/** The identifier of the key that signed a certificate or CRL; empty when the CA certificate has no key identifier. */
export function authorityKey(library: X509Library, issuer: Certificate): import("@peculiar/x509").Extension[] {
  const keyId = issuer.getExtension(library.SubjectKeyIdentifierExtension)?.keyId;
  return keyId === undefined ? [] : [new library.AuthorityKeyIdentifierExtension(keyId)];
}

/** Fields are in cfssl's order. Each value has a string type, so that the library interprets no escapes in it. */
function distinguishedName(
  library: X509Library,
  subject: Subject,
  commonName: string,
  { organizations, title }: Pick<Profile, "organizations" | "title"> = {},
): Names {
  const { C, ST, L, O, OU } = subject;
  const parts: [string, string | undefined][] = [
    ["C", C],
    ["ST", ST],
    ["L", L],
    ...(organizations ?? [O]).map((value): [string, string | undefined] => ["O", value]),
    ["T", title],
    ["OU", OU],
    ["CN", commonName],
  ];
  return new library.Name(
    parts.flatMap(([type, value]) =>
      value === undefined || value === "" ? [] : [{ [type]: [directoryString(library, value)] }],
    ),
  );
}

const directoryString = (library: X509Library, value: string): { printableString: string } | { utf8String: string } =>
  library.Name.isPrintableString(value) ? { printableString: value } : { utf8String: value };

/** 18 random bytes, positive and without a leading zero byte. */
function serial(): string {
  const bytes = randomBytes(18);
  bytes[0] = (bytes[0]! & 0x3f) | 0x40;
  return bytes.toString("hex");
}
