/** @module-tag slow */
import { describe, expect, it } from "vitest";
import { compare, op } from "../../src/adapters/etcd/keys/txn.ts";
import { decodeObject } from "../../src/data/kubernetes/decode/decode-object.ts";
import { editedValue } from "../../src/data/kubernetes/decode/edit-value.ts";
import { candidatesIn, obviousCandidate, type Candidate } from "../../src/data/undo/candidates.ts";
import { doubtAbout } from "../../src/data/undo/doubts.ts";
import { deletionLines } from "../../src/render/deletion-lines.ts";
import { styleOf } from "../../src/cli/terminal.ts";
import { connect } from "../../src/index.ts";
import { quorate } from "../cli/memory-terminal.ts";
import { stored as captured } from "../kubernetes/captured.ts";
import {
  grant,
  guarded,
  logged,
  noSpace,
  plain,
  revoke,
  stored,
  takeRole,
  txn,
  valuesOf,
  withUsers,
  type Changes,
} from "./histories.ts";

const inHistory = (byRevision: Record<number, Changes>): Candidate[] => candidatesIn([stored("history", byRevision)]);
const ids = (candidates: readonly Candidate[]): string[] => candidates.map(({ deletion }) => deletion.id);
const compacted = stored("history", { 900: {} });
const deleteAll = plain(op.deleteRange("a", { rangeEnd: "z" }));
const put = (key: string, value: string): Uint8Array => plain(op.put(key, value));

describe("in etcd's history", () => {
  it("takes keys that go one by one as one deletion, among other writes and expiring leases", () => {
    const found = inHistory({
      1: { a: "1", b: "1", c: "1", stays: "1", session: { lease: 5n } },
      10: { a: null },
      11: { b: "2", stays: "2" },
      12: { session: null },
      40: { b: null },
      41: { fresh: "1" },
      90: { c: null },
    });
    expect(found.map(valuesOf)).toEqual([{ a: "1", b: "2", c: "1" }]);
    expect(found[0]?.deletion).toMatchObject({ id: "10", last: 90n, mayLackKeys: false, mayBeOld: [] });
  });

  it("keeps a deleted prefix, a distant key and a short-lived key apart, and chooses none", () => {
    const found = inHistory({
      1: { a: "1", b: "1", c: "1", d: "1" },
      2: { a: null },
      3: { lock: "1" },
      4: { lock: null },
      500: { b: null },
      501: { c: null, d: null },
    });
    expect(found.map(valuesOf)).toEqual([{ c: "1", d: "1" }, { b: "1" }, { lock: "1" }, { a: "1" }]);
    expect(obviousCandidate(found)).toBeUndefined();
  });

  it("passes over a deletion that was undone, and keeps what was written to its keys since", () => {
    const undone = { 1: { a: "1", b: "1" }, 2: { a: null, b: null }, 3: { a: "1" }, 4: { b: "1" }, 5: { a: "2" } };
    expect(valuesOf(obviousCandidate(inHistory(undone)))).toEqual({});
    expect(valuesOf(obviousCandidate(inHistory({ ...undone, 6: { a: null, b: null } })))).toEqual({ a: "2", b: "1" });
  });

  it("names a key that was created again with another value", () => {
    const [found] = inHistory({ 1: { a: "1", b: "1" }, 2: { a: null, b: null }, 3: { a: "default" } });
    expect([valuesOf(found), found?.deletion.rewritten]).toEqual([{ a: "1", b: "1" }, ["a"]]);
  });
});

describe("after a compaction", () => {
  const backup = stored("backup", { 1: {}, 2: { a: "old" }, 3: { b: "old" } }, { index: 20n });

  it("takes a backup's values as old, and says that later keys may be missing", () => {
    const [found] = candidatesIn([compacted, backup]);
    expect(found?.deletion).toMatchObject({ id: "3-900", mayBeOld: ["a", "b"], mayLackKeys: true });
  });

  it("calls the undo whole only if no revision but the deletion's lies after the backup", () => {
    const doubtAt = (revision: number): string | undefined =>
      doubtAbout(candidatesIn([stored("history", { [revision]: {} }), backup]), false);
    expect(doubtAt(4)).toBeUndefined();
    expect(doubtAt(5)).toContain("the value of 2 keys is not certain; more keys may have been deleted");
  });

  it("has no doubt about a value that a later deletion replaces, or that the operator does not want", () => {
    const [gap] = candidatesIn([stored("history", { 900: { b: "old" }, 901: { a: "new" } }), backup]);
    const named = { ...gap!, deletion: { ...gap!.deletion, mayLackKeys: false } };
    expect([doubtAbout([named], false), doubtAbout([named], true)]).toEqual([expect.any(String), undefined]);
    expect(doubtAbout([...inHistory({ 1: { a: "new" }, 2: { a: null } }), named], false)).toBeUndefined();
  });

  it("follows the archive from the backup to the history", () => {
    const archive = stored("archive", { 3: { a: "old", b: "old" }, 4: { a: "new" }, 5: { a: null, b: null }, 900: {} });
    const found = candidatesIn([compacted, backup, archive]);
    expect(found.map(valuesOf)).toEqual([{ a: "new", b: "old" }]);
    expect(found[0]?.deletion).toMatchObject({ id: "5", mayBeOld: [], mayLackKeys: false });
  });

  it("prefers the WAL to a backup, whose other values are certain only if the WAL reaches back to it", async () => {
    const wal = await logged([put("a", "new"), put("c", "new"), deleteAll]);
    const found = candidatesIn([compacted, wal, backup]);
    expect(found.map(valuesOf)).toEqual([{ a: "new", b: "old", c: "new" }]);
    expect(found[0]?.deletion).toMatchObject({
      id: "wal-502",
      sources: [
        { kind: "wal", keys: 2 },
        { kind: "backup", keys: 1 },
      ],
      mayBeOld: ["b"],
      mayLackKeys: true,
    });
    const [reached] = candidatesIn([compacted, wal, { ...backup, index: 499n }]);
    expect(reached?.deletion).toMatchObject({ keys: 3, mayBeOld: [], mayLackKeys: false });
  });

  it("lists a deletion once that the WAL and the history both have, beside an earlier one", async () => {
    const wal = await logged([put("a", "1"), put("b", "1"), deleteAll, put("a", "2"), put("c", "2"), deleteAll]);
    const live = stored("history", { 900: { a: "2" }, 901: { c: "2" }, 902: { a: null, c: null } });
    expect(ids(candidatesIn([live, wal]))).toEqual(["902", "wal-502"]);
  });

  it("joins a deletion that the compaction has cut in two", async () => {
    const wal = await logged([put("a", "1"), put("b", "1"), plain(op.deleteRange("a")), plain(op.deleteRange("b"))]);
    const found = candidatesIn([stored("history", { 900: { b: "1" }, 901: { b: null } }), wal]);
    expect(found.map(valuesOf)).toEqual([{ a: "1", b: "1" }]);
  });
});

describe("a WAL has requests, not results", () => {
  const first = async (...args: Parameters<typeof logged>): Promise<Candidate | undefined> =>
    candidatesIn([compacted, await logged(...args)])[0];

  it("takes no value from a transaction whose comparison is known to fail", async () => {
    const refused = txn({ compare: [compare.value("a", "=", "other")], success: [op.put("a", "never")] });
    const found = await first([put("a", "1"), refused, deleteAll]);
    expect([valuesOf(found), found?.deletion.unconfirmed]).toEqual([{ a: "1" }, []]);
  });

  it("doubts a value whose comparison cannot be decided", async () => {
    const found = await first([put("a", "1"), guarded("a", 77n, "perhaps"), deleteAll]);
    expect(found?.deletion.unconfirmed).toEqual(["a"]);
  });

  it("takes no value from an entry that was replaced, or not committed", async () => {
    const entry = (index: bigint, term: bigint, data: Uint8Array) => ({ index, term, data, isChange: false });
    const replaced = [put("a", "1"), put("a", "never"), put("b", "never"), entry(501n, 3n, deleteAll)];
    expect(valuesOf(await first(replaced))).toEqual({ a: "1" });
    expect(await first([put("a", "1"), deleteAll], { commit: 500n })).toBeUndefined();
  });

  it("takes no value that a full database or an ended lease has stopped", async () => {
    const late = plain(op.put("a", "never", { lease: 5n }));
    const requests = [put("a", "1"), grant(5n), revoke(5n), late, noSpace(true), put("a", "never"), deleteAll];
    expect(valuesOf(await first(requests))).toEqual({ a: "1" });
  });

  it("doubts what a user may not have been permitted, and what came during an earlier alarm", async () => {
    const requests = [
      plain(op.put("a", "1"), "app"),
      plain(op.put("b", "1"), "root"),
      plain(op.deleteRange("a", { rangeEnd: "z" }), "root"),
      takeRole("app", "app"),
    ];
    expect((await first(requests, { restrictions: withUsers([], 10n) }))?.deletion.unconfirmed).toEqual(["a"]);
    expect((await first([put("a", "1"), noSpace(false), deleteAll]))?.deletion.unconfirmed).toEqual(["a"]);
  });

  it("is no deletion when the key is still there", async () => {
    const wal = await logged(
      [plain(op.put("a", "1"), "root"), plain(op.deleteRange("a"), "app"), takeRole("app", "app")],
      { restrictions: withUsers([], 10n), present: { a: "1" } },
    );
    expect(candidatesIn([stored("history", { 900: { a: "1" } }), wal])).toEqual([]);
  });

  it("decides Kubernetes' transactions by the revisions that they compare", async () => {
    const [busy, updated, old] = ["/registry/leases/x", "/registry/secrets/updated", "/registry/secrets/old"];
    const found = await first([
      ...[99n, 100n, 101n, 102n].map((read) => guarded(busy, read, "renewed")),
      ...[guarded(updated, 40n, "won"), guarded(updated, 40n, "lost"), guarded(old, 0n, "exists already")],
      ...[guarded(updated, 104n), guarded(old, 30n)],
    ]);
    expect(valuesOf(found)).toEqual({ [updated]: "won" });
    expect(found?.deletion).toMatchObject({ unconfirmed: [], missing: [old] });
  });
});

describe("a namespace", () => {
  const place = { root: "/registry/", namespace: "shop" };
  const own = "/registry/namespaces/shop";
  const keyOf = (part: string): string => [...captured.keys()].find((key) => key.includes(part)) ?? "";
  const [pod, secret] = [keyOf("/pods/shop/"), keyOf("/secrets/shop/")];
  const valueOf = (key: string): Uint8Array => captured.get(key) ?? Buffer.of();
  const since = "2026-03-14T09:30:00Z";
  const marked = (key: string): Uint8Array =>
    editedValue(valueOf(key), [
      { path: ["metadata", "deletionTimestamp"], value: since },
      ...(key === own ? [{ path: ["status", "phase"], value: "Terminating" }] : []),
    ]);
  const objectsOf = (candidate: Candidate | undefined) =>
    new Map(Array.from(candidate?.values ?? [], ([key, { kv }]) => [key, decodeObject(kv.value).object]));
  const originals = (...keys: string[]) => new Map(keys.map((key) => [key, decodeObject(valueOf(key)).object]));

  it("is taken from before its deletionTimestamp, without what was deleted earlier", () => {
    const history = stored("history", {
      1: { [own]: valueOf(own), [pod]: valueOf(pod), [secret]: valueOf(secret), "/registry/configmaps/shop/x": "{}" },
      2: { "/registry/configmaps/shop/x": null },
      3: { [own]: marked(own) },
      4: { [pod]: marked(pod) },
      5: { [secret]: null },
      5_000: { [pod]: null },
      5_001: { [own]: null },
    });
    const found = candidatesIn([history], place);
    expect(found.map(({ deletion }) => deletion)).toMatchObject([{ id: "3", last: 5_001n, since }]);
    expect(objectsOf(found[0])).toEqual(originals(own, pod, secret));
  });

  it("is put together from the marked objects of a WAL and a backup's revisions", async () => {
    const wal = await logged([
      ...[guarded(own, 2n, marked(own)), guarded(pod, 9n, marked(pod)), guarded(secret, 3n)],
      ...[guarded("/registry/configmaps/shop/lost", 8n), guarded(pod, 801n), guarded(own, 800n)],
    ]);
    const backup = stored("backup", { 1: {}, 2: { [own]: valueOf(own) }, 3: { [secret]: valueOf(secret) } });
    const found = candidatesIn([compacted, wal, backup], place);
    expect(found.map(({ deletion }) => deletion)).toMatchObject([
      { id: "wal-500", mayBeOld: [], missing: ["/registry/configmaps/shop/lost"], mayLackKeys: false },
    ]);
    expect(objectsOf(found[0])).toEqual(originals(own, pod, secret));
  });

  it("gets its beginning from the WAL when the history begins in the middle", async () => {
    const wal = await logged([
      ...[guarded(secret, 0n, valueOf(secret)), guarded(own, 2n, marked(own)), guarded(secret, 799n)],
      ...[guarded(pod, 9n), guarded(own, 800n)],
    ]);
    const middle = { [own]: marked(own), [pod]: valueOf(pod) };
    const live = stored("history", { 900: middle, 901: { [pod]: null }, 902: { [own]: null } });
    const found = candidatesIn([live, wal], place);
    expect(found.map(objectsOf)).toEqual([originals(own, pod, secret)]);
    expect(candidatesIn([live], place)[0]?.deletion.mayLackKeys).toBe(true);
  });

  it("that was restored offers a later deletion of an object, and not its own again", () => {
    const all = { [own]: valueOf(own), [secret]: valueOf(secret) };
    const deleted = { 1: all, 2: { [own]: marked(own) }, 3: { [secret]: null }, 4: { [own]: null } };
    const found = candidatesIn([stored("history", { ...deleted, 5: all, 6: { [secret]: null } })], place);
    expect([ids(found), obviousCandidate(found)?.deletion.id]).toEqual([["6", "2"], "6"]);
  });

  it("that is encrypted hides where its deletion began", () => {
    const sealed = (text: string): string => `k8s:enc:aescbc:v1:key1:${text}`;
    const history = stored("history", { 1: { [own]: sealed("a") }, 2: { [own]: sealed("b") }, 3: { [own]: null } });
    expect(candidatesIn([history], place)).toMatchObject([{ isHidden: true }]);
  });

  it("that still exists offers the deletions of its objects", () => {
    const start = { [own]: valueOf(own), [pod]: valueOf(pod) };
    const history = stored("history", { 1: start, 2: { [pod]: marked(pod) }, 3: { [pod]: null } });
    expect(candidatesIn([history], place).map(objectsOf)).toEqual([originals(pod)]);
  });
});

it("prints the sources of a deletion and its doubts, or else the list to choose from", async () => {
  const wal = await logged([put("a", "1"), guarded("c", 7n, "1"), deleteAll]);
  const live = stored("history", { 900: { x: "1" }, 2_000: { x: null } });
  const all = candidatesIn([live, wal, stored("backup", { 1: { b: "1" } })]).map(({ deletion }) => deletion);
  const layout = { style: styleOf(false), width: 80, brief: true };
  expect(deletionLines({ deletions: all, chosen: [], unread: ["no backup was read"] }, layout)).toEqual([
    "! no backup was read",
    "ID         KEYS  DELETED, THE NEWEST FIRST",
    "2000          1  x, at revision 2000",
    "wal-502       3  a and 2 more, at WAL entry 502",
    "",
  ]);
  expect(deletionLines({ deletions: all, chosen: all.slice(1), unread: [] }, layout)).toEqual([
    "Undo deletion wal-502",
    "  deleted  3 keys at WAL entry 502: a and 2 more",
    "  values   2 found in wal, 1 found in backup",
    "  old?     1 key may have had a later value: b",
    "  unsure   1 key from a request that etcd may have refused: c",
    "  missing? more keys may have been deleted, which no source names",
    "",
  ]);
});

it.each([
  [["--before-deletion"], "only for --namespace"],
  [["--deletion", "7"], "only for --namespace"],
  [["-n", "shop", "--before-deletion", "--revision", "7"], "finds the point in time itself"],
])("refuses restore %j", async (args, message) => {
  const { code, err } = await quorate(["restore", "--yes", ...args]);
  expect([code, err]).toEqual([1, expect.stringContaining(message)]);
});

it("refuses to delete extra keys when a deletion is undone", async () => {
  const cluster = await connect({ endpoints: ["127.0.0.1:2379"] });
  const restoring = cluster.restoreKeys({ prefix: "/a", beforeDeletion: true, deleteExtra: true });
  await expect(restoring.finally(() => cluster.close())).rejects.toThrow("deletes none");
});
