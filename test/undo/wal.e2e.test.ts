/** What is read from a WAL, compared with what etcd has made of the same requests. */
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import type { RequestOp } from "../../src/adapters/etcd/proto/rpc.ts";
import { FolderFiles } from "../../src/data/salvage/folder-files.ts";
import type { KeyHistory } from "../../src/data/undo/history.ts";
import { snapshotHistory, withSavedHistory, type SnapshotHistory } from "../../src/data/undo/snapshot-history.ts";
import { ValueBudget } from "../../src/data/undo/value-budget.ts";
import { walHistory } from "../../src/data/undo/wal-history.ts";
import { compare, op, openClient, type EtcdClient } from "../etcd-client/client.ts";
import { onVersion, seed } from "../support/matrix.ts";
import { realEtcd, type RealEtcd } from "../support/real-etcd.ts";
import { everyKey } from "./histories.ts";

const requests = 600;

/** Every value is written once. API servers compare revisions that they have read, which may be stale. */
async function writeAtRandom({ kv, lease }: EtcdClient): Promise<void> {
  let state = seed;
  const below = (end: number): number => Math.floor(((state = (state * 48_271) % 2_147_483_647) / 2_147_483_647) * end);
  const oneOf = <T>(...all: readonly T[]): T => all[below(all.length)]!;
  let count = 0;
  const plainKey = (): string => `/app/${below(6)}`;
  const write = (key: string): RequestOp =>
    below(4) === 0 ? op.deleteRange(key) : op.put(key, `v${(count += 1)}`, { lease: oneOf(0n, 0n, 0n, 1n, 2n) });
  const condition = () =>
    oneOf(
      compare.version(plainKey(), oneOf("=", ">"), BigInt(below(3))),
      compare.createRevision(plainKey(), "=", 0n),
      compare.modRevision(plainKey(), oneOf("<", ">"), BigInt(below(300))),
      compare.value(plainKey(), oneOf("!=", ">"), `v${below(200)}`),
      compare.lease(plainKey(), "=", 1n),
    );
  async function asApiServer(key: string): Promise<unknown> {
    const now = await kv.range(key);
    const earlier = (now.header?.revision ?? 1n) - BigInt(below(15));
    const { kvs } = below(3) === 0 && earlier > 0n ? await kv.range(key, { revision: earlier }) : now;
    const read = below(10) === 0 ? 0n : (kvs[0]?.modRevision ?? 0n);
    const operation = read > 0n && below(6) === 0 ? op.deleteRange(key) : op.put(key, `v${(count += 1)}`);
    return kv.txn({ compare: [compare.modRevision(key, "=", read)], success: [operation], failure: [op.range(key)] });
  }
  const nested = (): RequestOp => op.txn({ compare: [condition()], success: [write(plainKey())] });
  const others: (() => Promise<unknown>)[] = [
    () => kv.txn({ success: [write(plainKey())] }),
    () => kv.put(plainKey(), `v${(count += 1)}`, { ignoreLease: below(3) === 0 }),
    () => kv.txn({ compare: [condition()], success: [write(plainKey())], failure: [write(plainKey())] }),
    () => kv.txn({ compare: [condition()], success: [write(plainKey()), nested()] }),
    () => kv.deleteRange(plainKey(), { rangeEnd: plainKey() }),
    () => (below(3) === 0 ? lease.revoke(oneOf(1n, 2n)) : lease.grant(3_600n, oneOf(1n, 2n))),
  ];
  for (let sent = 0; sent < requests; sent += 1) {
    const request = below(2) === 0 ? asApiServer(`/registry/pods/a/${oneOf(0, below(12))}`) : oneOf(...others)();
    await request.catch(() => undefined);
  }
  await kv.put("/end", "");
  await lease.grant(3_600n);
}

const changesOf = ({ steps }: KeyHistory): string[] =>
  steps
    .flatMap(({ position, changes }) =>
      changes.map(({ key, value }) => `${position} ${key} ${value && Buffer.from(value.kv.value).toString()}`),
    )
    .sort();

describe.each(onVersion("3.6.16"))("etcd %s", (version) => {
  const source = { kind: "wal", name: "wal" } as const;
  const reading = { subject: everyKey, budget: new ValueBudget() };
  let etcd: RealEtcd;
  let live: SnapshotHistory;

  beforeAll(async () => {
    etcd = await realEtcd({ version, tls: false, args: ["--unsafe-no-fsync"] });
    const client = openClient(etcd.members[0]!.clientUrl, { tls: async () => undefined, deadline: 60_000 });
    await writeAtRandom(client).finally(() => client.close());
    const path = join(etcd.folder, "snapshot.db");
    expect((await etcd.etcdctl("snapshot", "save", path)).code).toBe(0);
    live = await withSavedHistory(path, (database) => snapshotHistory(database, source, reading));
  });
  afterAll(() => etcd?.remove());

  async function readFrom(first: bigint): Promise<KeyHistory> {
    const files = await FolderFiles.at(etcd.members[0]!.dataDir);
    const { history } = await walHistory(
      (onEntry) => files.readLog(0n, (entry) => entry.index >= first && onEntry(entry)),
      { ...reading, source, live: live.history, term: live.state.term, restrictions: live.restrictions },
    );
    return history!;
  }

  it("gives every revision from a WAL that begins with its cluster", async () => {
    const history = await readFrom(1n);
    expect(history.unit).toBe("revision");
    expect(changesOf(history)).toEqual(changesOf(live.history));
  });

  it("is certain only of values that etcd has stored, and of most of Kubernetes', wherever the WAL begins", async () => {
    const putsOf = ({ steps }: KeyHistory) =>
      steps.flatMap(({ changes }) => changes.flatMap(({ value }) => value ?? []));
    const textOf = ({ kv }: ReturnType<typeof putsOf>[number]): string => Buffer.from(kv.value).toString();
    const applied = new Set(putsOf(live.history).map(textOf));
    for (let first = 10n; first < 300n; first += 7n) {
      const puts = putsOf(await readFrom(first));
      const certain = puts.filter(({ doubt }) => doubt !== "unconfirmed");
      expect(
        certain.map(textOf).filter((text) => !applied.has(text)),
        `from ${first}`,
      ).toEqual([]);
      const objects = puts.filter(({ kv }) => Buffer.from(kv.key).includes("/registry/"));
      expect(objects.filter(({ doubt }) => doubt === undefined).length).toBeGreaterThan(0.7 * objects.length);
    }
  });
});
