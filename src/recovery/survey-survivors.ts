/** Surveys all members that can be reached, and compares their data. */
import { join } from "node:path";
import { everyone } from "../cluster-file/spec.js";
import { inWorkFolder } from "../files/work-folder.js";
import { judgeHashes, type MemberHash } from "../observe/hashes.js";
import { highest } from "../observe/observation.js";
import type { World } from "../world/world.js";
import { readSurvivor, type OpenSurvivor } from "./read-survivor.js";
import { versionOf, type Situation } from "./situation.js";
import type { Damage, Survivor } from "./survivor.js";

/**
 * @returns `split`: their data differs, and no majority shows which is right
 * @throws QuorateError E_HOST_*, E_SNAPSHOT
 */
export const surveySurvivors = (
  situation: Situation,
  world: World,
): Promise<{ survivors: Survivor[]; split: boolean }> =>
  inWorkFolder(async (folder) => {
    const { members } = situation.facts;
    const there = everyone(situation.spec).filter(
      ({ name }) => members[name]?.reachable === "yes" || members[name]?.serving === "yes",
    );
    const found = await Promise.all(
      there.map((member, index) => readSurvivor(situation, world, member, join(folder, `${index}.db`))),
    );
    const [revision = 0n] = found.flatMap(({ store }) => store?.revision ?? []).sort((a, b) => Number(a - b));
    const hashes = await Promise.all(found.map((one) => hashOf(situation, one, revision)));
    const { odd, verdict } = judgeHashes(revision, hashes.flat());
    const damage: Damage = { kind: "differing-data", detail: `its hash at revision ${revision} differs` };
    const survivors = found.map((one) => (odd.includes(one.name) ? { ...one, damage } : one));
    return { survivors, split: verdict === "differ" && odd.length === 0 };
  });

async function hashOf(
  situation: Situation,
  { name, id, store }: OpenSurvivor,
  revision: bigint,
): Promise<MemberHash[]> {
  const found = store?.revision === revision ? store.hash : await store?.hashAt(revision);
  if (found === undefined) return [];
  const [version, compactRevision] = [versionOf(situation, name), highest([found.compactRevision])];
  return [{ name, url: "", memberId: id, version, hash: found.hash, compactRevision, why: undefined }];
}
