/** With a cluster file, the advice names quorate's own verbs, and they are run as printed. */
import { cpSync, readFileSync, rmSync } from "node:fs";
import { expect } from "vitest";
import { said } from "../../support/ended.ts";
import { until } from "../../lab/execute.ts";
import { changeValues, damageLog, losePages } from "./ending/damage.ts";
import { fileCluster, type FileCluster } from "./ending/from-file.ts";
import { withKeys } from "./ending/members.ts";
import { runTrials } from "./run-trials.ts";

async function failsToStart({ operator }: FileCluster, cause: string): Promise<void> {
  const up = await operator.quorate("up", "--yes");
  expect(up.stderr.replaceAll(/\s+/g, " "), said(up)).toContain(cause);
}

runTrials([
  {
    name: "a damaged database beside a quorum",
    isRepeat: true,
    causes: ["damaged-database"],
    async stage(setting) {
      const cluster = await fileCluster(setting);
      await cluster.signal("etcd-1", "SIGTERM");
      losePages(cluster.dataOf("etcd-1"));
      await failsToStart(cluster, "its data is damaged");
      return { ...cluster.scene, atFault: ["etcd-1"] };
    },
  },
  {
    name: "two damaged logs, and so no quorum",
    isRepeat: true,
    causes: ["damaged-log"],
    async stage(setting) {
      const cluster = await fileCluster(setting);
      const atFault = ["etcd-1", "etcd-2"];
      for (const name of atFault) await cluster.signal(name, "SIGTERM");
      for (const name of atFault) damageLog(cluster.dataOf(name));
      await failsToStart(cluster, "its data is damaged");
      return {
        ...cluster.scene,
        atFault,
        async follow({ next }) {
          expect(next).toMatch(/^run `quorate recover`/);
          const recovered = await cluster.scene.shell("quorate recover --yes --name trial");
          expect(recovered.code, said(recovered)).toBe(0);
        },
      };
    },
  },
  {
    name: "a member of the file that was removed",
    causes: ["member-removed"],
    async stage(setting) {
      const cluster = await fileCluster(setting);
      const id = /^(\w+), started, etcd-1,/m.exec((await cluster.etcdctl("member list")).stdout)?.[1];
      await until("the removal", 60_000, async () => {
        await cluster.etcdctl(`member remove ${id}`);
        return readFileSync(cluster.logOf("etcd-1"), "utf8").includes("permanently removed");
      });
      return { ...cluster.scene, atFault: ["etcd-1"] };
    },
  },
  {
    name: "a member of the file with other values",
    isRepeat: true,
    causes: ["data-inconsistent"],
    async stage(setting) {
      const cluster = await fileCluster(setting);
      await cluster.signal("etcd-1", "SIGTERM");
      changeValues(cluster.dataOf("etcd-1"));
      await cluster.operator.quorate("up", "--yes");
      return { ...cluster.scene, atFault: ["etcd-1"] };
    },
  },
  {
    name: "a member of the file with the data of another cluster",
    causes: ["cluster-id-mismatch"],
    async stage(setting) {
      const cluster = await fileCluster(setting);
      const { member: stranger } = await withKeys(setting, 1);
      await stranger.stop();
      await cluster.signal("etcd-1", "SIGTERM");
      rmSync(cluster.dataOf("etcd-1"), { recursive: true });
      cpSync(stranger.dataDir, cluster.dataOf("etcd-1"), { recursive: true });
      return { ...cluster.scene, atFault: ["etcd-1"] };
    },
  },
]);
