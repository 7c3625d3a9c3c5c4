import type { Vault } from "../../adapters/vault/vault.ts";
import type { Backup } from "./backup.ts";
import type { Proof } from "./manifest.ts";
import { folderOf, proofNumbers, proofOf } from "./names.ts";
import { noteChanged } from "./notes.ts";
import { signingFor } from "./owner.ts";
import { writeSigned } from "./signed.ts";
import type { Store } from "./store.ts";

/** Adds a verdict on one copy to the catalogue. @throws QuorateError E_VAULT, E_VAULT_TAKEN, E_BACKUP_KEY */
export async function recordProof(store: Store, { name, manifest }: Backup, vault: Vault, proof: Proof): Promise<void> {
  const [last = 0] = proofNumbers(await vault.list(folderOf(name)));
  await writeSigned(signingFor(store, manifest), vault, proofOf(name, last + 1), proof);
  await noteChanged(store);
}
