/** Which members may be the source of a backup, by what they answer. */
import { expect, onTestFinished, test, vi } from "vitest";
import { majorityAmong } from "../../src/data/backup/majority.ts";
import { askMembers } from "../../src/data/backup/source.ts";
import { lastResorts } from "../../src/jobs/backup/choose-copy.ts";
import { EtcdError, type Member } from "../../src/adapters/etcd/cluster.ts";
import { compareSources, hasMajorityReached } from "../../src/jobs/backup/compare-sources.ts";

/** In place of a hash: the member does not answer that request. */
const never = -1;

const usual = {
  clusterId: "c1",
  leaderId: "c",
  revision: 9n,
  raftAppliedIndex: 20n,
  isLearner: false,
  version: "3.5.30",
  errors: [] as string[],
  lists: ["a", "b", "c"],
  hash: 1,
  /** "local": it answers, but fails a linearizable read. */
  answers: "all" as "all" | "local" | "nothing",
};
type Changes = Partial<Record<"a" | "b" | "c", Partial<typeof usual>>>;

function ask(changes: Changes) {
  const candidates = (["a", "b", "c"] as const).map((name) => {
    const { lists, hash, answers, ...status } = { ...usual, ...changes[name] };
    const member = {
      async proveQuorum() {
        if (answers !== "all") throw new EtcdError("deadline", "too late", undefined, undefined, answers === "local");
      },
      status: async () => ({ ...status, memberId: name }),
      memberList: async () => ({ members: lists.map((id) => ({ id, isLearner: false })) }),
      hashKv: async () => (hash === never ? new Promise(() => undefined) : { hash, compactRevision: 0n }),
      isCompacted: async () => false,
    };
    return { name, member: member as unknown as Member };
  });
  return askMembers(candidates);
}

async function compare(changes: Changes) {
  const majority = await majorityAmong(await ask(changes));
  const [source] = majority.sources;
  const known = { source, hash: source.member.hashKv(0n, 0) };
  return { majority, agreement: await compareSources(majority, known, { sleep: async () => undefined }) };
}

const without = { lists: ["b", "c"] };

test.each<[string, string, Changes]>([
  ["does not answer", "unreachable", { a: { answers: "nothing" } }],
  ["knows no leader", "cut-off", { a: { answers: "local", leaderId: "0" } }],
  ["cannot catch up", "lags", { a: { answers: "local", raftAppliedIndex: 3n } }],
  ["has lost writes", "lags", { a: { revision: 8n } }],
  ["was removed", "removed", { a: { answers: "local" }, b: without, c: without }],
  ["was forced into a cluster of its own", "cut-off", { a: { lists: ["a"], raftAppliedIndex: 99n } }],
  ["belongs to another cluster", "removed", { a: { clusterId: "c2" } }],
  ["has other data", "differs", { a: { hash: 2 } }],
  ["has another hash in another version", "not-compared", { a: { hash: 2, version: "3.5.16" } }],
])("a member that %s is reported as %s", async (_, reason, changes) => {
  const { majority, agreement } = await compare(changes);
  expect(agreement.agreeing.map(({ name }) => name)).toEqual(["b", "c"]);
  expect([...majority.passedOver, ...agreement.passedOver]).toMatchObject([{ member: "a", reason }]);
});

test("a member that never gives its hash does not hold back the others", async () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const comparing = compare({ b: { hash: never } });
  await vi.advanceTimersByTimeAsync(60_000);
  expect((await comparing).agreement.passedOver).toMatchObject([{ member: "b", reason: "not-compared" }]);
});

test("a revision that only one member has is not the majority's", async () => {
  const { majority, agreement } = await compare({ a: { revision: 10n } });
  expect(await hasMajorityReached(majority, agreement, 9n)).toBe(true);
  expect(await hasMajorityReached(majority, agreement, 10n)).toBe(false);
});

test.each<[string, string, Changes]>([
  ["the only two differ", "E_HASH_SPLIT", { a: { hash: 2 }, b: { answers: "nothing" } }],
  ["all three differ", "E_HASH_SPLIT", { a: { hash: 2 }, b: { hash: 3 } }],
  ["only one can be reached", "E_SNAPSHOT", { a: { answers: "nothing" }, b: { answers: "nothing" } }],
  ["two serve apart", "E_SNAPSHOT", { a: { lists: ["a"] }, b: { lists: ["b"] }, c: { answers: "nothing" } }],
  [
    "none has a quorum",
    "E_NO_QUORUM",
    { a: { answers: "local", leaderId: "0" }, b: { answers: "nothing" }, c: { answers: "nothing" } },
  ],
])("when %s, %s advises a stale copy", async (_, code, changes) => {
  await expect(compare(changes)).rejects.toMatchObject({ code, next: expect.stringContaining("--allow-stale") });
});

test("no stale copy is advised when no member answers", async () => {
  const gone = { answers: "nothing" } as const;
  await expect(compare({ a: gone, b: gone, c: gone })).rejects.toMatchObject({
    code: "E_NO_QUORUM",
    next: expect.not.stringContaining("--allow-stale"),
  });
});

test("a stale copy prefers the member that has applied the most, unless an alarm names it", async () => {
  const errors = ["memberID:12 alarm:CORRUPT "];
  const answers = await ask({
    a: { errors },
    b: { errors, raftAppliedIndex: 21n },
    c: { errors, raftAppliedIndex: 22n },
  });
  expect(lastResorts(answers).map(({ name }) => name)).toEqual(["b", "a", "c"]);
});
