/** Which cluster last answered at an endpoint, so that its records are found while it is down. */
import { mkdir, readFile } from "node:fs/promises";
import { join } from "node:path";
import { sha256Of } from "../../base/files/digest.ts";
import { replaceFile } from "../../base/files/durable-file.ts";
import { userStateFolder } from "../../base/files/user-state-folder.ts";

export interface SeenClusters {
  /** Never throws: a read-only home must not prevent other work. */
  remember(urls: readonly string[], clusterId: string): Promise<void>;
  /** The IDs of the clusters that last answered at these URLs, each once. */
  recall(urls: readonly string[]): Promise<string[]>;
}

/** One file per URL, so that runs at the same time lose no entry. */
export function openSeenClusters(env: NodeJS.ProcessEnv): SeenClusters {
  const folder = join(userStateFolder(env), "endpoints");
  const fileOf = (url: string): string => join(folder, sha256Of(url));
  const read = async (url: string): Promise<string> => (await readFile(fileOf(url), "utf8").catch(() => "")).trim();
  async function write(url: string, clusterId: string): Promise<void> {
    if ((await read(url)) === clusterId) return;
    await mkdir(folder, { recursive: true, mode: 0o700 });
    await replaceFile(fileOf(url), `${clusterId}\n`);
  }
  return {
    remember: async (urls, clusterId) => void (await Promise.allSettled(urls.map((url) => write(url, clusterId)))),
    recall: async (urls) => [...new Set(await Promise.all(urls.map(read)))].filter((id) => /^[0-9a-f]{1,16}$/.test(id)),
  };
}
