/** Under the alarm NOSPACE, doctor makes the search for a safe revision that `recover-space` would make. */
import type { RewritesEvidence } from "../../engine/diagnosis/evidence/api-evidence.js";
import type { ClusterEvidence } from "../../engine/diagnosis/evidence/cluster-evidence.js";
import { raisersOf } from "../../engine/diagnosis/judges/space/fullness.js";
import type { ConnectionWorld } from "../../world/world.js";
import { safeRevision } from "../run/survey/safe-revision.js";
import { isStruggling, servingMembers } from "./serving.js";

/** @returns undefined when the newest revision is no rewrite, or when that is unknown */
export async function readRewrites(
  evidence: ClusterEvidence,
  { cluster }: ConnectionWorld,
  deadlineMs: number,
): Promise<RewritesEvidence | undefined> {
  if (raisersOf(evidence, "NOSPACE").length === 0) return undefined;
  const [reader] = servingMembers(evidence)
    .filter((member) => !member.api.isLearner && !isStruggling(member))
    .sort((one, other) => other.api.revision - one.api.revision);
  if (reader === undefined) return undefined;
  const { url, revision: newest } = reader.api;
  const { revision, rewrites } = await safeRevision(cluster.member(url), BigInt(newest), { watchMs: deadlineMs });
  if (rewrites === undefined || rewrites.why !== undefined) return undefined;
  return { count: rewrites.count, hasSafeRevision: revision !== undefined };
}
