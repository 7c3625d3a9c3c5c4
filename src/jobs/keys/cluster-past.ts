/**
 * Whether stored revisions are those of the running cluster. After a restore or a loss of data, the same numbers mean
 * other writes. This file only collects the identities for `compareLineage`.
 */
import { asEtcdError, EtcdError, ifEtcdFails, type Member } from "../../adapters/etcd/cluster.ts";
import type { KeyValue } from "../../adapters/etcd/keys/api.ts";
import { prefixRange, type Bytes } from "../../adapters/etcd/keys/bytes.ts";
import { etcdErrorName } from "../../adapters/etcd/keys/error-names.ts";
import type { Backup } from "../../data/backup/backup.ts";
import { liveIdentity } from "../../data/backup/live-lineage.ts";
import { identityInManifest } from "../../data/backup/succession.ts";
import type { KeySet } from "../../data/keys/key-set.ts";
import { evidenceOf, kubeSystemIn, kubeSystemKey, sampledKeys, sampleIn } from "../../data/lineage/collect.ts";
import { compareLineage, type Reason } from "../../data/lineage/compare.ts";
import type { DataIdentity } from "../../data/lineage/identity.ts";
import { applyStep, type KeyHistory, type Value } from "../../data/undo/history.ts";

const requestMs = 10_000;

/** @returns undefined when nothing shows that the cluster does not continue the backup */
export async function breakFromBackup(member: Member, { manifest }: Backup): Promise<Reason | undefined> {
  const status = await member.status(requestMs).catch(ifEtcdFails(undefined));
  const present = await (status === undefined
    ? evidenceOf(member, requestMs)
    : liveIdentity({ member, status }, manifest));
  return compareLineage(identityInManifest(manifest), present).reason;
}

export async function identityOfKeys(keys: KeySet): Promise<DataIdentity> {
  const { revision } = keys;
  const first: KeyValue[] = [];
  for await (const kv of keys.list("")) {
    first.push({ ...kv, key: Buffer.from(kv.key) });
    if (first.length > sampledKeys) break;
  }
  const kubeSystem = kubeSystemIn((await keys.get(kubeSystemKey))?.value);
  return { revision, kubeSystem, sample: sampleIn(first, revision) };
}

/** For keys without a manifest: those of a file, or of a revision in the archive. */
export async function breakFromKeys(member: Member, keys: KeySet): Promise<Reason | undefined> {
  const stored = await identityOfKeys(keys);
  const evidence = await evidenceOf(member, requestMs);
  const present = { ...evidence, revision: evidence.sample?.revision };
  return compareLineage(stored, present).reason;
}

/** For two histories of the same chosen keys. The live one is read as near to the other's end as it can be. */
export function breakFromHistory(live: KeyHistory, earlier: KeyHistory): Reason | undefined {
  const nearest = earlier.last > live.first ? earlier.last : live.first;
  return compareLineage(identityAt(earlier, earlier.last), identityAt(live, nearest)).reason;
}

function identityAt({ steps, last }: KeyHistory, revision: bigint): DataIdentity {
  const state = new Map<string, Value>();
  for (const step of steps) if (step.position <= revision) applyStep(state, step);
  const kvs = [...state.keys()].sort().flatMap((key) => state.get(key)?.kv ?? []);
  return { revision: last, sample: sampleIn(kvs, revision), checkpoint: { revision, keys: kvs.length } };
}

/** @param readable a prefix that the user may read @returns undefined when etcd does not say */
export async function hasRevision(
  member: Member,
  revision: bigint,
  readable: Bytes = "",
): Promise<boolean | undefined> {
  const { kv } = await member.keys();
  const answer = await kv
    .range(prefixRange(readable).key, { revision, keysOnly: true }, { deadline: requestMs })
    .catch(asEtcdError);
  if (!(answer instanceof EtcdError)) return true;
  const name = etcdErrorName(answer);
  return name === "Compacted" || name === "FutureRev" ? false : undefined;
}

/** A repair skips at least this many revisions, and skips Raft indexes too. */
const skippedByRepair = 1_000_000_000n;

/** Each Raft entry makes at most one revision, so the revisions before those were brought in or skipped by a restore. */
export async function mayHaveWritten(member: Member, revision: bigint): Promise<boolean> {
  const status = await member.status(requestMs).catch(ifEtcdFails(undefined));
  if (status === undefined) return true;
  const isRepaired = 2n * (status.revision - status.raftIndex) > skippedByRepair;
  const entries = isRepaired && status.raftIndex > skippedByRepair ? skippedByRepair : status.raftIndex;
  return revision <= status.revision && revision > status.revision - entries;
}
