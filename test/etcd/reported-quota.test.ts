/** The quota of a member whose status lacks it. */
import { expect, it } from "vitest";
import { EtcdError, type Cluster } from "../../src/adapters/etcd/cluster.ts";
import { withReportedQuota } from "../../src/adapters/etcd/reported-quota.ts";

interface Members {
  now: number;
  inStatus: bigint;
  /** By URL; a member without an entry does not answer for its metrics. */
  readonly inMetrics: Map<string, bigint>;
  readonly asked: string[];
  quotaOf(url: string): Promise<bigint>;
}

function members(inMetrics: Readonly<Record<string, bigint>>): Members {
  const member = (url: string): unknown => ({
    status: async () => ({ dbSizeQuota: state.inStatus, dbSizeInUse: 1n }),
    async metrics() {
      state.asked.push(url);
      if (!state.inMetrics.has(url)) throw new EtcdError("deadline", "no answer");
      return { quotaBytes: state.inMetrics.get(url) };
    },
  });
  const cluster = withReportedQuota({ member } as Cluster, () => state.now);
  const state: Members = {
    now: 0,
    inStatus: 0n,
    inMetrics: new Map(Object.entries(inMetrics)),
    asked: [],
    quotaOf: async (url) => (await cluster.member(url).status(1_000)).dbSizeQuota,
  };
  return state;
}

it("is that of the status, where etcd reports one", async () => {
  const etcd = members({ a: 2n });
  etcd.inStatus = 8n;
  expect([await etcd.quotaOf("a"), etcd.asked]).toEqual([8n, []]);
});

it("is otherwise read from the metrics of each member", async () => {
  const etcd = members({ a: 2n, b: 4n });
  expect([await etcd.quotaOf("a"), await etcd.quotaOf("b")]).toEqual([2n, 4n]);
});

it("is read again only after half a minute", async () => {
  const etcd = members({ a: 2n });
  await etcd.quotaOf("a");
  etcd.inMetrics.set("a", 4n);
  etcd.now = 29_999;
  expect([await etcd.quotaOf("a"), etcd.asked]).toEqual([2n, ["a"]]);
  etcd.now = 30_000;
  expect(await etcd.quotaOf("a")).toBe(4n);
});

it("stays unknown while the metrics cannot be read, and no longer", async () => {
  const etcd = members({});
  expect(await etcd.quotaOf("a")).toBe(0n);
  etcd.inMetrics.set("a", 2n);
  expect(await etcd.quotaOf("a")).toBe(2n);
});
