/** Under the alarm NOSPACE, doctor makes the search for a safe revision that `recover-space` would make. */
import type { RewritesEvidence } from "../../engine/diagnosis/evidence/api-evidence.ts";
import type { ClusterEvidence } from "../../engine/diagnosis/evidence/cluster-evidence.ts";
import { raisersOf } from "../../engine/diagnosis/judges/space/fullness.ts";
import type { ConnectionWorld } from "../../world/world.ts";
import { safeRevision } from "../run/survey/safe-revision.ts";
import { isStruggling, servingMembers } from "./serving.ts";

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
