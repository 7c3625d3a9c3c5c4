/** Where the files of one of Patroni's scopes are written, so that they replace those of no other scope. */
import { readFile } from "node:fs/promises";
import { join, resolve } from "node:path";
import type { ExportRecord } from "../../adapters/records/ledger.ts";
import { hasNotice } from "../../base/files/notice.ts";
import { clientKinds } from "../../cluster-file/clients/every-kind.ts";
import type { Spec } from "../../cluster-file/spec.ts";

/** An export for Patroni. One without a scope counts as a scope of its own, since its files are in use too. */
export type Scoped = Pick<ExportRecord, "scope">;

/** A file name has at most 255 bytes. */
const longestSuffix = 100;
/** Names collide only if they are cut, or differ in case on a disk that ignores it. */
const mostNumbered = 20;

/** @returns undefined when the directory has no settings of quorate's; the export itself reports any other file */
export async function exportIn(directory: string): Promise<Scoped | undefined> {
  const text = await readFile(join(directory, clientKinds.patroni.file), "utf8").catch(() => "");
  return hasNotice(text) ? { scope: /^scope:\s*["']?([\w.-]+)/m.exec(text)?.[1] } : undefined;
}

/**
 * The directory that has this scope already, or else the first free one of `usual`, `usual-SCOPE` and `usual-SCOPE-2`.
 * An empty directory belongs to the scope that the records name, since the files may be on a colleague's machine.
 * @param usual absolute @param scope valid, and so safe in a file name @returns undefined when all are taken
 */
export async function scopeDirectory(
  { stateDir }: Pick<Spec, "stateDir">,
  records: readonly ExportRecord[],
  usual: string,
  scope: string | undefined,
): Promise<string | undefined> {
  const beside = `${usual}-${scope?.slice(0, longestSuffix) ?? "unscoped"}`;
  const numbered = Array.from({ length: mostNumbered }, (_, index) => `${beside}-${index + 2}`);
  const known = records.filter(({ client, isForgotten }) => client === "patroni" && isForgotten !== true);
  let free: string | undefined;
  for (const directory of [usual, beside, ...numbered]) {
    const written = await exportIn(directory);
    const holders: readonly Scoped[] = written
      ? [written]
      : known.filter(({ out }) => out !== undefined && resolve(stateDir, out) === directory);
    if (holders.some((holder) => holder.scope === scope)) return directory;
    if (holders.length === 0) free ??= directory;
  }
  return free;
}
