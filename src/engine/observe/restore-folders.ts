/** Where new data waits on a host, and where the old data is kept. */
import type { DataDirectory, Reachable } from "../../adapters/host/host.ts";
import type { MemberSpec } from "../../cluster-file/spec.ts";

export type RestoreFolder = DataDirectory & Readonly<Record<"staged" | "aside", string>>;

/** New and old data stay on the disk of the data: beside its real folder, or inside if that is a mount point. */
export function restoreFolders(member: MemberSpec, host: Reachable | undefined, token: string): RestoreFolder[] {
  const { data, dataEntries: entries, wal, walDir = wal } = member.paths;
  const stemOf = (folder: string): string => {
    const disk = host?.stats[folder] === undefined ? undefined : host.disks[folder];
    return disk !== undefined && disk.real === disk.mount ? `${disk.real}/member` : (disk?.real ?? folder);
  };
  const of = (path: string, start: string): RestoreFolder => ({
    path,
    staged: `${start}staged`,
    aside: `${start}${token}`,
  });
  const ofData = { ...of(data, `${stemOf(data)}.aside-`), ...(entries && { entries }) };
  if (wal === undefined || walDir === undefined) return [ofData];
  const ofWal = of(walDir, movesWithData(member) ? `${stemOf(data)}.aside-wal-` : `${stemOf(wal)}.aside-`);
  return [ofData, { ...ofWal, ...(entries && { isOwners: true }) }];
}

/** Whether a separate WAL directory lies in `member`, so that nothing beside it stays in place. */
export const movesWithData = ({ paths }: MemberSpec): boolean =>
  paths.wal?.startsWith(`${paths.data}/member/`) === true;
