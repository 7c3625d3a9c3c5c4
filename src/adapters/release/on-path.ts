/** The etcd that is installed on this machine. Nothing is downloaded or copied, so it may be for any system. */
import { existsSync } from "node:fs";
import { delimiter, isAbsolute, join } from "node:path";
import { QuorateError } from "../../base/errors/errors.ts";
import { compareVersions, lineOf } from "../../base/versions/versions.ts";
import { versionOf } from "./binaries.ts";

/** An etcd, and the program of the same version that restores its snapshots. */
export interface EtcdPrograms {
  readonly version: string;
  /** Absolute folder. */
  readonly path: string;
  /** Without one, only a data directory can be started. */
  readonly tool: "etcdutl" | "etcdctl" | undefined;
}

/** In the order of PATH. Relative folders are left out, and so is an etcd without its tool. */
export async function etcdOnPath(environment: NodeJS.ProcessEnv): Promise<EtcdPrograms[]> {
  const folders = new Set((environment["PATH"] ?? "").split(delimiter).filter((folder) => isAbsolute(folder)));
  const found = await Promise.all([...folders].filter((folder) => existsSync(join(folder, "etcd"))).map(programsIn));
  return found.filter((programs): programs is EtcdPrograms => programs?.tool !== undefined);
}

/** @returns undefined unless the directory has an etcd that runs on this machine */
export async function programsIn(path: string): Promise<EtcdPrograms | undefined> {
  const tool = existsSync(join(path, "etcdutl")) ? "etcdutl" : "etcdctl";
  const [version, ofTool] = await Promise.all(["etcd", tool].map((name) => versionIfRuns(join(path, name))));
  if (version === undefined) return undefined;
  // The etcdctl of 3.6 has no `snapshot restore` any more.
  const canRestore = tool === "etcdutl" || compareVersions(`${lineOf(version)}.0`, "3.6.0") < 0;
  return { version, path, tool: version === ofTool && canRestore ? tool : undefined };
}

async function versionIfRuns(program: string): Promise<string | undefined> {
  try {
    return await versionOf(program);
  } catch (error) {
    if (error instanceof QuorateError) return undefined;
    throw error;
  }
}
