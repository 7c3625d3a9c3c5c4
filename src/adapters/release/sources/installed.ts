/** The etcd on this machine's PATH, for exactly its version. It offers none, so it never decides which one is run. */
import { QuorateError } from "../../../base/errors/errors.ts";
import { runsHere } from "../arch.ts";
import { etcdOnPath } from "../on-path.ts";
import type { Source } from "./source.ts";
import { suppliedSource } from "./supplied.ts";

export function installedSource(environment: NodeJS.ProcessEnv): Source {
  async function folderWith(version: string, arch: string): Promise<string> {
    const found = runsHere(arch) ? (await etcdOnPath(environment)).find((one) => one.version === version) : undefined;
    if (found !== undefined) return found.path;
    throw new QuorateError("E_RELEASE_UNREACHABLE", `no directory has etcd ${version} for ${arch} with its tools`);
  }
  return {
    name: "PATH",
    offers: async () => [],
    identity: async (version, arch) => suppliedSource(await folderWith(version, arch)).identity?.(version, arch),
    async obtain(order) {
      const folder = await folderWith(order.version, order.arch);
      await suppliedSource(folder).obtain(order);
      return `PATH: ${folder}`;
    },
  };
}
