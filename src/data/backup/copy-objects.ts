/** Copies objects between vaults as they are stored, so it needs no key. Each is read back from where it has arrived. */
import { crc32 } from "node:zlib";
import type { Vault } from "../../adapters/vault/vault.ts";
import { wholeOf } from "../../adapters/vault/whole.ts";
import { QuorateError } from "../../base/errors/errors.ts";
import { tapped } from "./blocks.ts";
import { asFailure } from "./failure.ts";
import type { Transfer } from "./fetch.ts";
import type { Part } from "./manifest.ts";
import { checkPart, storedBytes } from "./parts.ts";

export interface Way extends Transfer {
  readonly from: Vault;
  readonly to: Vault;
}

/**
 * A part gets its name only once its SHA-256 is the signed one. CRC-32 then shows that the same bytes were stored.
 * @throws QuorateError E_VAULT, E_BACKUP_DAMAGED, E_INTERRUPTED; its `where` is the vault that is at fault
 */
export async function copyPart({ from, to, signal, progress }: Way, part: Part): Promise<void> {
  const sent = { bytes: 0, sum: 0 };
  const stored = { bytes: 0, sum: 0 };
  function add(total: typeof sent, chunk: Uint8Array, verb: string): void {
    total.bytes += chunk.length;
    total.sum = crc32(chunk, total.sum);
    progress?.(total.bytes, part.size, `${verb} ${part.name.split("/")[1]}`);
  }
  const content = tapped(storedBytes(from, part, signal), (chunk) => add(sent, chunk, "copying"));
  if ((await to.create(part.name, content, signal)) === "exists") return checkPart(to, part, signal);
  for await (const chunk of to.read(part.name, signal)) add(stored, chunk, "checking");
  if (stored.bytes === sent.bytes && stored.sum === sent.sum) return;
  await to.remove(part.name, signal).catch(asFailure);
  throw differs(to, part.name);
}

const longestDocument = 16 << 20;

/** A signed document keeps its signature. @throws like `copyPart` */
export async function copyDocument({ from, to, signal }: Way, name: string): Promise<void> {
  const bytes = await wholeOf(from.read(name, signal), longestDocument);
  await to.create(name, [bytes], signal);
  if (!bytes.equals(await wholeOf(to.read(name, signal), longestDocument))) throw differs(to, name);
}

const differs = ({ url }: Vault, name: string): QuorateError =>
  new QuorateError("E_BACKUP_DAMAGED", `${name} differs from the object that was to be copied`, { where: url });
