import { describe, expect, it } from "vitest";
import { crc32c } from "../../src/etcd/wal/crc32c.js";
import { messageOf } from "../../src/etcd/wal/fields.js";
import { removalRecords } from "../../src/etcd/wal/member-changes.js";
import { entry, read, segmentsOf, state, three } from "./sample-log.js";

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

  it("has committed removals in a new term in place of the dropped entries", async () => {
    const log = await read([Buffer.concat([three(), removalRecords(await read([three()]), 1n, ["b"])])]);
    expect(log).toMatchObject({ term: 3n, lastIndex: 2n, commit: 2n, tail: [], changes: [{ term: 3n, index: 2n }] });
    expect(log.damage).toBeUndefined();
  });
});
