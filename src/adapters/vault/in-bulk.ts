/** Work on many objects, also in a vault that lacks the optional members for it. */
import { ifQuorateError } from "../../base/errors/errors.ts";
import type { ReadableVault, Vault, VaultObject } from "./vault.ts";

/** The most that S3 removes with one request. */
export const batchSize = 1000;

export const concurrencyOf = (vault: Vault): number => vault.concurrency ?? 4;

/** Every object below a folder, in any order. @throws QuorateError E_VAULT */
export async function* pagesOf(
  vault: Vault,
  folder: string,
  signal?: AbortSignal,
): AsyncGenerator<readonly VaultObject[]> {
  if (vault.scan === undefined) yield await vault.list(folder, signal);
  else yield* vault.scan(folder, signal);
}

/** Removes one batch after the other, so an interruption leaves the later names. @throws QuorateError E_VAULT */
export async function removeInBatches(vault: Vault, names: Iterable<string>, signal?: AbortSignal): Promise<void> {
  const batch: string[] = [];
  async function removeBatch(): Promise<void> {
    if (vault.removeAll === undefined) for (const name of batch.splice(0)) await vault.remove(name, signal);
    else await vault.removeAll(batch.splice(0), signal);
  }
  for (const name of names) if (batch.push(name) === batchSize) await removeBatch();
  if (batch.length > 0) await removeBatch();
}

/** Larger objects are not held in memory ahead of their use. */
const smallBytes = 64 << 10;
const mostPerRead = 250;

export interface ReadAhead extends ReadableVault {
  /** Every object that was asked for is in memory. */
  readonly isComplete: boolean;
}

/** Reads these objects ahead of their use. What that misses is read singly, so each failure names its object. */
export async function withReadAhead(vault: Vault, objects: readonly VaultObject[]): Promise<ReadAhead> {
  const contents = new Map<string, Buffer>();
  const small = objects.filter(({ size }) => size <= smallBytes);
  for (let first = 0; first < small.length; first += mostPerRead) {
    const some = await vault.readAll?.(small.slice(first, first + mostPerRead)).catch(ifQuorateError);
    for (const [name, content] of some ?? []) contents.set(name, content);
  }
  return {
    url: vault.url,
    isComplete: contents.size === objects.length,
    async *read(name, signal) {
      const content = contents.get(name);
      if (content === undefined) yield* vault.read(name, signal);
      else yield content;
    },
  };
}
