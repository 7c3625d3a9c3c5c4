/** Writes one stream to several vaults. The slowest sets the pace, and one that fails does not stop the others. */
import { PassThrough } from "node:stream";
import { QuorateError } from "../../base/errors/errors.ts";
import type { Chunks, Vault } from "../../adapters/vault/vault.ts";
import { asFailure } from "./failure.ts";

/** @throws QuorateError E_VAULT, E_VAULT_TAKEN */
export async function createNew(vault: Vault, name: string, content: Chunks): Promise<void> {
  if ((await vault.create(name, content)) === "exists")
    throw new QuorateError("E_VAULT_TAKEN", `${name} exists already and was not replaced`, { where: vault.url });
}

/**
 * @param failures gets the vaults that fail, also when the content fails: its source may have waited too long for them
 * @throws the content's own errors; no vault has the object then
 */
export async function fanOut(
  vaults: readonly Vault[],
  name: string,
  content: Chunks,
  failures: Map<Vault, QuorateError>,
): Promise<void> {
  let wake = (): void => undefined;
  const branches = vaults.map((vault) => {
    const pipe = new PassThrough({ objectMode: true, highWaterMark: 4 });
    for (const event of ["drain", "close", "error"]) pipe.on(event, () => wake());
    const done = createNew(vault, name, pipe).catch((error: unknown) => error);
    return { vault, pipe, done: done.finally(() => pipe.destroy()) };
  });
  try {
    for await (const chunk of content) {
      const open = branches.filter(({ pipe }) => !pipe.destroyed);
      if (open.length === 0) break;
      for (const { pipe } of open) pipe.write(chunk);
      while (open.some(({ pipe }) => pipe.writableNeedDrain)) await new Promise<void>((resolve) => (wake = resolve));
    }
  } catch (error) {
    for (const { pipe } of branches) pipe.destroy(error as Error);
    for (const { vault, done } of branches) if ((await done) !== error) failures.set(vault, asFailure(await done));
    throw error;
  }
  for (const { pipe } of branches) pipe.end();
  for (const { vault, done } of branches) if ((await done) !== undefined) failures.set(vault, asFailure(await done));
}
