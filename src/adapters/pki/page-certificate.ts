/** A server certificate for the page of `quorate serve`. No cluster trusts its CA. */
import { makeCa, makeLeaf } from "./certificate.ts";
import { keyPem, makeKey, signingKey } from "./keys.ts";
import { validityFor } from "./validity.ts";

/** The longest lifetime that Apple's systems accept, less the time by which certificates are back-dated. */
const days = 824;

/**
 * The key of the CA is not kept, so trusting the CA means trusting this one certificate.
 * @param now milliseconds since the epoch @returns PEM
 */
export async function makePageCertificate(names: readonly string[], now: number) {
  const [ca, leaf] = await Promise.all([makeKey("ecdsa-p256"), makeKey("ecdsa-p256")]);
  const key = await signingKey(ca.privateKey, "the CA of the page");
  const shared = { subject: {}, validity: validityFor(days, now) };
  const certificate = await makeCa({ ...shared, commonName: "quorate serve CA", publicKey: ca.publicKey, key });
  const profile = { commonName: "quorate serve", usages: ["serverAuth"], names } as const;
  const cert = await makeLeaf({ ...shared, profile, publicKey: leaf.publicKey, issuer: { certificate, key } });
  return { ca: certificate, cert, key: keyPem(leaf.privateKey) };
}
