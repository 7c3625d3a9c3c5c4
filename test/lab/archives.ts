/** Archives of etcd for operators who upgrade without network access. */
import { existsSync } from "node:fs";
import { mkdir, rename } from "node:fs/promises";
import { dirname, basename, join } from "node:path";
import { etcdFolder } from "../support/etcd-binaries.ts";
import { must } from "./execute.ts";
import { labFolder } from "./folders.ts";

/**
 * Builds archives with the layout of the official ones from the tests' binaries, once. Their names differ from the
 * official names, because their contents differ.
 * @returns a folder with one archive per version
 */
export async function archivesOf(versions: readonly string[]): Promise<string> {
  const folder = join(labFolder, "archives", versions.join("+"));
  await mkdir(folder, { recursive: true });
  for (const version of versions) {
    const archive = join(folder, `etcd-${version}.tar.gz`);
    if (existsSync(archive)) continue;
    const from = etcdFolder(version);
    const top = `etcd-v${version}-linux-${process.arch === "x64" ? "amd64" : process.arch}`;
    const unfinished = join(folder, `.${version}-${process.pid}`);
    const renameTop = `s,^${basename(from)},${top},`;
    await must([
      "tar",
      "-C",
      dirname(from),
      "--use-compress-program=gzip -1",
      "--transform",
      renameTop,
      "-cf",
      unfinished,
      basename(from),
    ]);
    await rename(unfinished, archive);
  }
  return folder;
}
