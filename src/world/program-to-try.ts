/** The etcd that an upgrade is tried with. */
import { join } from "node:path";
import { thisArch } from "../adapters/release/arch.js";
import { etcdForProof } from "../adapters/release/for-proof.js";
import { openRelease } from "../adapters/release/open-release.js";
import { chosenRelease } from "../cluster-file/connection-backup.js";
import type { Connection } from "../cluster-file/connection.js";
import type { Spec } from "../cluster-file/spec.js";
import type { Program } from "../data/backup/throw-away.js";

/** @param version exact, or a minor version @throws QuorateError E_RELEASE_* */
export async function programToTry(
  version: string,
  connection: Connection | undefined,
  env: NodeJS.ProcessEnv,
): Promise<Program> {
  const found = await etcdForProof(connection && chosenRelease(connection), version, env);
  return { etcd: join(found.path, "etcd"), version: found.version };
}

export async function versionsOnOffer({ release }: Spec, env: NodeJS.ProcessEnv): Promise<readonly string[]> {
  return (await openRelease(release, env).offers(thisArch())).versions;
}
