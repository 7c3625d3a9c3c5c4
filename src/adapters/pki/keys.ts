import { generateKeyPair, webcrypto, type KeyObject } from "node:crypto";
import { promisify } from "node:util";
import { QuorateError } from "../../base/errors/errors.ts";
import type { KeyAlgorithm } from "../../cluster-file/spec.ts";

const generate = promisify(generateKeyPair);

/** Generate a key pair, off the main thread. */
export function makeKey(algorithm: KeyAlgorithm): Promise<{ publicKey: KeyObject; privateKey: KeyObject }> {
  switch (algorithm) {
    case "ecdsa-p256":
      return generate("ec", { namedCurve: "P-256" });
    case "ecdsa-p384":
      return generate("ec", { namedCurve: "P-384" });
    case "ed25519":
      return generate("ed25519");
    case "rsa-2048":
    case "rsa-3072":
    case "rsa-4096":
      return generate("rsa", { modulusLength: Number(algorithm.slice("rsa-".length)) });
  }
}

/** Unencrypted PKCS#8 PEM, which etcd can read. */
export const keyPem = (key: KeyObject): string => key.export({ type: "pkcs8", format: "pem" });

/** A private key in the form that the X.509 library needs. */
export interface SigningKey {
  readonly key: webcrypto.CryptoKey;
  readonly algorithm: { readonly name: string; readonly hash?: string; readonly namedCurve?: string };
}

/** @throws QuorateError E_KEY_KIND for a key that quorate cannot sign with. */
export async function signingKey(key: KeyObject, where: string): Promise<SigningKey> {
  const algorithm = signatureAlgorithm(key, where);
  const pkcs8 = key.export({ type: "pkcs8", format: "der" });
  return { key: await webcrypto.subtle.importKey("pkcs8", pkcs8, algorithm, false, ["sign"]), algorithm };
}

const curves: Readonly<Record<string, { namedCurve: string; hash: string }>> = {
  prime256v1: { namedCurve: "P-256", hash: "SHA-256" },
  secp384r1: { namedCurve: "P-384", hash: "SHA-384" },
  secp521r1: { namedCurve: "P-521", hash: "SHA-512" },
};

function signatureAlgorithm(key: KeyObject, where: string): SigningKey["algorithm"] {
  const kind = key.asymmetricKeyType;
  if (kind === "ed25519") return { name: "Ed25519" };
  if (kind === "rsa") return { name: "RSASSA-PKCS1-v1_5", hash: "SHA-256" };
  const curve = curves[key.asymmetricKeyDetails?.namedCurve ?? ""];
  if (kind === "ec" && curve !== undefined) return { name: "ECDSA", ...curve };
  throw new QuorateError("E_KEY_KIND", `${where}: quorate cannot sign with this kind of key`, {
    where,
    expected: "RSA, ECDSA P-256, P-384 or P-521, or Ed25519",
    found: describeKey(key),
  });
}

/** A readable description: "ECDSA P-256", "RSA 2048", "Ed25519". */
export function describeKey(key: KeyObject): string {
  const details = key.asymmetricKeyDetails;
  switch (key.asymmetricKeyType) {
    case "rsa":
      return `RSA ${String(details?.modulusLength)}`;
    case "ec":
      return `ECDSA ${curves[details?.namedCurve ?? ""]?.namedCurve ?? details?.namedCurve ?? ""}`.trimEnd();
    case "ed25519":
      return "Ed25519";
    default:
      return key.asymmetricKeyType ?? key.type;
  }
}

const descriptions: Readonly<Record<KeyAlgorithm, string>> = {
  "ecdsa-p256": "ECDSA P-256",
  "ecdsa-p384": "ECDSA P-384",
  "rsa-2048": "RSA 2048",
  "rsa-3072": "RSA 3072",
  "rsa-4096": "RSA 4096",
  ed25519: "Ed25519",
};

export const hasAlgorithm = (key: KeyObject, algorithm: KeyAlgorithm): boolean =>
  describeKey(key) === descriptions[algorithm];

/** Current TLS libraries refuse RSA keys of less than 2048 bits. */
export const isWeak = ({ asymmetricKeyType, asymmetricKeyDetails }: KeyObject): boolean =>
  asymmetricKeyType === "rsa" && (asymmetricKeyDetails?.modulusLength ?? 0) < 2048;
