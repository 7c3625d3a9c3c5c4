import type { Vault } from "../../adapters/vault/vault.js";
import type { Backup } from "./backup.js";
import type { Proof } from "./manifest.js";
import { folderOf, proofNumbers, proofOf } from "./names.js";
import { noteChanged } from "./notes.js";
import { signingFor } from "./owner.js";
import { writeSigned } from "./signed.js";
import type { Store } from "./store.js";

/** Adds a verdict on one copy to the catalogue. @throws QuorateError E_VAULT, E_VAULT_TAKEN, E_BACKUP_KEY */
export async function recordProof(store: Store, { name, manifest }: Backup, vault: Vault, proof: Proof): Promise<void> {
  const [last = 0] = proofNumbers(await vault.list(folderOf(name)));
  await writeSigned(signingFor(store, manifest), vault, proofOf(name, last + 1), proof);
  await noteChanged(store);
}
