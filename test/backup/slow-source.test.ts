/** A member that is slow is not down. */
import { expect, test } from "vitest";
import { EtcdError, type Member } from "../../src/adapters/etcd/cluster.ts";
import { majorityAmong } from "../../src/data/backup/majority.ts";
import { askMembers } from "../../src/data/backup/source.ts";
import { hasMajorityReached } from "../../src/jobs/backup/compare-sources.ts";

/** One member, whose reads take as many milliseconds as `pace` says. */
function candidate(pace: { readMs: number }, leaderId = "1") {
  const member = {
    async proveQuorum(deadline: number) {
      if (deadline < pace.readMs) throw new EtcdError("deadline", `no answer within ${deadline} ms`);
      return { tookMilliseconds: pace.readMs };
    },
    status: async () => ({ clusterId: "c", memberId: "1", leaderId, revision: 9n, raftAppliedIndex: 9n, errors: [] }),
    memberList: async () => ({ members: [{ id: "1", isLearner: false }] }),
  };
  return { name: "a", member: member as unknown as Member };
}

const majorityOf = async (one: ReturnType<typeof candidate>) => majorityAmong(await askMembers([one]));

test("a member whose read takes 8 s is a source", async () => {
  expect((await majorityOf(candidate({ readMs: 8_000 }))).sources).toMatchObject([{ name: "a" }]);
});

test("a snapshot is kept when the member becomes slow during the copy", async () => {
  const pace = { readMs: 1 };
  const majority = await majorityOf(candidate(pace));
  pace.readMs = 8_000;
  const agreement = { agreeing: majority.serving, passedOver: [] };
  expect(await hasMajorityReached({ ...majority, revision: 5n }, agreement, 9n)).toBe(true);
});

test("only a member without a leader shows that there is no quorum", async () => {
  await expect(majorityOf(candidate({ readMs: Infinity }))).rejects.toMatchObject({ code: "E_SNAPSHOT" });
  await expect(majorityOf(candidate({ readMs: Infinity }, "0"))).rejects.toMatchObject({ code: "E_NO_QUORUM" });
});
