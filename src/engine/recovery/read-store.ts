/** Reads the state of a member's database: from its API, or from its file. */
import { statSync } from "node:fs";
import { ifEtcdFails, type KvHash, type Member } from "../../adapters/etcd/cluster.ts";
import { withBoltFile, type BoltFile } from "../../adapters/etcd/database/bolt-file.ts";
import { DamagedDatabase } from "../../adapters/etcd/database/bolt-meta.ts";
import { hashKvOf } from "../../adapters/etcd/database/hash-kv.ts";
import { viewOf } from "../../adapters/etcd/database/byte-view.ts";
import { scanChanges } from "../../adapters/etcd/database/scan-changes.ts";
import { changesIn, storeState } from "../../adapters/etcd/database/mvcc.ts";
import { checkDatabase } from "../../adapters/etcd/database/scan-changes.ts";
import { storedMember } from "../../adapters/etcd/wal/member-changes.ts";
import { kubeSystemIn, kubeSystemKey } from "../../data/lineage/collect.ts";
import type { DataIdentity } from "../../data/lineage/identity.ts";
import type { Damage, Store, StoredWrite } from "../copies/copy.ts";
import { hashDeadline } from "../observe/hashes.ts";
import type { ServingEndpoint } from "../observe/observation.ts";
import type { OpenStore } from "./survivor.ts";

/** Bytes. A larger database is hashed only for a comparison, since clients are waiting. */
const hashedAtOnce = 64 << 20;
const mostRecent = 100;

export async function storeByApi(
  member: Member,
  { status, listing }: ServingEndpoint,
  hasQuorum: boolean,
): Promise<OpenStore> {
  const { raftAppliedIndex: consistentIndex, raftIndex: commit, revision } = status;
  const hashAt: OpenStore["hashAt"] = (at) => member.hashKv(at, hashDeadline).catch(ifEtcdFails(undefined));
  const members = listing?.members ?? [];
  const hash = hasQuorum || status.dbSize <= hashedAtOnce ? await hashAt(revision) : undefined;
  return { source: "api", consistentIndex, commit, revision, members, hash, hashAt };
}

export interface StoreOnDisk {
  readonly store?: OpenStore | undefined;
  /** Together with a store: the file is cut, but only pages that are not in use are missing. */
  readonly damage?: Damage | undefined;
}

/** @param path on this machine; `hashAt` reads it too @param version of the etcd whose hashes are meant */
export function storeIn(path: string, version?: string): StoreOnDisk {
  try {
    const store = reading(path, (file) => storeOf(file, path, version));
    const missing = reading(path, ({ missingBytes }) => missingBytes);
    const detail = `${missing} bytes are missing at its end, in which nothing was stored`;
    return { store, damage: missing > 0 ? { kind: "truncated-database", detail } : undefined };
  } catch (error) {
    return { damage: damageOf(error) };
  }
}

/** @param path of an outline, which has no keys to hash or to search @throws RangeError, SyntaxError for damage */
export const storeInOutline = (path: string): OpenStore =>
  reading(path, (file) => ({ ...stateOf(file), hash: undefined, hashAt: async () => undefined }));

function damageOf(error: unknown): Damage {
  if (error instanceof SyntaxError) return { kind: "damaged-database", detail: "its member list cannot be parsed" };
  if (!(error instanceof RangeError)) throw error;
  const damage = error instanceof DamagedDatabase ? error.damage : "corrupt";
  if (damage === "unknown-format") return { kind: damage, detail: error.message };
  return { kind: damage === "truncated" ? "truncated-database" : "damaged-database", detail: error.message };
}

const reading = <T>(path: string, read: (file: BoltFile) => T): T => withBoltFile(path, read, { mayBeCut: true });

function demandSound(file: BoltFile): void {
  try {
    checkDatabase(file);
  } catch (error) {
    // Only the slow check tells an unknown format of the keys from damage.
    file.check();
    throw error;
  }
}

function stateOf(file: BoltFile): Omit<Store, "hash"> {
  const { revision, consistentIndex, term } = storeState(file);
  const members = Array.from(file.entries("members"), ({ key, value }) => storedMember(key.toString(), value));
  if (!members.every(({ id }) => /^[\da-f]{1,16}$/.test(id))) throw new RangeError("a member ID is invalid");
  return { source: "disk", consistentIndex, commit: consistentIndex, term, revision, members };
}

function storeOf(file: BoltFile, path: string, version: string | undefined): OpenStore {
  demandSound(file);
  const { revision, compactRevision } = storeState(file);
  const hashAt = (at: bigint): KvHash => ({
    hash: reading(path, (again) => hashKvOf(again, at, version)),
    compactRevision,
  });
  return {
    ...stateOf(file),
    recent: recentWrites(file),
    hash: statSync(path).size <= hashedAtOnce ? hashAt(revision) : undefined,
    hashAt: async (at) => (at <= compactRevision && at < revision ? undefined : hashAt(at)),
    kubeSystem: () => reading(path, kubeSystemOf),
  };
}

function kubeSystemOf(file: BoltFile): DataIdentity["kubeSystem"] {
  const key = viewOf(Buffer.from(kubeSystemKey));
  let found: DataIdentity["kubeSystem"] = "none";
  scanChanges(file, (change) => {
    if (change.deleted || !change.hasKey(key)) return;
    found = kubeSystemIn(change.keyValue().value);
    change.isLastWanted = true;
  });
  return found;
}

function recentWrites(file: BoltFile): StoredWrite[] {
  const writes: StoredWrite[] = [];
  for (const { revision, deleted, kv } of changesIn(file, true)) {
    // A revision bump is a change without a key.
    if (kv.key.length > 0) writes.unshift({ revision, deleted, key: Buffer.from(kv.key).toString() });
    if (writes.length === mostRecent) break;
  }
  return writes;
}
