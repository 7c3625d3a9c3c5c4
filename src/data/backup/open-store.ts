import { join, resolve } from "node:path";
import { backupDefaults, backupOf } from "../../cluster-file/backup-spec.js";
import type { Spec } from "../../cluster-file/spec.js";
import { parseVault, vaultForms, type VaultSpec } from "../../cluster-file/vault-url.js";
import { QuorateError } from "../../base/errors/errors.js";
import { openVault } from "../../adapters/vault/open-vault.js";
import { ageKeys } from "./age-keys.js";
import { signingKeys } from "./signing-key.js";
import type { Store, StoreOptions } from "./store.js";

export async function storeOf(options: StoreOptions, spec: Spec | undefined): Promise<Store> {
  const ofFile = spec === undefined ? { ...backupDefaults, to: [] } : backupOf(spec);
  const to = options.from?.map((text) => vaultAt(text, options.cwd)) ?? ofFile.to;
  const settings = { ...ofFile, to };
  const vaults = await Promise.all(to.map((vault) => openVault(vault, settings.timeoutMs)));
  const owner = options.from === undefined ? spec : undefined;
  return {
    ...{ vaults, settings, cluster: owner?.name, records: owner && join(owner.stateDir, "backup-notes") },
    keys: {
      ...signingKeys(spec?.stateDir, options.signingKey, settings.trust),
      ...ageKeys(settings, options),
      allowUnsigned: options.allowUnsigned === true,
    },
    close: async () => void (await Promise.allSettled(vaults.map((vault) => vault.close()))),
  };
}

function vaultAt(text: string, cwd = "."): VaultSpec {
  const vault = parseVault(text, (path) => resolve(cwd, path));
  if (typeof vault !== "string") return vault;
  throw new QuorateError("E_USAGE", `this is not a vault: ${vault}`, { expected: vaultForms });
}
