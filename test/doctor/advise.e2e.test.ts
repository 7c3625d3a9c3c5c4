import { expect, it, onTestFinished } from "vitest";
import { connect } from "../../src/index.ts";
import { realEtcd } from "../support/real-etcd.ts";
import { fillQuota } from "../harness/faults.ts";

it("advise names the cause of a full database in doctor's words", async () => {
  const etcd = await realEtcd({ version: "3.5.30", tls: false, args: ["--quota-backend-bytes=1048576"] });
  onTestFinished(() => etcd.remove());
  await fillQuota(() => etcd.etcdctl("put", "/jobs/hot", "x".repeat(100_000)));
  const cluster = await connect({ endpoints: etcd.members.map(({ clientUrl }) => clientUrl) });
  onTestFinished(() => cluster.close());
  const [finding] = (await cluster.doctor({ sampleMs: 100 })).diagnosis.findings;
  expect(finding?.id).toBe("no-compaction");
  expect((await cluster.advise()).find(({ id }) => id === "alarm-nospace")?.what).toContain(finding?.what);
});
