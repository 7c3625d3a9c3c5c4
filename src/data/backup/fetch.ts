/** Reads the parts of a backup from the first vault that has them unchanged. */
import { rm } from "node:fs/promises";
import type * as z from "zod/mini";
import { QuorateError } from "../../base/errors/errors.ts";
import { jsonIn } from "../../base/files/json.ts";
import { writeStream } from "../../base/files/write-stream.ts";
import type { Vault } from "../../adapters/vault/vault.ts";
import { wholeOf } from "../../adapters/vault/whole.ts";
import type { Backup } from "./backup.ts";
import { tapped } from "./blocks.ts";
import { asFailure } from "./failure.ts";
import { caKeysShape, contextShape, type BackupContext, type Part } from "./manifest.ts";
import { readPart } from "./parts.ts";
import type { Store } from "./store.ts";

export interface Transfer {
  /** Called often, with bytes. */
  readonly progress?: ((done: number, total: number | undefined, what: string) => void) | undefined;
  readonly signal?: AbortSignal | undefined;
}

async function fromAnyCopy<T>({ copies }: Backup, read: (vault: Vault) => Promise<T>): Promise<T> {
  const failures: QuorateError[] = [];
  for (const { vault } of copies.toSorted((a, b) => Number(a.damage !== undefined) - Number(b.damage !== undefined))) {
    const result = await read(vault).catch(asFailure);
    if (!(result instanceof QuorateError)) return result;
    failures.push(result);
  }
  throw failures[0];
}

/**
 * Write the snapshot to a new file with mode 0600, as etcd sent it. After a failure there is no file.
 * @throws QuorateError E_VAULT, E_BACKUP_DAMAGED, E_BACKUP_KEY, E_INTERRUPTED; errors of the local disk
 */
export function fetchSnapshot(store: Store, backup: Backup, path: string, transfer: Transfer = {}): Promise<void> {
  const { snapshot } = backup.manifest.parts;
  return fromAnyCopy(backup, async (vault) => {
    let done = 0;
    const content = tapped(readPart(store, vault, snapshot, transfer.signal), ({ length }) =>
      transfer.progress?.((done += length), snapshot.plainSize, "reading the backup"),
    );
    await writeStream(path, content).catch(async (error: NodeJS.ErrnoException) => {
      if (error.code !== "EEXIST") await rm(path, { force: true });
      throw error;
    });
  });
}

/** @throws like `fetchSnapshot` */
export const readJson = <T>(store: Store, backup: Backup, part: Part, shape: z.ZodMiniType<T>): Promise<T> =>
  fromAnyCopy(backup, async (vault) => {
    const { data } = shape.safeParse(jsonIn((await wholeOf(readPart(store, vault, part), 256 << 20)).toString()));
    if (data !== undefined) return data;
    throw new QuorateError("E_BACKUP_DAMAGED", `${part.name} cannot be parsed`, { where: vault.url });
  });

/** The cluster file, members, users, leases and certificates of a backup. @throws like `fetchSnapshot` */
export const readContext = (store: Store, backup: Backup): Promise<BackupContext> =>
  readJson(store, backup, backup.manifest.parts.context, contextShape);

/** The CA's files by name, in base64; undefined when the backup has none. @throws like `fetchSnapshot` */
export async function readCaKeys(store: Store, backup: Backup): Promise<Record<string, string> | undefined> {
  const { caKeys } = backup.manifest.parts;
  return caKeys && readJson(store, backup, caKeys, caKeysShape);
}
