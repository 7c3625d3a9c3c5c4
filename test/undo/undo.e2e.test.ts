/** Deletions on real etcd, undone by the command line and judged with etcdctl. */
import { execFile } from "node:child_process";
import { rmSync, statSync } from "node:fs";
import { join } from "node:path";
import { promisify } from "node:util";
import { afterAll, beforeAll, expect, it } from "vitest";
import { compare, op } from "../../src/adapters/etcd/keys/txn.ts";
import { editedValue } from "../../src/data/kubernetes/decode/edit-value.ts";
import { open } from "../../src/index.ts";
import { archivedCluster, type ArchivedCluster } from "../archive/archived-cluster.ts";
import { said } from "../support/ended.ts";
import { stored } from "../kubernetes/captured.ts";
import { manifest } from "../kubernetes/manifests.ts";
import { etcdFolder } from "../support/etcd-binaries.ts";

let cluster: ArchivedCluster;

beforeAll(async () => void (cluster = await archivedCluster("3.5.30")));
afterAll(() => cluster?.leave());

interface Printed {
  readonly type: string;
  readonly code?: string;
  readonly path?: string;
  readonly deletions?: readonly { readonly id: string }[];
}

async function run(...args: readonly string[]) {
  const ended = await cluster.operator.quorate(...args, "--yes", "--json");
  const events = ended.stdout.trim().split("\n");
  const of = (type: string) => events.map((line) => JSON.parse(line) as Printed).find((one) => one.type === type);
  return { ...ended, of, deletions: of("deletions-found")?.deletions };
}

const intoLive = (prefix: string, ...args: readonly string[]) => run("keys", "restore", "--prefix", prefix, ...args);
const undelete = (prefix: string, ...args: readonly string[]) => run("keys", "undelete", "--prefix", prefix, ...args);

async function keysBelow(prefix: string): Promise<Record<string, string>> {
  const { kvs = [] } = JSON.parse(await cluster.operator.etcdctl("get", "--prefix", prefix, "-w", "json")) as {
    kvs?: { key: string; value: string }[];
  };
  return Object.fromEntries(kvs.map(({ key, value }) => [atob(key), atob(value)]));
}

const deletePrefix = (prefix: string) => cluster.operator.etcdctl("del", "--prefix", prefix);

/** Also removes the histories that earlier calls have saved. */
async function compactAll(): Promise<void> {
  await cluster.kv.put("/other", "");
  await cluster.kv.compact(await cluster.revision(), { physical: true });
  rmSync(join(cluster.spec.stateDir, "snapshots"), { recursive: true, force: true });
}

it(
  "brings a prefix back with no backup, from a private copy of the history, and only once",
  { tags: ["promise/undelete"] },
  async () => {
    await cluster.kv.put("/app/a", "0");
    await cluster.kv.put("/app/a", "1");
    await deletePrefix("/app/");
    await cluster.kv.put("/app/new", "stays");
    const ended = await intoLive("/app/");
    expect(await keysBelow("/app/"), said(ended)).toEqual({ "/app/a": "1", "/app/new": "stays" });
    expect(ended.deletions).toMatchObject([{ sources: [{ kind: "history", keys: 1 }] }]);
    expect(statSync(ended.of("history-saved")?.path ?? "").mode & 0o777).toBe(0o600);
    await cluster.kv.put("/app/a", "2");
    expect((await intoLive("/app/")).code).toBe(0);
    expect(await keysBelow("/app/a")).toEqual({ "/app/a": "2" });
    expect((await intoLive("/none/")).stdout).toContain("E_BACKUP_ABSENT");
    expect((await undelete("/none/")).stdout).toContain("E_NO_DELETION");
  },
);

it("keeps the history that it has advised for an overwritten value through the next search", async () => {
  await cluster.kv.put("/over/a", "wanted");
  await cluster.kv.put("/over/a", "wrong");
  const { stdout } = await undelete("/over/");
  const advised = /--revision \d+ --snapshot \S+\.db\.age/.exec(stdout)?.[0].split(" ") ?? [];
  await undelete("/none/");
  const ended = await intoLive("/over/", ...advised);
  expect(await keysBelow("/over/"), said(ended)).toEqual({ "/over/a": "wanted" });
});

it("lists several deletions, and undoes the chosen one after a compaction, from the saved history", async () => {
  for (const name of ["a", "b", "c"]) await cluster.kv.put(`/two/${name}`, name);
  await cluster.kv.deleteRange("/two/a");
  await deletePrefix("/two/");
  const last = String(await cluster.revision());
  expect((await undelete("/two/")).stdout).toContain("E_WHICH_DELETION");
  expect(await keysBelow("/two/")).toEqual({});
  await cluster.kv.compact(await cluster.revision(), { physical: true });
  const ended = await undelete("/two/", "--deletion", last);
  expect(ended.deletions?.[0]).toMatchObject({ id: last, sources: [{ kind: "history", keys: 2 }] });
  expect(await keysBelow("/two/"), said(ended)).toEqual({ "/two/b": "b", "/two/c": "c" });
});

it(
  "takes the values from the WAL after a compaction, and none from a refused transaction",
  { tags: ["promise/undelete"] },
  async () => {
    await cluster.kv.put("/wal/a", "1");
    await cluster.kv.put("/wal/b", "2");
    await cluster.kv.txn({
      compare: [compare.modRevision("/wal/a", "=", 9_999n)],
      success: [op.put("/wal/a", "never")],
    });
    await deletePrefix("/wal/");
    await compactAll();
    const library = await open(cluster.spec.file, { env: cluster.operator.env });
    const { deletions } = await library.restoreKeys({ prefix: "/wal/", beforeDeletion: true, confirm: () => true });
    expect(await keysBelow("/wal/")).toEqual({ "/wal/a": "1", "/wal/b": "2" });
    expect(deletions).toMatchObject([{ sources: [{ kind: "wal", keys: 2 }], unconfirmed: [], mayLackKeys: false }]);
  },
);

it("keeps a backup's values without the flag and names it, and reaches a revision after the backup", async () => {
  await cluster.kv.put("/rev/a", "old");
  await cluster.operator.must("backup");
  await cluster.kv.put("/rev/a", "new");
  await cluster.kv.put("/rev/b", "new");
  const before = String(await cluster.revision());
  await deletePrefix("/rev/");
  expect((await intoLive("/rev/", "--from", "latest")).of("history-is-newer")).toBeDefined();
  expect(await keysBelow("/rev/")).toEqual({ "/rev/a": "old" });
  expect((await intoLive("/rev/", "--revision", "99999")).stdout).toContain("E_NOT_ARCHIVED");
  const ended = await intoLive("/rev/", "--revision", before);
  expect(await keysBelow("/rev/"), said(ended)).toEqual({ "/rev/a": "new", "/rev/b": "new" });
});

/** Without the cluster file, no WAL is read, so the snapshot is the only source of compacted values. */
async function undeleteFromSnapshot(prefix: string, change: () => Promise<unknown>) {
  const snapshot = join(cluster.operator.folder, "before.db");
  const live = (name: string): string => join(cluster.spec.stateDir, "pki", "client", "live", name);
  const login = ["--cacert", live("ca.pem"), "--cert", live("root.pem"), "--key", live("root-key.pem")];
  const target = ["--endpoints", cluster.spec.members[0]!.client.url, ...login];
  await promisify(execFile)(join(etcdFolder("3.5.30"), "etcdctl"), [...target, "snapshot", "save", snapshot]);
  await change();
  await cluster.kv.compact(await cluster.revision(), { physical: true });
  return run("keys", "undelete", "--prefix", prefix, "--from", snapshot, ...target);
}

it("exits with 3 where a key may have changed, or been created, between the snapshot and its deletion", async () => {
  await cluster.kv.put("/gap/changed", "old");
  const ended = await undeleteFromSnapshot("/gap/", async () => {
    await cluster.kv.put("/gap/changed", "new");
    await cluster.kv.put("/gap/created", "new");
    await deletePrefix("/gap/");
  });
  expect(await keysBelow("/gap/"), said(ended)).toEqual({ "/gap/changed": "old" });
  expect([ended.code, ended.stdout]).toEqual([3, expect.stringContaining("E_UNDO_INCOMPLETE")]);
});

it("exits with 0 where the deletion is the only revision after the snapshot", async () => {
  await cluster.kv.put("/next/a", "1");
  const ended = await undeleteFromSnapshot("/next/", () => deletePrefix("/next/"));
  expect([ended.code, await keysBelow("/next/")], said(ended)).toEqual([0, { "/next/a": "1" }]);
});

async function asApiServer(key: string, value?: Uint8Array): Promise<void> {
  const read = (await cluster.kv.range(key)).kvs[0]?.modRevision ?? 0n;
  const operation = value === undefined ? op.deleteRange(key) : op.put(key, value);
  await cluster.kv.txn({ compare: [compare.modRevision(key, "=", read)], success: [operation] });
}

it("brings a namespace back in a restored cluster, whose WAL has no revisions, from it and a backup", async () => {
  const own = "/registry/namespaces/shop";
  const objects = [...stored].filter(([key]) => /\/(configmaps|secrets|serviceaccounts)\/shop\//.test(key));
  const [early, ...late] = objects;
  await asApiServer("/registry/namespaces/default", Buffer.from(JSON.stringify(manifest("v1 Namespace", "default"))));
  await asApiServer(own, stored.get(own));
  await asApiServer(...early!);
  await cluster.operator.must("backup");
  await cluster.operator.must("restore", "latest", "--yes");
  await cluster.operator.must("backup");
  for (const count of [1, 2, 3, 4, 5]) await asApiServer("/registry/leases/kube-system/a", Buffer.of(count));
  for (const [key, value] of late) await asApiServer(key, value);
  const before = await keysBelow("/registry/");
  const mark = { path: ["metadata", "deletionTimestamp"], value: "2026-03-14T09:30:00Z" };
  await asApiServer(own, editedValue(stored.get(own)!, [mark]));
  for (const [key] of objects) await asApiServer(key);
  await asApiServer(own);
  await compactAll();
  const ended = await run("restore", "--namespace", "shop", "--before-deletion");
  expect(ended.deletions, said(ended)).toMatchObject([
    { id: expect.stringMatching(/^wal-/), keys: objects.length + 1, mayBeOld: [], unconfirmed: [], missing: [] },
  ]);
  expect(await keysBelow("/registry/"), said(ended)).toEqual(before);
});

it("takes the values from the archive, and lists the deletion once although the WAL has it too", async () => {
  await cluster.once();
  await cluster.kv.put("/archived/a", "1");
  await deletePrefix("/archived/");
  await cluster.kv.put("/other", "");
  await cluster.once();
  await cluster.kv.compact(await cluster.revision(), { physical: true });
  const ended = await undelete("/archived/");
  expect(ended.deletions, said(ended)).toMatchObject([{ sources: [{ kind: "archive", keys: 1 }], mayBeOld: [] }]);
  expect(await keysBelow("/archived/")).toEqual({ "/archived/a": "1" });
});

it("advises a command that prints an object which it leaves out, also after a compaction", async () => {
  const key = "/registry/configmaps/shop/broken";
  await asApiServer(key, Buffer.from("no object"));
  await asApiServer(key);
  const ended = await run("restore", "--namespace", "shop", "--deletion", String(await cluster.revision()));
  const advised = /`quorate (keys get [^`]+)`/.exec(ended.stdout)?.[1]?.split(" ") ?? [];
  expect(advised, said(ended)).toContain(key);
  await cluster.kv.compact(await cluster.revision(), { physical: true });
  await undelete("/none/");
  const printed = await cluster.operator.quorate(...advised);
  expect(printed.stdout, `${advised.join(" ")}: ${said(printed)}`).toBe("no object");
});
