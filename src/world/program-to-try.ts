/** The etcd that an upgrade is tried with. */
import { join } from "node:path";
import { thisArch } from "../adapters/release/arch.ts";
import { etcdForProof } from "../adapters/release/for-proof.ts";
import { openRelease } from "../adapters/release/open-release.ts";
import { chosenRelease } from "../cluster-file/connection-backup.ts";
import type { Connection } from "../cluster-file/connection.ts";
import type { Spec } from "../cluster-file/spec.ts";
import type { Program } from "../data/backup/throw-away.ts";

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
