import { expect, test } from "vitest";
import type { Member } from "../../src/adapters/etcd/cluster.ts";
import { keyWithNewerValue } from "../../src/data/undo/newer-values.ts";

/** @param answers the revision of each deletion that the watch reports, in an answer of its own */
async function answersRead(newest: bigint, answers: readonly bigint[]) {
  let read = 0;
  async function* watch() {
    for (const revision of answers) {
      read += 1;
      yield { revision, events: [{ prevKv: { key: Buffer.from("/app/a"), modRevision: 5n, lease: 0n } }] };
    }
  }
  const member = { keys: async () => ({ watch }), status: async () => ({ revision: newest }) } as unknown as Member;
  expect(await keyWithNewerValue(member, { prefix: "/app/", has: () => true }, 10n)).toBeUndefined();
  return read;
}

test("the search for a newer value ends with the first answer if that covers all revisions since the backup", async () => {
  expect(await answersRead(900n, [20n, 901n])).toBe(1);
});

test("the search goes on while etcd may have held revisions back", async () => {
  expect(await answersRead(2_500n, [20n, 1_100n, 2_200n, 2_501n])).toBe(3);
  expect(await answersRead(9_000n, [20n, 9_000n, 9_001n])).toBe(2);
});
