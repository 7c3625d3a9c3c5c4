/** When different revisions prove different data. */
import { expect, test } from "vitest";
import type { MemberStatus } from "../../src/adapters/etcd/cluster.ts";
import { judgeRevisions } from "../../src/engine/observe/revisions.ts";

/** @param rounds the commit index, the applied index and the revision of each status */
const series = (name: string, rounds: number[][], more = {}) => ({
  name,
  statuses: rounds.map(([index, applied, revision]) => ({
    clusterId: "c1",
    version: "3.5.30",
    raftIndex: BigInt(index!),
    raftAppliedIndex: BigInt(applied!),
    revision: BigInt(revision!),
    ...more,
  })) as MemberStatus[],
});

const idle = (...status: number[]) => [status, status, status, status];
const judged = (a: number[][], b: number[][], more = {}) => judgeRevisions([series("a", a), series("b", b, more)])[1];

test("a member lacks revisions when it has applied the same entries, and has a lower revision", () => {
  expect(judged(idle(9, 9, 30), idle(9, 9, 20))).toEqual({ name: "b", revision: 20n, lacks: ["a"], isBehind: false });
});

test("a member that has applied fewer entries is only behind", () => {
  expect(judged(idle(9, 9, 30), idle(9, 7, 28))).toMatchObject({ lacks: [], isBehind: true });
});

test("a revision of an entry that is still being applied proves nothing", () => {
  expect(judged(idle(10, 9, 31), idle(10, 9, 30))).toMatchObject({ lacks: [], isBehind: true });
});

test("a status whose revision is older than its index proves nothing", () => {
  const catchingUp = [...idle(9, 8, 29).slice(1), [9, 9, 29]];
  expect(judged(idle(9, 9, 30), catchingUp)).toMatchObject({ lacks: [] });
});

test("the indexes of another cluster, or of a version that does not report them, prove nothing", () => {
  expect(judged(idle(9, 9, 30), idle(9, 9, 20), { clusterId: "c2" })?.lacks).toEqual([]);
  expect(judged(idle(0, 0, 30), idle(0, 0, 20), { version: "3.3.27" })?.lacks).toEqual([]);
});
