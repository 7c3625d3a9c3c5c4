/** Removes what failed and killed backups have left in the vaults. */
import { asFailure } from "./failure.ts";
import { folderOf, manifestOf } from "./names.ts";
import { noteEnded } from "./notes.ts";
import type { Vault } from "../../adapters/vault/vault.ts";
import type { Store } from "./store.ts";

/**
 * Remove the objects of this machine's own attempt from the vaults in which it has no manifest. What cannot be removed
 * now is left to a later run, so this never rejects because of a vault.
 */
export async function removeAttempt(store: Store, vaults: readonly Vault[], backup: string): Promise<void> {
  const clean = async (vault: Vault): Promise<void> => {
    const objects = await vault.list(folderOf(backup));
    if (!objects.some(({ name }) => name === manifestOf(backup)))
      for (const { name } of objects) await vault.remove(name);
    await vault.sweep(folderOf(backup), 0);
  };
  const failures = await Promise.all(vaults.map((vault) => clean(vault).catch(asFailure)));
  if (failures.every((failure) => failure === undefined)) await noteEnded(store, backup);
}
