/** Sizes by prefix, from one member. The reads are local and small, so they need no quorum and delay nobody. */
import { asEtcdError, EtcdError, type Member } from "../../adapters/etcd/cluster.ts";
import type { KeyValue } from "../../adapters/etcd/keys/api.ts";
import { quorateText } from "../../base/errors/instructions.ts";
import { keyText } from "../../data/keys/key-text.ts";
import { Tally } from "../../data/keys/usage/tally.ts";
import type { NamedAmounts } from "../../data/keys/usage/usage.ts";
import { latestValue } from "../../engine/diagnosis/judges/metrics.ts";
import type { NamedAmountEvidence, UsageEvidence } from "../../engine/diagnosis/evidence/api-evidence.ts";
import type { ClusterEvidence, SourceReport } from "../../engine/diagnosis/evidence/cluster-evidence.ts";
import type { ConnectionWorld } from "../../world/world.ts";
import { isConnectionLost } from "./lost-members.ts";
import { isStruggling, servingMembers, type Serving } from "./serving.ts";
import { invocationIn } from "../../engine/diagnosis/evidence/access.ts";

export interface ReadUsage {
  readonly usage?: UsageEvidence | undefined;
  readonly sources: readonly SourceReport[];
  /** By member: how its connection was lost during the reading. */
  readonly lost?: Readonly<Record<string, string>> | undefined;
}

/** etcd counts all remaining keys for each page. */
const mostKeys = 200_000;
/** History makes the values look larger than they are, and small pages would use up the time of a full database. */
const mostPageBytes = 32 << 20;
const longestName = 200;

export async function readUsage(
  evidence: ClusterEvidence,
  { cluster }: ConnectionWorld,
  deadlineMs: number,
): Promise<ReadUsage> {
  const serving = servingMembers(evidence).filter(({ api }) => !api.isLearner);
  if (serving.length === 0) return { sources: [] };
  const report = (state: SourceReport["state"], why: string): SourceReport[] => [
    {
      kind: "usage",
      state,
      why: `${why}; run ${quorateText(invocationIn(evidence.access), "du")} to see what fills the database`,
    },
  ];
  const [reader] = serving.filter((member) => !isStruggling(member)).sort((a, b) => burdenOf(a) - burdenOf(b));
  if (reader === undefined) return { sources: report("skipped", "the members are overloaded") };
  const keys = latestValue(reader.metrics, "etcd_debugging_mvcc_keys_total") ?? 0;
  if (keys > mostKeys) return { sources: report("skipped", `there are ${keys} keys`) };
  const tally = new Tally({}, false);
  const { url, inUseBytes, databaseBytes } = reader.api;
  const isWhole = await countKeys(cluster.member(url), tally, deadlineMs, inUseBytes ?? databaseBytes).catch(
    asEtcdError,
  );
  if (isWhole instanceof EtcdError) {
    const lost = { [reader.name]: `its connection was lost while its keys were read: ${isWhole.message}` };
    return {
      sources: [{ kind: "usage", state: "failed", why: isWhole.message }],
      lost: isConnectionLost(isWhole) ? lost : undefined,
    };
  }
  const { total, prefixes, largest, mostRewritten } = tally.result();
  return {
    usage: {
      total,
      isWhole,
      prefixes: prefixes.map(named),
      largest: largest.map(named),
      mostRewritten: mostRewritten.map(named),
    },
    sources: isWhole ? [{ kind: "usage", state: "read" }] : report("read", `only the first ${total.keys} keys`),
  };
}

/** A follower is asked before the leader, and a member without a leader last, since its data may be old. */
function burdenOf({ id, api }: Serving): number {
  if (api.leaderId === undefined) return 2;
  return api.leaderId === id ? 1 : 0;
}

const named = (amounts: NamedAmounts): NamedAmountEvidence => ({
  ...amounts,
  name: keyText(amounts.name.subarray(0, longestName)),
});

function countKeys(member: Member, tally: Tally, deadlineMs: number, databaseBytes: number): Promise<boolean> {
  function onKey(one: KeyValue): void {
    const bytes = one.key.length + one.value.length;
    const amounts = { keys: 1, bytes, writes: Number(one.version), revisions: undefined, storedBytes: undefined };
    tally.add(amounts, new DataView(one.key.buffer, one.key.byteOffset, one.key.length), 0, one.key.length);
  }
  const storedBytes = BigInt(databaseBytes);
  const reading = { deadline: deadlineMs, forMs: deadlineMs, mostKeys, storedBytes, mostPageBytes, onKey };
  return member.readKeys?.(reading) ?? Promise.resolve(false);
}
