/**
 * Slow disks and too little CPU. The members run on this machine; tracing and throttling them needs root.
 * @module-tag alone
 */
import { setTimeout as sleep } from "node:timers/promises";
import { runTrials } from "../doctor/trials/run-trials.ts";
import { delayCalls, throttle } from "../doctor/trials/slow/faults.ts";
import { isQuick, lightLoad, repeat, type End } from "../doctor/trials/slow/load.ts";
import { builtCluster, metricOf, plainCluster, rolesIn, untilLogged } from "../doctor/trials/slow/staged.ts";
import type { StagedMember } from "../doctor/trials/slow/staged.ts";
import type { Setting } from "../doctor/trials/trial.ts";
import { needProgram } from "../support/programs.ts";
import { until } from "./execute.ts";

const strace = needProgram("strace");
const slowSync = /slow fdatasync|sync duration of/;
const lateHeartbeat = /failed to send out heartbeat on time/;

const slowDisk = (setting: Setting, member: StagedMember, ms: number): Promise<End> =>
  delayCalls(setting, member, { strace, calls: "fdatasync", ms });

/** Its clients need more than the 3 % of a core that it gets. */
function starve(setting: Setting, member: StagedMember): End {
  repeat(setting, { clients: 30, pauseMs: 20 }, () => member.client.kv.range("/app", { serializable: true }));
  return throttle(setting, member, 3, 100);
}

runTrials([
  {
    name: "the disk of the leader is slow",
    causes: ["slow-disk"],
    async stage(setting) {
      const cluster = await plainCluster(setting);
      const { leader, follower } = await rolesIn(cluster);
      await slowDisk(setting, leader, 300);
      lightLoad(setting, cluster.members);
      await untilLogged(leader, lateHeartbeat, 30);
      return {
        looks: { endpoints: cluster.endpoints, logs: cluster.logs, both: [...cluster.endpoints, ...cluster.logs] },
        shell: cluster.shell,
        atFault: [leader.name],
        isRepaired: () => isQuick(follower, 300),
      };
    },
  },
  {
    name: "the disk of a follower stalls",
    causes: ["slow-disk"],
    lines: ["3.4", "3.5", "3.6"],
    async stage(setting) {
      const cluster = await plainCluster(setting);
      const { leader, follower } = await rolesIn(cluster);
      const mend = await slowDisk(setting, follower, 1100);
      lightLoad(setting, [leader]);
      await untilLogged(follower, slowSync, 5);
      return {
        looks: { logs: cluster.logs, endpoints: cluster.endpoints },
        shell: cluster.shell,
        atFault: [follower.name],
        follow: mend,
        isRepaired: () => isQuick(follower, 1000),
      };
    },
  },
  {
    name: "the disks of all members are slow at once",
    causes: ["shared-storage"],
    async stage(setting) {
      const cluster = await plainCluster(setting);
      const { leader } = await rolesIn(cluster);
      const mends = await Promise.all(cluster.members.map((member) => slowDisk(setting, member, 300)));
      lightLoad(setting, cluster.members);
      await untilLogged(leader, lateHeartbeat, 10);
      return {
        looks: { endpoints: cluster.endpoints, logs: cluster.logs },
        shell: cluster.shell,
        follow: async () => void (await Promise.all(mends.map((mend) => mend()))),
        isRepaired: () => isQuick(leader, 300),
      };
    },
  },
  {
    name: "the leader is throttled to 3 % of a core",
    causes: ["too-little-cpu"],
    async stage(setting) {
      const cluster = await builtCluster(setting);
      const { leader } = await rolesIn(cluster);
      const lift = starve(setting, leader);
      lightLoad(setting, cluster.members);
      await untilLogged(leader, lateHeartbeat, 2);
      return {
        looks: { file: [], endpoints: cluster.endpoints, logs: cluster.logs },
        shell: cluster.shell,
        atFault: [leader.name],
        follow: lift,
        isRepaired: () => isQuick(leader, 90),
      };
    },
  },
  {
    name: "a member is being defragmented",
    causes: ["defragmenting"],
    async stage(setting) {
      const cluster = await plainCluster(setting);
      const { follower } = await rolesIn(cluster);
      // Its last step takes as long as the copy of a large database would.
      const finish = await delayCalls(setting, follower, { strace, calls: "/^rename", ms: 120_000 });
      void follower.client.maintenance.defragment().catch(() => undefined);
      await until("the start", 60_000, async () => (await metricOf(follower, "etcd_disk_defrag_inflight")) === 1);
      return {
        looks: { endpoints: cluster.endpoints, logs: cluster.logs },
        shell: cluster.shell,
        atFault: [follower.name],
        follow: finish,
        isRepaired: () => isQuick(follower, 1000),
      };
    },
  },
  {
    name: "one follower has a slow disk, and the other is throttled",
    causes: ["slow-disk", "too-little-cpu"],
    async stage(setting) {
      const cluster = await builtCluster(setting);
      const { leader, follower, other } = await rolesIn(cluster);
      const mend = await slowDisk(setting, follower, 300);
      const lift = starve(setting, other);
      lightLoad(setting, [leader]);
      return {
        looks: { file: [], endpoints: cluster.endpoints },
        shell: cluster.shell,
        atFault: [follower.name, other.name],
        follow: ({ id }) => (id === "slow-disk" ? mend() : lift()),
        isRepaired: async () => (await isQuick(follower, 300)) && isQuick(other, 90),
      };
    },
  },
  {
    name: "the disk of a follower has stalled, and is fast again",
    causes: [],
    past: ["slow-disk"],
    async stage(setting) {
      const cluster = await plainCluster(setting);
      const { leader, follower } = await rolesIn(cluster);
      const mend = await slowDisk(setting, follower, 1100);
      lightLoad(setting, [leader]);
      await untilLogged(follower, slowSync, 5);
      await mend();
      await sleep(8000);
      return {
        looks: { both: [...cluster.endpoints, ...cluster.logs], endpoints: cluster.endpoints },
        shell: cluster.shell,
      };
    },
  },
]);
