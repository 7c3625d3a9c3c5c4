/** Reads all that the schedule depends on: the locations, and this machine's notes. */
import type { Catalogue } from "./backup.ts";
import { readCatalogue } from "./catalogue.ts";
import { unfilled } from "./notes.ts";
import { stateOf, type BackupState } from "./state.ts";
import type { Store } from "./store.ts";

/** @param recent read only back to the newest restore-tested backup */
export async function readState(
  store: Store,
  clock: { now(): number },
  { recent }: { readonly recent: boolean },
): Promise<{ catalogue: Catalogue; state: BackupState }> {
  const catalogue = await readCatalogue(store, { recent });
  return { catalogue, state: stateOf(catalogue, store.settings, clock.now(), await unfilled(store)) };
}
