/** The throw-away etcd in which backups and new data are tried. */
import { statSync } from "node:fs";
import type { MemberPrograms } from "../adapters/release/for-proof.ts";
import { chosenRelease } from "../cluster-file/connection-backup.ts";
import type { ReleaseSpec } from "../cluster-file/release-spec.ts";
import type { Spec } from "../cluster-file/spec.ts";
import type { World } from "./world.ts";

/** Any etcd of this machine will do, unless the file chooses sources. */
export const releaseForTrials = (spec: Spec): ReleaseSpec | undefined => chosenRelease(spec);

/** @param release undefined: the etcd on PATH, and the usual sources */
export function scratchEtcdFrom(
  release: ReleaseSpec | undefined,
  env = process.env,
  ofMembers?: MemberPrograms,
): World["scratchEtcd"] {
  return async (snapshot, version, ...more) => {
    const { etcdForProof } = await import("../adapters/release/for-proof.ts");
    const { startScratchEtcd } = await import("../data/backup/scratch-etcd.ts");
    const isDirectory = statSync(snapshot, { throwIfNoEntry: false })?.isDirectory() === true;
    const fitting = ofMembers === undefined || isDirectory ? ofMembers : withTool(ofMembers);
    return startScratchEtcd(await etcdForProof(release, version, env, fitting), snapshot, ...more);
  };
}

const withTool = (programs: MemberPrograms): MemberPrograms => ({
  ...programs,
  find: (fits) => programs.find((one) => one.tool !== undefined && fits(one)),
});
