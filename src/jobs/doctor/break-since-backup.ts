/** Whether the members that serve continue a backup, by the comparison that the next backup would make. */
import { ifEtcdFails, type Cluster, type Member } from "../../adapters/etcd/cluster.js";
import { liveIdentity } from "../../data/backup/live-lineage.js";
import type { Manifest } from "../../data/backup/manifest.js";
import { deadline } from "../../data/backup/source.js";
import { identityInManifest } from "../../data/backup/succession.js";
import { compareLineage, compareRestored, reasonText, wasBroughtIn, type Reason } from "../../data/lineage/compare.js";
import type { DataIdentity } from "../../data/lineage/identity.js";
import type { MemberEvidence } from "../../engine/diagnosis/evidence/cluster-evidence.js";

/**
 * It asks one member for each leader, since a single one may have bootstrapped a cluster of its own.
 * @returns why none continues the backup; undefined when one may, as does any that does not serve
 */
export async function breakSinceBackup(
  manifest: Manifest,
  members: readonly MemberEvidence[],
  cluster: Pick<Cluster, "member">,
): Promise<string | undefined> {
  const urls = new Map<string, string>();
  for (const { api } of members) {
    if (api?.state !== "serving" || api.leaderId === undefined) return undefined;
    if (!api.isLearner) urls.set(api.leaderId, api.url);
  }
  const reasons = await Promise.all(
    [...urls.values()].map((url) => breakAt(cluster.member(url), manifest).catch(ifEtcdFails(undefined))),
  );
  const [first] = reasons;
  return first === undefined || reasons.includes(undefined) ? undefined : reasonText(first);
}

async function breakAt(member: Member, manifest: Manifest): Promise<Reason | undefined> {
  // After this read, a member that lagged has every write of its cluster.
  await member.proveQuorum(deadline);
  const present = await liveIdentity({ member, status: await member.status(deadline) }, manifest);
  return unintendedBreak(identityInManifest(manifest), present);
}

/** A recovery is no fault, and neither is a restore that has given the data a new ID and new numbers of Raft. */
export function unintendedBreak(backup: DataIdentity, present: DataIdentity): Reason | undefined {
  const { reason } = compareLineage(backup, present);
  if (reason?.kind === "recovered") return undefined;
  if (present.clusterId === backup.clusterId) return reason;
  const isRestored = wasBroughtIn(present, undefined) || compareRestored(backup, present).relation === "continues";
  return isRestored ? undefined : reason;
}
