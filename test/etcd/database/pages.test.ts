import { describe, expect, it } from "vitest";
import { bucketOf, storedMembersIn } from "../../../src/adapters/etcd/database/stored-members.ts";
import { pagesOf } from "../../../src/adapters/etcd/database/pages.ts";
import { databaseFile, type Entries } from "./database-file.ts";

const id = (n: number): string => (0x1000 + n).toString(16);
const memberOf = (n: number): string => JSON.stringify({ id: n, peerURLs: [`http://10.0.0.${n}:2380`], name: `m${n}` });

async function* chunks(bytes: Uint8Array, length: number): AsyncGenerator<Uint8Array> {
  for (let at = 0; at < bytes.length; at += length) yield bytes.subarray(at, at + length);
}

const manyMembers: Entries = Array.from({ length: 60 }, (_, n) => [id(n), memberOf(n)]);

describe("a streamed database file", () => {
  const removed: Entries = [["dead", "removed"]];
  it.each([
    { label: "little-endian, small buckets in the page of their parent", options: {} },
    { label: "big-endian", options: { littleEndian: false } },
    { label: "buckets in separate pages", options: { ownPages: true } },
    { label: "a bucket with overflow pages", options: { ownPages: true, overflow: true } },
    { label: "a bucket with a branch page", options: { ownPages: true, branch: true } },
    { label: "pages of 16 KiB", options: { pageSize: 16_384, ownPages: true } },
  ])("contains members and removed members: $label", async ({ options }) => {
    const members = "ownPages" in options ? manyMembers : manyMembers.slice(0, 3);
    const file = databaseFile({ members, members_removed: removed }, options);
    for (const length of [1_000, 4_096, 32_768]) {
      const stored = await storedMembersIn(chunks(file, length));
      expect(stored.members).toEqual(members.map(([key]) => ({ id: key, isLearner: false })));
      expect(stored.removed).toEqual(["dead"]);
    }
  });

  it("contains whether a member is a learner", async () => {
    const file = databaseFile({ members: [["a", JSON.stringify({ id: 10, isLearner: true })]] }, {});
    expect(await storedMembersIn(chunks(file, 512))).toEqual({ members: [{ id: "a", isLearner: true }], removed: [] });
  });

  it("is read in the state of the newest transaction", async () => {
    const pages = await pagesOf(chunks(databaseFile({ members: [["a", "{}"]] }, { stale: [["b", "{}"]] }), 700));
    expect([...bucketOf(pages, "members").keys()]).toEqual(["a"]);
  });

  it.each([
    ["nothing", new Uint8Array(0)],
    ["zeros", new Uint8Array(8_192)],
    ["text", Buffer.from("not a database ".repeat(1_000))],
    ["truncated after the first pages", databaseFile({ members: manyMembers }, { ownPages: true }).subarray(0, 12_288)],
    ["a database with an incomplete member entry", databaseFile({ members: [["a", "{"]] }, {})],
  ])("is refused when it is %s", async (_, bytes) => {
    await expect(storedMembersIn(chunks(bytes, 4_096))).rejects.toBeInstanceOf(RangeError);
  });

  it("is refused when a page refers to itself", async () => {
    const file = databaseFile({ members: manyMembers }, { ownPages: true, cycle: true });
    await expect(storedMembersIn(chunks(file, 4_096))).rejects.toBeInstanceOf(RangeError);
  });
});
