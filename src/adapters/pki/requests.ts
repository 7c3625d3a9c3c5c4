/** Reads certificate signing requests, for keys that stay on the host where they were generated. */
import { createPublicKey, webcrypto, type KeyObject } from "node:crypto";
import { QuorateError } from "../../base/errors/errors.ts";
import { describeKey, isWeak } from "./keys.ts";
import { x509 } from "./library.ts";

/**
 * The public key in a PEM request. The request's own signature is verified, so the sender has the private key. Names
 * and extensions in the request are ignored: a host does not choose its identity.
 * @throws QuorateError E_CSR, E_CERT_WEAK
 */
export async function readRequest(pem: string, where: string): Promise<KeyObject> {
  const library = await x509();
  let publicKey: KeyObject;
  let genuine: boolean;
  try {
    const request = new library.Pkcs10CertificateRequest(pem);
    publicKey = createPublicKey({ key: Buffer.from(request.publicKey.rawData), format: "der", type: "spki" });
    genuine = await request.verify(webcrypto);
  } catch (cause) {
    throw new QuorateError("E_CSR", `${where}: cannot be read`, {
      where,
      expected: "PEM with -----BEGIN CERTIFICATE REQUEST-----, for an RSA, ECDSA or Ed25519 key",
      cause,
    });
  }
  if (!genuine) throw new QuorateError("E_CSR", `${where}: its signature does not match its public key`, { where });
  if (isWeak(publicKey)) {
    throw new QuorateError("E_CERT_WEAK", `${where}: is for a key of less than 2048 bits`, {
      where,
      found: describeKey(publicKey),
    });
  }
  return publicKey;
}
