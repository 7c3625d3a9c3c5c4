/** A local cluster of one member, whose `backup` settings each test chooses. */
import { readFileSync, writeFileSync } from "node:fs";
import type { BackupState } from "../../src/index.ts";
import { LocalCluster } from "../harness/local/cluster.ts";
import type { Fields } from "../harness/local/file.ts";

export async function startBackupSite(version = "3.5.30", lasting: Fields = {}): Promise<LocalCluster> {
  const site = new LocalCluster(version, { members: ["only"], hasAuth: false });
  await site.prepare(lasting);
  await site.must("up", "--yes");
  return site;
}

export const backupsOf = (site: LocalCluster, ...args: readonly string[]): Promise<BackupState> =>
  site.json("backups", ...args);

/** Changes one bit in the middle of a file. */
export function flipByte(path: string): void {
  const bytes = readFileSync(path);
  bytes.writeUInt8(bytes.readUInt8(bytes.length >> 1) ^ 1, bytes.length >> 1);
  writeFileSync(path, bytes);
}
