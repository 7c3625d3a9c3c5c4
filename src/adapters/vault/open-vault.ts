import type { S3VaultSpec, VaultSpec } from "../../cluster-file/vault-url.js";
import { folderVault } from "./folder-vault.js";
import { guarded } from "./guarded-vault.js";
import type { Bucket, Vault } from "./vault.js";

/** The code for SSH and the AWS SDK are loaded only for vaults of their kind. */
export async function openVault(spec: VaultSpec, timeoutMs: number): Promise<Vault> {
  if (spec.kind === "ssh") return guarded((await import("./ssh-vault.js")).sshVault(spec), timeoutMs);
  if (spec.kind === "s3") return guarded((await import("./s3-vault.js")).s3Vault(spec), timeoutMs);
  return guarded(folderVault(spec.path), timeoutMs);
}

export const openBucket = async (spec: S3VaultSpec, timeoutMs: number): Promise<Bucket> =>
  guarded((await import("./s3-vault.js")).s3Vault(spec), timeoutMs, () => true);
