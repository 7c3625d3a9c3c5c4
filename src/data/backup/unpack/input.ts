/** What `--snapshot` names: a path of this machine, or an object in S3. */
import { basename, resolve } from "node:path";
import type { Bucket } from "../../../adapters/vault/vault.ts";
import type { S3VaultSpec } from "../../../cluster-file/vault-url.ts";
import type { Transfer } from "../fetch.ts";
import type { StoreOptions } from "../store.ts";

export interface InputAccess {
  /** For a file that is encrypted with age. */
  readonly keys?: Pick<StoreOptions, "identities" | "passphraseFile" | "passphrase"> | undefined;
  /** Without it, no URL is read. */
  readonly openBucket?: ((spec: S3VaultSpec) => Promise<Bucket>) | undefined;
  readonly progress?: Transfer["progress"];
}

export const isUrl = (input: string): boolean => /^[a-z][a-z\d+]*:\/\//i.test(input);

export const inputAt = (cwd: string, written: string): string => (isUrl(written) ? written : resolve(cwd, written));

/** Without the settings of a URL. */
export const nameOfInput = (input: string): string => basename(isUrl(input) ? input.replace(/\?.*/s, "") : input);
