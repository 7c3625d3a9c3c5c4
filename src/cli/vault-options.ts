/** Options for vaults and their keys. Each names a file, so that no secret is on a command line. */
import { resolve } from "node:path";
import type { Command } from "commander";
import type { StoreOptions } from "../data/backup/store.ts";
import { Secret } from "../adapters/pki/secret.ts";
import type { Reader } from "../jobs/connect/snapshot/reader.ts";
import { ask } from "./ask.ts";
import type { Session } from "./session.ts";
import { collect, headings, underHeading } from "./verb.ts";
import { storeWords } from "../data/backup/store-words.ts";

export interface VaultOptions {
  readonly vault?: readonly string[] | undefined;
  readonly signingKey?: string;
  readonly identity?: readonly string[];
  readonly backupPassphraseFile?: string;
  readonly allowUnsigned?: boolean;
  /** This is no flag: see `StoreOptions`. */
  readonly mayUseOwnKey?: boolean;
}

/** The options that name keys. */
export const declareBackupKeys = (command: Command): Command =>
  underHeading(command, headings.backups, () =>
    command
      .option("--signing-key <path>", "key that signs backups (QUORATE_SIGNING_KEY_FILE); the public key reads them")
      .option("--identity <path>", "age identity file that decrypts backups; repeatable", collect)
      .option(
        "--backup-passphrase-file <path>",
        "file with the passphrase of backups (QUORATE_BACKUP_PASSPHRASE_FILE)",
      ),
  );

export const declareVaultUrl = (command: Command): Command =>
  underHeading(command, headings.backups, () =>
    command.option(
      "--vault <url>",
      "a directory, ssh:// or s3:// URL, in place of the cluster file's; repeatable",
      collect,
    ),
  );

/** The options of a verb that reads backups. @param vault false: the verb has its own option to name a vault */
export function declareVault(command: Command, { vault = true } = {}): void {
  if (vault) declareVaultUrl(command);
  declareBackupKeys(command);
  underHeading(command, headings.backups, () =>
    command.option("--allow-unsigned", "accept a manifest that is unsigned, altered or signed by an unknown key"),
  );
}

/** The options that name keys, with absolute paths, for a command that runs later. */
export const keyArguments = (session: Session, options: VaultOptions): string[] =>
  storeWords({ ...storeOptionsOf(session, options), from: [] });

export function storeOptionsOf(session: Session, options: VaultOptions): StoreOptions {
  const { cwd, env, interactive } = session.terminal;
  const file = (path: string | undefined): string | undefined => (path ? resolve(cwd, path) : undefined);
  const typed = async () => new Secret(await ask(session, "Passphrase of the backup: ", { hidden: true }));
  return {
    cwd,
    env,
    from: options.vault,
    allowUnsigned: options.allowUnsigned,
    mayUseOwnKey: options.mayUseOwnKey,
    passphrase: interactive ? typed : undefined,
    signingKey: file(options.signingKey ?? env["QUORATE_SIGNING_KEY_FILE"]),
    identities: options.identity?.map((path) => resolve(cwd, path)),
    passphraseFile: file(options.backupPassphraseFile ?? env["QUORATE_BACKUP_PASSPHRASE_FILE"]),
  };
}

export const readerOf = (session: Session, options: VaultOptions): Reader => ({
  cwd: session.terminal.cwd,
  options: { vaults: storeOptionsOf(session, options) },
});
