/** `database space exceeded`. */
import { expect } from "vitest";
import { until } from "../../lab/execute.ts";
import type { RealEtcd } from "../../support/real-etcd.ts";
import { fillQuota } from "../../harness/faults.ts";
import { runTrials } from "./run-trials.ts";
import { localShell, runAdvice } from "./shell.ts";
import { compactAll, fill, quotaBytes, smallEtcd, statusOf } from "./staging/filling.ts";
import { acceptWrites, endpointsOf, mustCtl } from "./staging/plain-etcd.ts";
import type { Scene } from "./trial.ts";
import { LocalCluster } from "../../harness/local/cluster.ts";
import { fill as fillValues } from "../../harness/local/data.ts";

const hot = (): string => "/jobs/hot";
const fresh = (index: number): string => `/events/all/${index}`;

const sceneOf = (etcd: RealEtcd): Scene => ({
  looks: { endpoints: endpointsOf(etcd) },
  shell: localShell(etcd.folder, etcd.version),
  isRepaired: () => acceptWrites(etcd),
});

runTrials([
  {
    name: "a full database that was never compacted",
    tags: ["promise/no-space"],
    causes: ["no-compaction"],
    lines: ["3.4", "3.5", "3.6"],
    async stage(setting) {
      const small = await smallEtcd(setting);
      await fill(small, hot, 900_000);
      return sceneOf(small.etcd);
    },
  },
  {
    name: "a key that is rewritten faster than it is compacted",
    causes: ["rewritten-keys"],
    async stage(setting) {
      const small = await smallEtcd(setting);
      for (const value of ["a", "b"]) await small.client.kv.put(hot(), value);
      await compactAll(small.etcd);
      await fill(small, hot, 100_000);
      return sceneOf(small.etcd);
    },
  },
  {
    name: "a full database that was compacted and not defragmented",
    causes: ["free-pages"],
    async stage(setting) {
      const small = await smallEtcd(setting);
      await fill(small, hot, 100_000);
      await compactAll(small.etcd);
      return sceneOf(small.etcd);
    },
  },
  {
    name: "a database that is full of live keys",
    causes: ["live-data"],
    async stage(setting) {
      const small = await smallEtcd(setting);
      await fill(small, fresh, 100_000);
      const scene = sceneOf(small.etcd);
      return {
        ...scene,
        async follow({ evidence, next }) {
          expect(evidence.join("\n")).toContain("/events/");
          await mustCtl(small.etcd, "del", "--prefix", "/events/");
          await runAdvice(scene.shell, next);
        },
      };
    },
  },
  {
    name: "an alarm that was not disarmed",
    causes: ["alarm-armed"],
    async stage(setting) {
      const small = await smallEtcd(setting);
      await fill(small, hot, 100_000);
      await compactAll(small.etcd);
      await mustCtl(small.etcd, "defrag");
      return sceneOf(small.etcd);
    },
  },
  {
    name: "a full cluster of three, with a cluster file",
    causes: ["no-compaction"],
    lines: ["3.5"],
    async stage({ version, atEnd }) {
      const cluster = new LocalCluster(version);
      atEnd(() => cluster.leave());
      await cluster.start({ "quota-backend-bytes": String(quotaBytes) });
      await fillQuota(() => fillValues(cluster, 64, 100));
      const shell = localShell(cluster.folder, version);
      return {
        looks: { file: [] },
        shell,
        isRepaired: async () => (await shell('eval "$(quorate export etcdctl)" && etcdctl put /probe 1')).code === 0,
      };
    },
  },
  {
    name: "history shortly before the quota",
    causes: ["no-compaction"],
    async stage(setting) {
      const { etcd, client } = await smallEtcd(setting);
      await until("the file is near the quota", 60_000, async () => {
        for (let count = 0; count < 5; count += 1) await client.kv.put(hot(), Buffer.alloc(100_000));
        return (await statusOf(etcd)).dbSize > 0.82 * quotaBytes;
      });
      expect(await acceptWrites(etcd)).toBe(true);
      return { ...sceneOf(etcd), isRepaired: async () => (await statusOf(etcd)).dbSize < quotaBytes / 2 };
    },
  },
]);
