/** Recognizes certificates and keys that are not PEM. etcd and its clients read only PEM, so these are refused. */
import { createPrivateKey, X509Certificate } from "node:crypto";
import { adviceWord } from "../../base/errors/advice.ts";
import { QuorateError } from "../../base/errors/errors.ts";
import { binary, isBinary } from "../../base/files/user-text.ts";

interface OtherForm {
  readonly name: string;
  /** The command that writes the file as PEM to its standard output. */
  readonly convert?: (file: string) => string;
}

/**
 * @param text the bytes, decoded
 * @throws QuorateError E_PEM with the name of the form, and the command that converts it
 */
export function refuseOtherForm(bytes: Buffer, text: string, path: string): void {
  if (text.includes("-----BEGIN ")) return;
  const form = binaryForm(bytes) ?? base64Form(text);
  const name = form?.name ?? (isBinary(bytes) ? binary : undefined);
  if (name === undefined) return;
  const command = form?.convert?.(adviceWord(path));
  throw new QuorateError("E_PEM", `${path}: is ${name}, not PEM`, {
    where: path,
    expected: "PEM",
    found: name,
    next: command && `convert it, and name the new file: (umask 077; ${command} > NEW.pem)`,
  });
}

function binaryForm(bytes: Buffer): OtherForm | undefined {
  const start = bytes.subarray(0, 24).toString("hex");
  if (start.startsWith("feedfeed")) return { name: "a Java key store" };
  // What follows the tag and the length of the outer ASN.1 sequence.
  const content = /^30(?:[0-7].|80|81..|82.{4}|83.{6})(.*)/.exec(start)?.[1];
  if (content === undefined) return undefined;
  if (content.startsWith("020103"))
    return { name: "a PKCS#12 bundle", convert: (file) => `openssl pkcs12 -nodes -in ${file}` };
  if (content.startsWith("06092a864886f70d010702"))
    return { name: "a PKCS#7 bundle", convert: (file) => `openssl pkcs7 -inform DER -print_certs -in ${file}` };
  if (succeeds(() => new X509Certificate(bytes)))
    return { name: "a certificate in DER", convert: (file) => `openssl x509 -inform DER -in ${file}` };
  const types = ["pkcs8", "pkcs1", "sec1"] as const;
  if (types.some((type) => succeeds(() => createPrivateKey({ key: bytes, format: "der", type }))))
    return { name: "a private key in DER", convert: (file) => `openssl pkey -inform DER -in ${file}` };
  return undefined;
}

function base64Form(text: string): OtherForm | undefined {
  if (!/^[A-Za-z0-9+/=\s]+$/.test(text)) return undefined;
  const bytes = Buffer.from(text, "base64");
  if (bytes.includes("-----BEGIN "))
    return { name: "base64 of PEM, as in a kubeconfig or a Secret", convert: (file) => `base64 -di ${file}` };
  const inner = binaryForm(bytes);
  if (inner?.convert === undefined) return undefined;
  const { convert } = inner;
  return { name: `base64 of ${inner.name}`, convert: (file) => `base64 -di ${file} | ${convert("/dev/stdin")}` };
}

function succeeds(parse: () => unknown): boolean {
  try {
    parse();
    return true;
  } catch {
    return false;
  }
}
