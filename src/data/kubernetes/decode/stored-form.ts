/** The forms in which kube-apiserver stores a value. Telling them apart needs no table of types. */
import { bytesAt, wireFields } from "./wire.ts";

export interface Encryption {
  /** As in the EncryptionConfiguration: "aescbc", "aesgcm", "secretbox" or "kms". */
  readonly provider: string;
  /** The name of the key, or of the KMS plug-in. */
  readonly keyName: string;
}

export type StoredForm =
  | { readonly form: "protobuf"; readonly apiVersion: string; readonly kind: string; readonly message: Uint8Array }
  | { readonly form: "json" }
  | ({ readonly form: "encrypted"; readonly version: string } & Encryption)
  | { readonly form: "unknown"; readonly reason: string };

/** It is followed by a `runtime.Unknown`, whose field 1 names the type, and whose field 2 is the object. */
export const protobufMagic = "k8s\0";

export function storedFormOf(value: Uint8Array): StoredForm {
  const start = Buffer.from(value.subarray(0, 300)).toString("latin1");
  const [, provider, version = "", keyName] = /^k8s:enc:(\w+):(v\d+):([ -9;-~]*):/.exec(start) ?? [];
  if (provider !== undefined && keyName !== undefined) return { form: "encrypted", provider, version, keyName };
  if (start.startsWith("{")) return { form: "json" };
  if (start.startsWith("\xd9\xd9\xf7")) return { form: "unknown", reason: "it is CBOR, which quorate does not read" };
  if (!start.startsWith(protobufMagic)) return { form: "unknown", reason: "it is neither protobuf nor JSON" };
  try {
    const envelope = wireFields(value.subarray(protobufMagic.length));
    const type = wireFields(bytesAt(envelope, 1));
    const kind = bytesAt(type, 2).toString();
    if (kind === "") return { form: "unknown", reason: "its protobuf names no kind" };
    return { form: "protobuf", apiVersion: bytesAt(type, 1).toString(), kind, message: bytesAt(envelope, 2) };
  } catch {
    return { form: "unknown", reason: "its protobuf is damaged" };
  }
}
