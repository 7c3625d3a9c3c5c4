/** Work on many objects, also in a vault that lacks the optional members for it. */
import type { Vault, VaultObject } from "./vault.js";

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
