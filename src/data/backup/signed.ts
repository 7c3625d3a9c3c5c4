/**
 * A signed document has two lines of JSON: the content, and an Ed25519 signature of that line with its line feed. The
 * content includes the object's name, so that a vault cannot return one document in place of another.
 */
import { createPublicKey, sign, verify, type KeyObject } from "node:crypto";
import { promisify } from "node:util";
import * as z from "zod/mini";
import { QuorateError, type ErrorCode } from "../../base/errors/errors.ts";
import { sha256Of } from "../../base/files/digest.ts";
import { jsonIn } from "../../base/files/json.ts";
import type { ReadableVault, Vault } from "../../adapters/vault/vault.ts";
import { wholeOf } from "../../adapters/vault/whole.ts";
import { createNew } from "./fan-out.ts";
import type { Store } from "./store.ts";

/** The newest that is read. A document names it only when a quorate that knows only format 1 would misread it. */
const format = 2;
const frame = z.object({ format: z.int(), object: z.string() });
const seal = z.object({ key: z.string().check(z.regex(/^[0-9a-f]{16}$/)), ed25519: z.string() });

/** Exporting a key takes longer than checking a signature. */
const fingerprints = new WeakMap<KeyObject, string>();

function fingerprintOf(key: KeyObject): string {
  const fingerprint = fingerprints.get(key) ?? sha256Of(key.export({ type: "spki", format: "der" })).slice(0, 16);
  fingerprints.set(key, fingerprint);
  return fingerprint;
}

/** The document is not encrypted. @throws QuorateError E_VAULT, E_VAULT_TAKEN, E_BACKUP_KEY */
export async function writeSigned({ keys }: Store, vault: Vault, name: string, value: object): Promise<void> {
  const signer = await keys.signer();
  const content = Buffer.from(`${JSON.stringify({ format: 1, object: name, ...value })}\n`);
  const signature = {
    key: fingerprintOf(createPublicKey(signer)),
    ed25519: sign(null, content, signer).toString("base64"),
  };
  await createNew(vault, name, [content, Buffer.from(`${JSON.stringify(signature)}\n`)]);
}

/**
 * @param shape a `z.object` for the content
 * @throws QuorateError E_VAULT, E_BACKUP_SIGNATURE, E_BACKUP_FORMAT, E_BACKUP_DAMAGED
 */
export async function readSigned<T>(
  store: Store,
  vault: ReadableVault,
  name: string,
  shape: z.ZodMiniType<T>,
): Promise<T> {
  const { value, unsigned } = await readClaimed(store, vault, name, shape);
  if (unsigned !== undefined && !store.keys.allowUnsigned) throw unsigned;
  return value;
}

/** Like `readSigned`, but returns what is wrong with the signature beside the content, which is then only a claim. */
export async function readClaimed<T>({ keys }: Store, vault: ReadableVault, name: string, shape: z.ZodMiniType<T>) {
  const refuse = (code: ErrorCode, why: string) => new QuorateError(code, `${name} ${why}`, { where: vault.url });
  const bytes = await wholeOf(vault.read(name), 16 << 20);
  const content = bytes.subarray(0, bytes.indexOf("\n") + 1 || bytes.length);
  const json = jsonIn(content.toString());
  const [head, value] = [frame.safeParse(json).data, shape.safeParse(json).data];
  if (head !== undefined && head.format > format)
    throw refuse("E_BACKUP_FORMAT", `has format ${head.format}; this quorate reads up to format ${format}`);
  if (head === undefined || value === undefined) throw refuse("E_BACKUP_DAMAGED", "cannot be parsed");
  if (head.object !== name) throw refuse("E_BACKUP_DAMAGED", "has the content of another object");
  const signature = seal.safeParse(jsonIn(bytes.subarray(content.length).toString())).data;
  const key = (await keys.trusted()).find((one) => fingerprintOf(one) === signature?.key);
  const fault = await signatureFault(content, signature, key);
  return {
    value,
    signedBy: signature?.key,
    isForeign: signature !== undefined && key === undefined,
    unsigned: fault === undefined ? undefined : refuse("E_BACKUP_SIGNATURE", fault),
  };
}

/** Signatures are most of the work of a long listing, so they are checked on the other cores. */
const verifyInPool = promisify(verify);

async function signatureFault(
  content: Buffer,
  signature: z.infer<typeof seal> | undefined,
  key: KeyObject | undefined,
): Promise<string | undefined> {
  if (signature === undefined) return "is not signed";
  if (key === undefined) return `is signed with an unknown key (${signature.key})`;
  const isIntact = await verifyInPool(null, content, key, Buffer.from(signature.ed25519, "base64"));
  return isIntact ? undefined : "was changed after it was signed";
}
