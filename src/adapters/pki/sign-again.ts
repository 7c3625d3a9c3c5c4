/** Signs a certificate again that somebody else has issued. Its private key is not needed. */
import type { KeyObject, X509Certificate } from "node:crypto";
import { signed, spkiOf } from "./certificate.ts";
import { keyPem, makeKey, type SigningKey } from "./keys.ts";
import { x509 } from "./library.ts";
import { Secret } from "./secret.ts";
import { validityFor, type Validity } from "./validity.ts";

/** Only the dates, the serial and the signature are new. @returns PEM */
export async function signAgain(
  certificate: X509Certificate,
  validity: Validity,
  caKey: SigningKey,
  otherKey?: KeyObject,
): Promise<string> {
  const library = await x509();
  const old = new library.X509Certificate(new Uint8Array(certificate.raw));
  return signed(library, caKey, {
    subject: old.subjectName,
    issuer: old.issuerName,
    publicKey: otherKey === undefined ? old.publicKey : spkiOf(otherKey),
    extensions: old.extensions,
    ...validity,
  });
}

const probeDays = 1 / 24;

/** A copy with a key of its own, for an hour. etcd accepts it like the original, whose key can so stay on its host. */
export async function probeLike(
  certificate: X509Certificate,
  caKey: SigningKey,
  now: number,
): Promise<{ readonly cert: string; readonly key: Secret }> {
  const { publicKey, privateKey } = await makeKey("ecdsa-p256");
  const cert = await signAgain(certificate, validityFor(probeDays, now), caKey, publicKey);
  return { cert, key: new Secret(keyPem(privateKey)) };
}
