/** Ends that only root can cause: a control group without memory, and files of another user. */
import { execFileSync } from "node:child_process";
import { chmodSync, chownSync, existsSync, mkdirSync, rmdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "vitest";
import { databaseIn } from "../doctor/trials/ending/damage.ts";
import { fileCluster } from "../doctor/trials/ending/from-file.ts";
import { everyLine, failsUnder, startUnder, withKeys } from "../doctor/trials/ending/members.ts";
import { runTrials } from "../doctor/trials/run-trials.ts";
import { acceptWrites, logsOf } from "../doctor/trials/staging/plain-etcd.ts";
import type { Setting } from "../doctor/trials/trial.ts";
import { until } from "./execute.ts";

/** Limits what the process takes from now on to 1 MiB, and makes it work until the kernel kills it. */
async function starve({ atEnd }: Setting, pid: number, work: (value: string) => Promise<unknown>): Promise<void> {
  const isUnified = existsSync("/sys/fs/cgroup/cgroup.controllers");
  const group = join(isUnified ? "/sys/fs/cgroup" : "/sys/fs/cgroup/memory", `quorate-trial-${pid}`);
  mkdirSync(group);
  atEnd(() => rmdirSync(group));
  writeFileSync(join(group, isUnified ? "memory.max" : "memory.limit_in_bytes"), String(1 << 20));
  writeFileSync(join(group, "cgroup.procs"), String(pid));
  await until("the kernel kills etcd", 60_000, async () => {
    await work("v".repeat(100_000));
    return !existsSync(`/proc/${pid}/exe`);
  });
}

const nobody = { uid: 65_534, gid: 65_534 };

runTrials([
  {
    name: "a member that the kernel has killed for lack of memory",
    causes: ["out-of-memory"],
    async stage(setting) {
      const cluster = await fileCluster(setting);
      await starve(setting, cluster.pidOf("etcd-1"), (value) => cluster.etcdctl(`put large ${value}`));
      return { ...cluster.scene, atFault: ["etcd-1"] };
    },
  },
  {
    name: "the log of a member that keeps running out of memory",
    causes: ["out-of-memory"],
    async stage(setting) {
      const { etcd, member, scene } = await withKeys(setting, 1);
      for (let round = 0; round < 3; round += 1) {
        if (member.pid === undefined) member.start();
        await etcd.ready();
        await starve(setting, member.pid ?? 0, (value) => etcd.etcdctl("--command-timeout=1s", "put", "large", value));
        await member.kill();
      }
      return { ...scene, looks: { log: logsOf(member) }, follow: async () => member.start() };
    },
  },
  {
    name: "a database that belongs to root",
    causes: ["permission-denied"],
    lines: everyLine,
    async stage(setting) {
      const { etcd, member, scene } = await withKeys(setting, 1);
      const giveAway = (): unknown => execFileSync("chown", ["-R", `${nobody.uid}:${nobody.gid}`, member.dataDir]);
      await member.stop();
      chmodSync(etcd.folder, 0o755);
      giveAway();
      chownSync(databaseIn(member.dataDir), 0, 0);
      await failsUnder(member, { ...setting, user: nobody }, "permission denied");
      return {
        ...scene,
        looks: { log: logsOf(member) },
        async follow({ next }) {
          expect(next).toContain(`chown -R USER ${member.dataDir}`);
          giveAway();
          const started = startUnder(member, { ...setting, user: nobody });
          setting.atEnd(() => started.kill("SIGKILL"));
        },
        isRepaired: () => acceptWrites(etcd),
      };
    },
  },
]);
