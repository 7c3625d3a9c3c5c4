/** The hashes of the members' data at one revision, where that is cheap. */
import { quorateText } from "../../base/errors/instructions.ts";
import { within } from "../../base/time/within.ts";
import type { StatusEvidence } from "../../engine/diagnosis/evidence/api-evidence.ts";
import type { ClusterEvidence, SourceReport } from "../../engine/diagnosis/evidence/cluster-evidence.ts";
import { compareHashes, hashDeadline } from "../../engine/observe/hashes.ts";
import type { ConnectionWorld } from "../../world/world.ts";
import { isStruggling, servingMembers, type Serving } from "./serving.ts";
import { invocationIn } from "../../engine/diagnosis/evidence/access.ts";

export interface Hashes {
  readonly byMember: ReadonlyMap<string, StatusEvidence["hash"]>;
  readonly sources: readonly SourceReport[];
}

/** etcd reads the whole file for a hash, at about a gigabyte a second. */
const mostBytes = 2 ** 30;
/** So few cost even an overloaded member next to nothing. */
const triflingBytes = 16 * 2 ** 20;

export const areHashesTrifling = (evidence: ClusterEvidence): boolean =>
  votersIn(evidence).every(({ api }) => api.databaseBytes <= triflingBytes);

const votersIn = (evidence: ClusterEvidence): Serving[] =>
  servingMembers(evidence).filter(({ api }) => !api.isLearner && api.isProxy !== true);

export async function readHashes(
  evidence: ClusterEvidence,
  world: ConnectionWorld,
  usualDeadlineMs: number,
  isAnySize = false,
): Promise<Hashes> {
  const voters = votersIn(evidence);
  if (voters.length < 2) return { byMember: new Map(), sources: [] };
  const check = quorateText(invocationIn(evidence.access), "hash-check");
  const without = (state: SourceReport["state"], why: string): Hashes => ({
    byMember: new Map(),
    sources: [{ kind: "hashes", state, why: `${why}; ${check} compares them` }],
  });
  const deadlineMs = isAnySize ? hashDeadline : usualDeadlineMs;
  if (!isAnySize && voters.some(({ api }) => api.databaseBytes > mostBytes))
    return without("skipped", "the database is large");
  if (!areHashesTrifling(evidence) && voters.some(isStruggling)) return without("skipped", "a member is overloaded");
  const members = voters.map(({ name, api }) => ({ name, client: { url: api.url } }));
  const compared = await within(deadlineMs, compareHashes({ members }, world.cluster, world.clock), undefined);
  if (compared === undefined) return without("failed", `no answer within ${deadlineMs / 1000} s`);
  const revision = Number(compared.revision);
  const byMember = new Map<string, StatusEvidence["hash"]>();
  const sources = compared.members.map(({ name, hash, compactRevision, why }): SourceReport => {
    if (hash === undefined) return { kind: "hashes", of: name, state: "failed", why };
    byMember.set(name, { revision, compactRevision: Number(compactRevision), hash });
    return { kind: "hashes", of: name, state: "read" };
  });
  return { byMember, sources };
}
