/** Single rules of the replay of a WAL. differential.e2e.test.ts compares the whole of it with etcd. */
import { describe, expect, it } from "vitest";
import { compare, op } from "../../src/adapters/etcd/keys/txn.ts";
import { AlarmType } from "../../src/adapters/etcd/proto/rpc.ts";
import { emptyLog } from "../../src/adapters/etcd/wal/read-log.ts";
import { styleOf } from "../../src/cli/terminal.ts";
import { candidatesIn, type Candidate } from "../../src/data/undo/candidates.ts";
import { lossesIn } from "../../src/data/undo/other-losses.ts";
import { openKeys, possibleLines, possibleValues } from "../../src/data/undo/possible-values.ts";
import { ValueBudget } from "../../src/data/undo/value-budget.ts";
import { walHistory } from "../../src/data/undo/wal-history.ts";
import { possibleValueLines, shortfallLines } from "../../src/render/deletion-lines.ts";
import {
  everyKey,
  giveRole,
  guarded,
  logged,
  noSpace,
  plain,
  stored,
  takeRole,
  txn,
  unrestricted,
  valuesOf,
  withUsers,
} from "./histories.ts";

const layout = { style: styleOf(false), width: 80, brief: true };
const compacted = stored("history", { 900: {} });
const everything = op.deleteRange("/", { rangeEnd: "z" });
const deleteAll = plain(everything);
const put = (key: string, value: string, user?: string): Uint8Array => plain(op.put(key, value), user);
/** These keep an alarm away from the beginning of the WAL. */
const others: Uint8Array[] = Array.from({ length: 100 }, () => put("zz", ""));

const undone = async (...args: Parameters<typeof logged>): Promise<Candidate> =>
  candidatesIn([compacted, await logged(...args)])[0]!;
const marksOf = ({ deletion }: Candidate): string[] => [...deletion.unconfirmed, ...deletion.mayBeOld];
const possibleOf = ({ possible }: Candidate, key: string): string[] =>
  (possible.get(key) ?? []).map(({ kv }) => Buffer.from(kv.value).toString());

describe("a refused request changes nothing", () => {
  it("when an API server repeats it with the same revision after an alarm", async () => {
    const key = "/registry/configmaps/a/b";
    const found = await undone([
      ...others,
      ...[10n, 11n, 12n, 13n].map((read) => guarded(key, read, "old")),
      noSpace(true),
      guarded(key, 14n, "refused"),
      noSpace(false),
      guarded(key, 14n, "new"),
      deleteAll,
    ]);
    expect([valuesOf(found), marksOf(found)]).toEqual([{ [key]: "new" }, []]);
  });

  it.each([
    ["no credentials", put("a", "denied")],
    ["no role", put("a", "denied", "guest")],
    ["a forbidden key in the other branch", txn({ success: [op.put("a", "denied")], failure: [op.range("x")] }, "app")],
    ["an outdated token", plain(op.put("a", "denied"), "root", 8n)],
    ["a lease that never existed", plain(op.put("a", "denied", { lease: 7n }), "root")],
  ])("when it has %s", async (_, refused) => {
    const found = await undone([put("a", "1", "app"), refused, plain(everything, "root")], {
      restrictions: withUsers(),
    });
    expect([valuesOf(found), marksOf(found)]).toEqual([{ a: "1" }, []]);
  });

  it("when its user has lost the role", async () => {
    const requests = [
      put("a", "1", "root"),
      takeRole("app", "app"),
      plain(op.put("a", "denied"), "app", 10n),
      plain(everything, "root", 10n),
    ];
    const found = await undone(requests, { restrictions: withUsers([], 10n) });
    expect([valuesOf(found), marksOf(found)]).toEqual([{ a: "1" }, []]);
  });

  it("when only the database shows the alarm", async () => {
    const restrictions = { ...unrestricted, alarms: [{ memberID: 7n, alarm: AlarmType.NOSPACE }] };
    expect(await undone([put("a", "refused"), deleteAll], { restrictions })).toBeUndefined();
  });

  it("when it is a deletion under an alarm, with a put in its other branch", async () => {
    const refused = txn({
      compare: [compare.value("a", "=", "1")],
      success: [op.deleteRange("a")],
      failure: [op.put("b", "")],
    });
    const found = await undone([...others, put("a", "1"), noSpace(true), refused, deleteAll]);
    expect([found.deletion.id, valuesOf(found)]).toEqual(["wal-603", { a: "1" }]);
  });
});

describe("where two values stay possible", () => {
  it("both are shown, and the loser of a race is not among them", async () => {
    const found = await undone([
      put("a", "first"),
      guarded("a", 77n, "won\u001b"),
      guarded("a", 77n, "lost"),
      deleteAll,
    ]);
    expect(possibleValueLines(openKeys(possibleValues([found]), "/registry/"), "FILE", layout)).toEqual([
      "The last value of 1 key is not certain",
      "  a",
      String.raw`    chosen  "won\u001b" (4 bytes from wal)`,
      '    saved   "first" (5 bytes from wal)',
      "  All these values are saved in",
      "  FILE",
      "",
    ]);
  });

  it("one of them may be a backup's", async () => {
    const wal = await logged([guarded("a", 77n, "new"), deleteAll]);
    const [found] = candidatesIn([compacted, wal, stored("backup", { 1: { a: "old" } })]);
    expect(possibleOf(found!, "a")).toEqual(["new", "old"]);
  });

  it("one that only an older etcd lets through is saved, and not written", async () => {
    const nested = plain(op.txn({ success: [op.put("a", "nested"), op.put("b", "nested")] }), "guest");
    const found = await undone([put("a", "1", "app"), nested, plain(everything, "root")], {
      restrictions: withUsers(),
    });
    expect([valuesOf(found), marksOf(found)]).toEqual([{ a: "1" }, ["a"]]);
    expect([possibleOf(found, "a"), possibleOf(found, "b")]).toEqual([["1", "nested"], ["nested"]]);
  });

  it("one from before its user got the role is only saved, unless the user had that role already", async () => {
    const requests = [put("a", "1", "app"), plain(everything, "root"), giveRole("app", "app")];
    const granted = await undone(requests, { restrictions: withUsers(["app"], 10n) });
    expect([valuesOf(granted), granted.deletion.missing, possibleOf(granted, "a")]).toEqual([{}, ["a"], ["1"]]);
    expect(valuesOf(await undone(requests, { restrictions: withUsers(["app"], 9n) }))).toEqual({ a: "1" });
  });

  it.each(["/registry/", "/other-root/"])("a Secret below %s is only in the file", async (root) => {
    const secret = (password: string): string =>
      JSON.stringify({ apiVersion: "v1", kind: "Secret", data: { password } });
    const key = `${root}secrets/a/b`;
    const possible = possibleValues([
      await undone([put(key, secret("b2xk")), guarded(key, 7n, secret("bmV3")), deleteAll]),
    ]);
    expect(openKeys(possible, "/registry/")[0]?.values.map(({ shown }) => shown)).toEqual([
      "",
      "differs in data.password",
    ]);
    expect(possibleLines(possible).toString()).toMatch(/bmV3.*\n.*b2xk/);
  });
});

it("keeps only the newest of a long series of open comparisons", async () => {
  const series = Array.from({ length: 300 }, (_, at) => guarded("a", BigInt(at + 1), `v${at}`));
  const wal = await logged([put("a", "first"), ...series, deleteAll]);
  const found = candidatesIn([compacted, wal])[0]!;
  expect([marksOf(found), possibleOf(found, "a").slice(0, 2)]).toEqual([["a"], ["v299", "v298"]]);
  expect(wal.steps.length).toBeLessThan(100);
});

it("permits an empty range to a user who may use its first key", async () => {
  const request = txn({ success: [op.put("b", "1")], failure: [op.deleteRange("b", { rangeEnd: "0" })] }, "app");
  expect(valuesOf(await undone([request, plain(everything, "root")], { restrictions: withUsers() }))).toEqual({
    b: "1",
  });
});

it("reads a WAL again whose oldest entries are purged between the two readings", async () => {
  const entries = [put("a", "1"), put("b", "1"), deleteAll].map((data, at) => ({
    index: BigInt(5 + at),
    term: 2n,
    isChange: false,
    data,
  }));
  let purged = 0;
  const { history } = await walHistory(
    async (onEntry) => {
      for (const entry of entries.slice(purged)) onEntry(entry);
      purged = 1;
      return { ...emptyLog(), commit: 7n, lastIndex: 7n };
    },
    {
      source: { kind: "wal", name: "wal" },
      subject: everyKey,
      budget: new ValueBudget(),
      restrictions: unrestricted,
      live: { ...compacted, index: 7n },
      term: 2n,
    },
  );
  expect(candidatesIn([compacted, history!]).map(valuesOf)).toEqual([{ b: "1" }]);
});

it("ends an undo with what it lacks, and a whole one with nothing", async () => {
  const { deletion } = await undone([
    put("a", "1"),
    txn({ success: ["a", "b", "c"].map((key) => op.deleteRange(key)) }),
  ]);
  expect(shortfallLines([deletion], layout)).toEqual([
    "! The undo is incomplete. It lacks 2 of 3 deleted keys: b, c",
    "! Look for the missing keys in an older backup or snapshot.",
  ]);
  expect(shortfallLines([{ ...deletion, missing: [] }], layout)).toEqual([]);
});

it("takes overwrites as one loss back to where a key repeats, and the end of a lease as another", () => {
  const history = stored("history", {
    1: { a: "1", b: "1", c: { lease: 5n } },
    2: { a: "2" },
    3: { a: "x" },
    4: { b: "x" },
    5: { c: null },
    6: { d: "1" },
  });
  expect(lossesIn(history).map(({ kind, first, keys }) => `${kind} ${first} ${keys.size}`)).toEqual([
    "lease-ended 5 1",
    "overwritten 3 2",
    "overwritten 2 1",
  ]);
});
