/** As much of etcd as a backup asks about: keys with their revisions, Raft's position, and a compacted history. */
import { EtcdError, type Member, type MemberStatus } from "../../../src/adapters/etcd/cluster.ts";
import { RangeResponse } from "../../../src/adapters/etcd/proto/rpc.ts";
import type { Source } from "../../../src/data/backup/source.ts";

export interface Data {
  readonly clusterId: string;
  /** The truth that no manifest has: it changes whenever writes are lost. */
  readonly life: number;
  readonly revision: bigint;
  readonly raftTerm: bigint;
  readonly raftIndex: bigint;
  readonly keys: Readonly<Record<string, { createRevision: bigint; modRevision: bigint }>>;
}

function put(data: Data, key: string): Data {
  const revision = data.revision + 1n;
  const value = { createRevision: data.keys[key]?.createRevision ?? revision, modRevision: revision };
  return { ...data, revision, raftIndex: data.raftIndex + 1n, keys: { ...data.keys, [key]: value } };
}

/** The application writes the same first key after every start on an empty disk, and then one that differs. */
export function emptied(clusterId: string, life: number): Data {
  return put(put({ clusterId, life, revision: 1n, raftTerm: 2n, raftIndex: 4n, keys: {} }, "config"), `node-${life}`);
}

export function written(data: Data, writes: number): Data {
  const earlier = BigInt(writes - 1);
  return put(
    { ...data, revision: data.revision + earlier, raftIndex: data.raftIndex + earlier },
    `value-${writes % 3}`,
  );
}

/** @param highest the highest revision that any client has seen */
export function restored(data: Data, clusterId: string, life: number, highest: bigint): Data {
  return { ...data, clusterId, life, revision: highest + 1_000_000_000n, raftTerm: 2n, raftIndex: 4n };
}

export function recovered(data: Data, life: number): Data {
  return { ...data, life, revision: data.revision + 1_000_000_000n, raftTerm: data.raftTerm + 100_000_000n };
}

export function sourceOf({ clusterId, revision, raftTerm, raftIndex, keys }: Data): Source {
  async function range(key: unknown, options?: { readonly revision?: bigint }) {
    if (options?.revision !== undefined)
      throw new EtcdError("status", "mvcc: required revision has been compacted", 11);
    const names = key === "\0" ? Object.keys(keys).sort() : [];
    const kvs = names.map((name) => ({ key: Buffer.from(name), ...keys[name] }));
    return { ...RangeResponse.decode(Buffer.alloc(0)), header: { revision }, kvs };
  }
  const member = { keys: async () => ({ kv: { range } }) } as unknown as Member;
  const status = { clusterId, revision, raftTerm, raftIndex, version: "3.5.30", dbSize: 20_480n } as MemberStatus;
  return { name: "a", member, status, listed: [] };
}
