/** Illegal histories that the oracle can detect only by replaying the state. */
import { expect, it } from "vitest";
import type { History, Read, Write } from "../../src/jobs/drill/history.ts";
import { judge } from "../../src/jobs/drill/oracle/judge.ts";
import type { FindingKind } from "../../src/jobs/drill/verdict.ts";

const lax = { failed: 10, perClient: 0 };
const found = (history: History): FindingKind[] => judge(history, lax).findings.map(({ kind }) => kind);

const first = (key: string) => ({ key, value: "0", revision: 100, version: 1 });
const write = (value: string, keys: string[], at: number, revision: number | undefined): Write => ({
  ...{ client: "w1", keys, value, invoked: at, returned: at + 5 },
  ...(revision === undefined ? { failure: "no answer" } : { via: "m1", seen: revision, revision }),
});
const read = (key: string, value: string, at: number, revision: number, seen: number): Read => ({
  ...{ client: "r1", key, value, invoked: at, returned: at + 5, via: "m1", seen, revision },
});

const history = (part: Partial<History>): History => ({
  ...{
    format: 1,
    startedAt: "2030-01-01T00:00:00.000Z",
    endedAt: 1_000,
    prefix: "p/",
    writers: ["w1"],
    readers: ["r1"],
  },
  ...{ initial: [first("p/a"), first("p/b")], writes: [], reads: [], watches: [], leases: [], intervals: [] },
  ...{ final: [first("p/a"), first("p/b")], full: false },
  ...part,
});

const both = [
  { key: "p/a", value: "1", revision: 101, version: 2 },
  { key: "p/b", value: "1", revision: 101, version: 2 },
];

it("the oracle detects a transaction of which a later read sees only one half", () => {
  const torn = history({
    writes: [write("1", ["p/a", "p/b"], 10, undefined)],
    reads: [read("p/a", "1", 11, 101, 101), read("p/b", "0", 20, 100, 101)],
    final: both,
  });
  expect(found(torn)).toEqual(["stale-read"]);
  expect(found({ ...torn, reads: [read("p/a", "1", 11, 101, 101), read("p/b", "1", 20, 101, 101)] })).toEqual([]);
});

it("the oracle detects two writes that were acknowledged at the same revision", () => {
  const shared = history({
    writes: [write("1", ["p/a"], 10, 101), write("2", ["p/b"], 10, 101)],
    final: [
      { key: "p/a", value: "1", revision: 101, version: 2 },
      { key: "p/b", value: "2", revision: 101, version: 2 },
    ],
  });
  expect(found(shared)).toEqual(["shared-revision"]);
});

it("the oracle detects a watch that misses a write of unknown outcome although a read has seen it", () => {
  const open = history({
    writes: [write("1", ["p/a"], 10, undefined)],
    reads: [read("p/a", "1", 20, 101, 101)],
    watches: [{ prefix: "p/", from: 101, events: [], resumed: 0 }],
    final: [{ key: "p/a", value: "1", revision: 101, version: 2 }, first("p/b")],
  });
  expect(found(open)).toEqual(["watch-lost"]);
  const events = [{ key: "p/a", value: "1", revision: 101 }];
  expect(found({ ...open, watches: [{ prefix: "p/", from: 101, events, resumed: 0 }] })).toEqual([]);
});

it("the oracle detects two watchers of which only one saw a write of unknown outcome", () => {
  const events = [
    { key: "p/a", value: "1", revision: 101 },
    { key: "p/a", value: "2", revision: 102 },
  ];
  const open = history({
    writes: [write("1", ["p/a"], 10, undefined), write("2", ["p/a"], 20, 102)],
    watches: [
      { prefix: "p/", from: 101, events, resumed: 0 },
      { prefix: "p/", from: 101, events: events.slice(1), resumed: 0 },
    ],
    final: [{ key: "p/a", value: "2", revision: 102, version: 3 }, first("p/b")],
  });
  expect(found(open)).toEqual(["watch-lost"]);
});

it("the oracle detects a write of unknown outcome that its key's version counts but no watch has seen", () => {
  const open = history({
    writes: [write("1", ["p/a"], 10, undefined), write("2", ["p/a"], 20, 102)],
    watches: [{ prefix: "p/", from: 101, events: [{ key: "p/a", value: "2", revision: 102 }], resumed: 0 }],
    final: [{ key: "p/a", value: "2", revision: 102, version: 3 }, first("p/b")],
  });
  expect(found(open)).toEqual(["watch-lost"]);
});
