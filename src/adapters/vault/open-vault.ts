import type { S3VaultSpec, VaultSpec } from "../../cluster-file/vault-url.ts";
import { folderVault } from "./folder-vault.ts";
import { guarded } from "./guarded-vault.ts";
import type { Bucket, Vault } from "./vault.ts";

/** The code for SSH and the AWS SDK are loaded only for vaults of their kind. */
export async function openVault(spec: VaultSpec, timeoutMs: number): Promise<Vault> {
  if (spec.kind === "ssh") return guarded((await import("./ssh-vault.ts")).sshVault(spec), timeoutMs);
  if (spec.kind === "s3") return guarded((await import("./s3-vault.ts")).s3Vault(spec), timeoutMs);
  return guarded(folderVault(spec.path), timeoutMs);
}

export const openBucket = async (spec: S3VaultSpec, timeoutMs: number): Promise<Bucket> =>
  guarded((await import("./s3-vault.ts")).s3Vault(spec), timeoutMs, () => true);
