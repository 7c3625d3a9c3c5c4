/** Histories and WALs, written by hand. */
import { BinaryWriter } from "@bufbuild/protobuf/wire";
import type { Restrictions } from "../../src/adapters/etcd/database/restrictions.ts";
import { compare, op } from "../../src/adapters/etcd/keys/txn.ts";
import { KeyValue } from "../../src/adapters/etcd/proto/kv.ts";
import { TxnRequest, type RequestOp } from "../../src/adapters/etcd/proto/rpc.ts";
import { messageOf } from "../../src/adapters/etcd/wal/fields.ts";
import type { LogEntry } from "../../src/adapters/etcd/wal/raft-log.ts";
import { emptyLog } from "../../src/adapters/etcd/wal/read-log.ts";
import type { Candidate } from "../../src/data/undo/candidates.ts";
import type { HistorySource, KeyHistory, Subject } from "../../src/data/undo/history.ts";
import { ValueBudget } from "../../src/data/undo/value-budget.ts";
import { walHistory, type WalReading } from "../../src/data/undo/wal-history.ts";

/** null deletes the key. */
export type Changes = Readonly<Record<string, string | Uint8Array | null | Partial<KeyValue>>>;

export const everyKey: Subject = { prefix: "", has: () => true, kubernetesRoot: "/registry/" };

/** @param byRevision the first has all keys that existed then */
export function stored(
  kind: HistorySource["kind"],
  byRevision: Readonly<Record<number, Changes>>,
  more: Partial<KeyHistory> = {},
): KeyHistory {
  const source = { kind, name: kind };
  const steps = Object.entries(byRevision).map(([revision, changes], at) => ({
    position: BigInt(revision),
    isStart: at === 0,
    changes: Object.entries(changes).map(([key, given]) => {
      if (given === null) return { key, value: undefined };
      const fields = typeof given === "string" || given instanceof Uint8Array ? { value: Buffer.from(given) } : given;
      const kv = KeyValue.create({ key: Buffer.from(key), modRevision: BigInt(revision), ...fields });
      return { key, value: { kv, source } };
    }),
  }));
  const [first = 1n, last = 1n] = [steps[0]?.position, steps.at(-1)?.position];
  return { source, unit: "revision", first, last, steps, leases: new Map(), index: 1_000n, ...more };
}

export const unrestricted: Restrictions = {
  alarms: [],
  auth: { enabled: false, users: [], roles: [] },
  authRevision: 1n,
};

/** The role "app" may use the keys from a up to c. The user "guest" has no role. */
export const withUsers = (rolesOfApp: readonly string[] = ["app"], authRevision: bigint = 9n): Restrictions => ({
  alarms: [],
  auth: {
    enabled: true,
    users: [
      { name: "app", roles: rolesOfApp },
      { name: "guest", roles: [] },
      { name: "root", roles: ["root"] },
    ],
    roles: [{ name: "app", grants: [{ kind: "readwrite", key: "a", end: "c" }] }],
  },
  authRevision,
});

const request = (
  field: number,
  body: Uint8Array,
  user = "",
  authRevision: bigint = user === "" ? 0n : 9n,
): Uint8Array =>
  new BinaryWriter()
    .tag(field, 2)
    .bytes(body)
    .tag(100, 2)
    .bytes(messageOf(1n, Buffer.from(user), authRevision))
    .finish();

export const txn = (parts: Partial<TxnRequest>, user?: string, authRevision?: bigint): Uint8Array =>
  request(6, TxnRequest.encode(TxnRequest.create(parts)).finish(), user, authRevision);
export const plain = (operation: RequestOp, user?: string, authRevision?: bigint): Uint8Array =>
  txn({ success: [operation] }, user, authRevision);
export const takeRole = (user: string, role: string): Uint8Array =>
  request(1_105, messageOf(Buffer.from(user), Buffer.from(role)), "root");
export const giveRole = (user: string, role: string): Uint8Array =>
  request(1_104, messageOf(Buffer.from(user), Buffer.from(role)), "root");
export const grant = (lease: bigint): Uint8Array => request(8, messageOf(30n, lease));
export const revoke = (lease: bigint): Uint8Array => request(9, messageOf(lease));
export const noSpace = (isRaised: boolean): Uint8Array => request(10, messageOf(isRaised ? 1n : 2n, 7n, 1n));

/** As an API server writes an object of which it has read this revision; without a value it deletes it. */
export const guarded = (key: string, read: bigint, value?: string | Uint8Array): Uint8Array =>
  txn({
    compare: [compare.modRevision(key, "=", read)],
    success: [value === undefined ? op.deleteRange(key) : op.put(key, value)],
    failure: [op.range(key)],
  });

/** A WAL whose entries begin at 500. */
export async function logged(
  requests: readonly (Uint8Array | LogEntry)[],
  { commit = 1_000n, present = {}, ...more }: Partial<WalReading> & { commit?: bigint; present?: Changes } = {},
): Promise<KeyHistory> {
  const source = { kind: "wal", name: "wal" } as const;
  const entries = requests.map((data, at): LogEntry =>
    data instanceof Uint8Array ? { index: 500n + BigInt(at), term: 2n, isChange: false, data } : data,
  );
  const lastIndex = entries.at(-1)!.index;
  const live = stored("history", { 900: present }, { index: lastIndex });
  const reading = { source, subject: everyKey, budget: new ValueBudget(), restrictions: unrestricted, live, term: 9n };
  const { history } = await walHistory(
    async (onEntry) => {
      for (const entry of entries) onEntry(entry);
      return { ...emptyLog(), commit, lastIndex };
    },
    { ...reading, ...more },
  );
  if (history === undefined) throw new Error("the WAL has no history");
  return history;
}

export const valuesOf = (candidate: Candidate | undefined): Record<string, string> =>
  Object.fromEntries(Array.from(candidate?.values ?? [], ([key, { kv }]) => [key, Buffer.from(kv.value).toString()]));
