import { describe, expect, it } from "vitest";
import { crc32c } from "../../src/adapters/etcd/wal/crc32c.ts";
import { messageOf } from "../../src/adapters/etcd/wal/fields.ts";
import { emptyLog } from "../../src/adapters/etcd/wal/read-log.ts";
import { raftMembers } from "../../src/engine/recovery/raft-members.ts";
import { entry, read, segmentsOf, state, three } from "./sample-log.ts";

it("CRC-32C has the check value of its specification", () => {
  expect(crc32c(Buffer.from("123456789"))).toBe(0xe3069283);
});

describe("a write-ahead log", () => {
  it("ends with the entries of the later leader, even when they are fewer", async () => {
    const log = await read(segmentsOf([entry(2n, 1n), entry(2n, 2n), entry(2n, 3n)], [entry(3n, 2n), state(4n, 1n)]));
    expect(log).toMatchObject({ term: 4n, lastTerm: 3n, lastIndex: 2n, commit: 1n, tail: [{ term: 3n, index: 2n }] });
  });

  it.each([
    [90n, 90n],
    [1n, 1n],
  ])("with a received snapshot and commit index %s ends at %s", async (commit, lastIndex) => {
    expect(await read(segmentsOf([entry(2n, 1n), [5n, messageOf(90n, 5n)], state(5n, commit)]))).toMatchObject({
      lastIndex,
    });
  });

  it.each([
    ["cut in its last record", three().subarray(0, -50), true, 2n],
    ["with a sector that was never written", three().fill(0, 5_120, 5_632), true, 2n],
    ["with a changed byte", three().fill("y", 3_000, 3_001), false, 1n],
  ])("%s is read up to the damage", async (_, segment, torn, lastIndex) => {
    expect(await read([segment])).toMatchObject({ lastIndex, damage: { torn } });
  });

  it("that lacks a segment is damaged", async () => {
    const segments = segmentsOf([entry(2n, 1n)], [entry(2n, 2n)], [entry(2n, 3n)]).toSpliced(1, 1);
    expect(await read(segments)).toMatchObject({ lastIndex: 1n, damage: { torn: false } });
  });

  it("has no gap only after the snapshot that it received", async () => {
    const received = [5n, messageOf(90n, 5n)] as const;
    const log = await read(segmentsOf([entry(2n, 1n), received, state(5n, 90n), entry(5n, 91n)]));
    expect(log).toMatchObject({ firstIndex: 91n, lastIndex: 91n, snapshots: [{ index: 90n, term: 5n }] });
  });

  it.each([
    ["a record of type 6", [6n, messageOf(1n)]],
    ["an entry of type 2", [2n, messageOf(2n, 2n, 2n)]],
  ] as const)("with %s and a right checksum has an unknown format, and no damage", async (what, record) => {
    const { damage } = await read(segmentsOf([entry(2n, 1n), record]));
    expect(damage).toMatchObject({ unknown: true, what: expect.stringContaining(what) });
  });
});

describe("the members of Raft", () => {
  const member = (id: string, isLearner = false) => ({ id, name: id, peerUrls: [id], clientUrls: [], isLearner });
  const change = (index: bigint, type: bigint, id: string, context: object) => ({
    index,
    term: 2n,
    isChange: true,
    data: messageOf(0n, type, BigInt(`0x${id}`), Buffer.from(JSON.stringify(context))),
  });
  const snapshot = { index: 10n, term: 2n, voters: ["a", "b"], learners: ["c"], v2Store: new Uint8Array() };
  const stored = [member("a"), member("b", true), member("c", true), member("e")];
  const votersAfter = (...changes: ReturnType<typeof change>[]) =>
    raftMembers(snapshot, { ...emptyLog(), lastIndex: 20n, changes }, stored, 20n).flatMap(({ id, isLearner }) =>
      isLearner ? [] : id,
    );

  it("are those of the snapshot, whatever the database has", () => {
    expect(votersAfter(change(9n, 1n, "a", {}))).toEqual(["a", "b"]);
  });

  it("follow the log after the snapshot", () => {
    expect(votersAfter(change(11n, 0n, "c", { isPromote: true }), change(12n, 1n, "a", {}))).toEqual(["b", "c"]);
  });

  it("leave out the changes that etcd rejects", () => {
    const rejected = [change(11n, 0n, "d", { peerURLs: ["a"] }), change(12n, 0n, "f", { isPromote: true })];
    expect(votersAfter(...rejected, change(13n, 3n, "b", { peerURLs: ["b"] }))).toEqual(["a", "b"]);
  });
});
