/** Nothing is wrong, so no fault may be named, however busy the machine is. */
import { setTimeout as sleep } from "node:timers/promises";
import { until } from "../../lab/execute.ts";
import { runTrials } from "./run-trials.ts";
import { runAdvice } from "./shell.ts";
import { pause } from "./slow/faults.ts";
import { isQuick, repeat } from "./slow/load.ts";
import { builtCluster, plainCluster, plainEtcd, rolesIn, started, untilLogged, type Staged } from "./slow/staged.ts";
import type { Scene, Setting } from "./trial.ts";

const builtScene = ({ endpoints, logs, shell }: Staged): Scene => ({ looks: { file: [], endpoints, logs }, shell });

const plainScene = ({ endpoints, logs, shell }: Staged): Scene => ({
  looks: { endpoints, logs, both: [...endpoints, ...logs] },
  shell,
});

/** About 200 requests a second. */
function steadyLoad(setting: Setting, { members }: Staged): void {
  for (const { name, client } of members) {
    repeat(setting, { clients: 4, pauseMs: 80 }, () => client.kv.put(`/app/${name}`, Buffer.alloc(1024)));
    repeat(setting, { clients: 2, pauseMs: 80 }, () => client.kv.range("/app/", { rangeEnd: "/app0" }));
  }
}

async function untilServing({ members }: Staged): Promise<void> {
  for (const member of members) await until(`${member.name} to serve`, 60_000, () => isQuick(member, 5000));
}

runTrials([
  {
    name: "a healthy cluster is idle",
    isRepeat: true,
    causes: [],
    stage: async (setting) => builtScene(await builtCluster(setting)),
  },
  {
    name: "a healthy cluster is loaded",
    isRepeat: true,
    causes: [],
    async stage(setting) {
      const cluster = await builtCluster(setting);
      steadyLoad(setting, cluster);
      await sleep(3000);
      return builtScene(cluster);
    },
  },
  {
    name: "a healthy cluster was rolled under load",
    causes: [],
    async stage(setting) {
      const cluster = await builtCluster(setting);
      steadyLoad(setting, cluster);
      await runAdvice(cluster.shell, "`quorate restart etcd-0 etcd-1 etcd-2 --yes`");
      return builtScene(cluster);
    },
  },
  {
    name: "all members of a healthy cluster have just been restarted",
    causes: [],
    lines: ["3.4", "3.5", "3.6"],
    async stage(setting) {
      const etcd = await plainEtcd(setting);
      await untilServing(await started(setting, etcd));
      await Promise.all(etcd.members.map((member) => member.stop()));
      const cluster = await started(setting, etcd);
      await untilServing(cluster);
      return plainScene(cluster);
    },
  },
  {
    name: "the leader of a healthy cluster was paused for four seconds",
    causes: [],
    past: ["process-paused"],
    async stage(setting) {
      // It stays the leader, and so notices that its heartbeats are late.
      const cluster = await plainCluster(setting, { flags: ["--election-timeout=6000"] });
      const { leader } = await rolesIn(cluster);
      await sleep(500);
      const resume = pause(setting, leader);
      await sleep(4000);
      await resume();
      await untilLogged(leader, /failed to send out heartbeat on time/, 1);
      return { looks: { logs: cluster.logs }, shell: cluster.shell };
    },
  },
]);
