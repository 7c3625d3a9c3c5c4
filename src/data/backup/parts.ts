/** A part is an object that is compressed and encrypted as the settings say. A signed document holds its digest. */
import { createHash } from "node:crypto";
import { QuorateError } from "../../base/errors/errors.ts";
import type { Chunks, Vault } from "../../adapters/vault/vault.ts";
import { decrypted, encrypted } from "./age-payload.ts";
import { tapped } from "./blocks.ts";
import { digestedInThread } from "./digest-in-thread.ts";
import { fanOut } from "./fan-out.ts";
import { gunzipped, gzipped } from "./gzip.ts";
import type { Part } from "./manifest.ts";
import type { Store } from "./store.ts";

/**
 * Stream content into vaults, in constant memory.
 * @param name gets the endings `.gz` and `.age` as they apply
 * @param contentDigest the content's SHA-256 in hex once it has ended, if the caller computes that anyway
 * @returns the part, which is in every vault that `failures` does not name
 * @throws the content's own errors; QuorateError E_BACKUP_KEY
 */
export async function writePart(
  { settings, keys }: Store,
  vaults: readonly Vault[],
  name: string,
  content: Chunks,
  failures = new Map<Vault, QuorateError>(),
  contentDigest?: () => string,
): Promise<{ part: Part; failures: Map<Vault, QuorateError> }> {
  const envelope = await keys.envelope();
  const part = { name: `${name}${settings.compress ? ".gz" : ""}${envelope ? ".age" : ""}`, size: 0, plainSize: 0 };
  let stream = tapped(content, ({ length }) => (part.plainSize += length));
  if (settings.compress) stream = gzipped(stream);
  if (envelope !== undefined) stream = encrypted(stream, envelope);
  stream = tapped(stream, ({ length }) => (part.size += length));
  const isAsItCame = !settings.compress && envelope === undefined;
  const stored =
    isAsItCame && contentDigest ? { stream, digest: contentDigest } : digested(stream, contentDigest !== undefined);
  await fanOut(vaults, part.name, stored.stream, failures);
  return { part: { ...part, sha256: stored.digest() }, failures };
}

/** A smaller part is hashed before a thread has started. */
const worthThreadBytes = 32 << 20;

/** @param isThreadBusy with other work on the same content */
function digested(content: Chunks, isThreadBusy: boolean): { stream: Chunks; digest: () => string } {
  if (isThreadBusy) {
    let digest = "";
    return { stream: digestedInThread(content, (hex) => (digest = hex)), digest: () => digest };
  }
  const hash = createHash("sha256");
  return { stream: tapped(content, (chunk) => hash.update(chunk)), digest: () => hash.digest("hex") };
}

const damaged = ({ url }: Vault, { name }: Part, how: string): QuorateError =>
  new QuorateError("E_BACKUP_DAMAGED", `${name} is not what was stored: ${how}`, { where: url });

/** The bytes as they are in the vault. @throws QuorateError E_VAULT; E_BACKUP_DAMAGED at the end */
export async function* storedBytes(vault: Vault, part: Part, signal?: AbortSignal): AsyncGenerator<Uint8Array> {
  const { stream, digest } = digested(vault.read(part.name, signal), part.size > worthThreadBytes);
  let size = 0;
  for await (const chunk of stream) {
    size += chunk.length;
    if (size > part.size) throw damaged(vault, part, `it has more than ${part.size} bytes`);
    yield chunk;
  }
  if (size < part.size) throw damaged(vault, part, `it has ${size} of ${part.size} bytes`);
  if (digest() !== part.sha256) throw damaged(vault, part, "its SHA-256 differs from the signed one");
}

/** Compare a part with its digest. Needs no key. @throws QuorateError E_VAULT, E_BACKUP_DAMAGED */
export async function checkPart(vault: Vault, part: Part, signal?: AbortSignal): Promise<void> {
  for await (const chunk of storedBytes(vault, part, signal)) void chunk;
}

/**
 * The original content of a part. The digest is checked at the end, so nothing may be trusted before that.
 * @throws QuorateError E_VAULT, E_BACKUP_DAMAGED, E_BACKUP_KEY
 */
export async function* readPart(
  store: Store,
  vault: Vault,
  part: Part,
  signal?: AbortSignal,
): AsyncGenerator<Uint8Array> {
  let [size, checked] = [0, false];
  let stream: Chunks = (async function* () {
    yield* storedBytes(vault, part, signal);
    checked = true;
  })();
  if (part.name.endsWith(".age")) stream = decrypted(stream, store.keys);
  if (/\.gz(\.age)?$/.test(part.name)) stream = gunzipped(stream);
  const chunks = tapped(stream, ({ length }) => {
    if ((size += length) > part.plainSize) throw new Error("its content is too long");
  });
  const explained = async (error: Error): Promise<never> => {
    if (!(error instanceof QuorateError)) throw damaged(vault, part, error.message);
    // A changed age header must not be reported as a wrong key.
    if (error.code === "E_BACKUP_KEY") await checkPart(vault, part, signal);
    throw error;
  };
  try {
    for (let next; (next = await chunks.next().catch(explained)).done !== true;) yield next.value;
  } finally {
    await chunks.return(undefined);
  }
  // gunzip ends early at padding, and the digest would then never be compared.
  if (!checked || size !== part.plainSize) throw damaged(vault, part, "its content ends early");
}
