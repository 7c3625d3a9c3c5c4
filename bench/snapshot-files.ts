/** Snapshots that a real etcd has saved, one for each number of keys. They are made once for all benches of a run. */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { realEtcd } from "../test/support/real-etcd.ts";
import { fillLikeKubernetes, keyCounts } from "./kubernetes-keys.ts";
import { version } from "./local-cluster.ts";

export interface SnapshotFile {
  readonly path: string;
  readonly keys: number;
}

let saved: Promise<SnapshotFile[]> | undefined;

/** The smallest first. */
export const snapshotFiles = (): Promise<SnapshotFile[]> => (saved ??= save());

async function save(): Promise<SnapshotFile[]> {
  const folder = mkdtempSync(join(tmpdir(), "quorate-bench-files-"));
  process.on("exit", () => rmSync(folder, { recursive: true, force: true }));
  const etcd = await realEtcd({ version, tls: false, args: [`--quota-backend-bytes=${8 * 2 ** 30}`] });
  const files: SnapshotFile[] = [];
  try {
    for (const keys of keyCounts) {
      await fillLikeKubernetes(etcd.members[0]?.clientUrl ?? "", undefined, keys, files.at(-1)?.keys);
      const path = join(folder, `${keys}.db`);
      const { code, stderr } = await etcd.etcdctl("snapshot", "save", path);
      if (code !== 0) throw new Error(`etcdctl snapshot save ended with ${code}\n${stderr}`);
      files.push({ path, keys });
    }
    return files;
  } finally {
    await etcd.remove();
  }
}
