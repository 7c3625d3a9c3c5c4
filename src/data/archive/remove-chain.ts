/** What retention needs of the archive, in memory that does not grow with the objects of all chains. */
import { archiveFolder, byBackup } from "../backup/names.ts";
import { pagesOf, removeInBatches } from "../../adapters/vault/in-bulk.ts";
import type { Vault, VaultObject } from "../../adapters/vault/vault.ts";
import { readListing } from "./listing.ts";
import { chainFolder } from "./segment-name.ts";

export interface ChainSize {
  bytes: number;
  objects: number;
  /** The first and the last that were stored. One of them has the longest lock, unless `lock` was changed twice. */
  oldest: VaultObject;
  newest: VaultObject;
}

/** By the name of the backup. @throws QuorateError E_VAULT */
export async function measureChains(vault: Vault, signal?: AbortSignal): Promise<Map<string, ChainSize>> {
  const chains = new Map<string, ChainSize>();
  for await (const page of pagesOf(vault, archiveFolder, signal))
    // A name may be a part of the text of its whole page, which would then stay in memory.
    for (const [backup, objects] of byBackup(page.map((object) => ({ ...object, name: copyOf(object.name) }))))
      for (const object of objects) {
        const chain = chains.get(backup) ?? { bytes: 0, objects: 0, oldest: object, newest: object };
        chain.bytes += object.size;
        chain.objects += 1;
        if (object.modifiedAt < chain.oldest.modifiedAt) chain.oldest = object;
        if (object.modifiedAt >= chain.newest.modifiedAt) chain.newest = object;
        chains.set(backup, chain);
      }
  return chains;
}

const copyOf = (text: string): string => Buffer.from(text).toString();

/** Each look at a lock is a request. */
const mostLooks = 100;

/** The objects to ask for a lock: all of a short chain, and the ends of a long one. @throws QuorateError E_VAULT */
export async function objectsToAsk(vault: Vault, backup: string, size: ChainSize): Promise<VaultObject[]> {
  return size.objects <= mostLooks ? vault.list(chainFolder(backup)) : [size.newest, size.oldest];
}

/** A chain goes from its end, so that an interruption leaves its beginning. @throws QuorateError E_VAULT */
export async function removeChain(vault: Vault, backup: string): Promise<void> {
  const listing = await readListing(vault, backup);
  function* names(): Generator<string> {
    for (const { name } of listing.objectsWithin()) yield name;
  }
  await removeInBatches(vault, names());
  // What is no segment, and what a merge has stored meanwhile.
  for await (const page of pagesOf(vault, chainFolder(backup)))
    await removeInBatches(
      vault,
      page.map(({ name }) => name),
    );
}
