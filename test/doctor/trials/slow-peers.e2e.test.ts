/**
 * Members that wait for a paused peer, or for the network.
 * @module-tag alone
 */
import { setTimeout as sleep } from "node:timers/promises";
import { until } from "../../lab/execute.ts";
import { runTrials } from "./run-trials.ts";
import { leakWatches } from "./slow/clients.ts";
import { farPeers } from "./slow/far-peers.ts";
import { pause } from "./slow/faults.ts";
import { isQuick, lightLoad } from "./slow/load.ts";
import { builtCluster, linesWith, logsOf, metricOf, plainCluster, rolesIn, untilLogged } from "./slow/staged.ts";
import type { StagedMember } from "./slow/staged.ts";

const waited = /trace\[\d+\] (range|put)/;
const watchers = "etcd_debugging_mvcc_watcher_total";

/** Two probers report every five seconds. Only the handshake of TLS has a timeout in every line of etcd. */
const untilUnanswered = (witness: StagedMember): Promise<void> =>
  untilLogged(witness, /(prober detected unhealthy status|health check for peer).*timeout/, 3);

async function probedMs({ client }: StagedMember): Promise<number> {
  const text = await (await fetch(`${client.url}/metrics`)).text();
  const [, sum] = /^etcd_network_peer_round_trip_time_seconds_sum\S* (\S+)/m.exec(text) ?? [];
  const [, count] = /^etcd_network_peer_round_trip_time_seconds_count\S* (\S+)/m.exec(text) ?? [];
  return (1000 * Number(sum)) / Number(count);
}

const terms = async ({ client }: StagedMember): Promise<bigint> => (await client.maintenance.status()).raftTerm;

runTrials([
  {
    name: "the process of a follower is paused",
    causes: ["process-paused"],
    async stage(setting) {
      const cluster = await builtCluster(setting);
      const { follower } = await rolesIn(cluster);
      const resume = pause(setting, follower);
      return {
        looks: { file: [], endpoints: cluster.endpoints },
        shell: cluster.shell,
        atFault: [follower.name],
        follow: resume,
        isRepaired: () => isQuick(follower, 1000),
      };
    },
  },
  {
    name: "the process of the leader is paused, and there are only logs",
    causes: ["process-paused"],
    lines: ["3.4", "3.5", "3.6"],
    async stage(setting) {
      const cluster = await plainCluster(setting, { tls: true });
      const { leader, follower } = await rolesIn(cluster);
      const resume = pause(setting, leader);
      await untilUnanswered(follower);
      return {
        looks: { logs: cluster.logs, endpoints: cluster.endpoints },
        shell: cluster.shell,
        atFault: [leader.name],
        follow: resume,
        isRepaired: () => isQuick(leader, 1000),
      };
    },
  },
  {
    name: "the leader was paused, and has continued",
    causes: [],
    past: ["process-paused"],
    async stage(setting) {
      const cluster = await plainCluster(setting, { tls: true });
      const { leader, follower } = await rolesIn(cluster);
      const resume = pause(setting, leader);
      await untilUnanswered(follower);
      await resume();
      await until("the member to serve", 60_000, () => isQuick(leader, 1000));
      return { looks: { logs: cluster.logs, both: [...cluster.endpoints, ...cluster.logs] }, shell: cluster.shell };
    },
  },
  {
    name: "the network to one follower is slow",
    causes: ["slow-network"],
    async stage(setting) {
      const cluster = await farPeers(setting);
      const { follower } = await rolesIn(cluster);
      cluster.delaysMs.set(follower.name, 400);
      lightLoad(setting, cluster.members);
      await untilLogged(follower, waited, 4);
      return {
        looks: { endpoints: cluster.endpoints, logs: cluster.logs },
        shell: cluster.shell,
        atFault: [follower.name],
        follow: async () => cluster.delaysMs.clear(),
        isRepaired: () => isQuick(follower, 400),
      };
    },
  },
  {
    name: "the network between all members is slow",
    causes: ["slow-network"],
    async stage(setting) {
      const cluster = await farPeers(setting);
      const { leader, follower } = await rolesIn(cluster);
      for (const { name } of cluster.members) cluster.delaysMs.set(name, 150);
      lightLoad(setting, cluster.members);
      await untilLogged(follower, waited, 30);
      return {
        looks: { endpoints: cluster.endpoints, logs: cluster.logs },
        shell: cluster.shell,
        follow: async () => cluster.delaysMs.clear(),
        isRepaired: () => isQuick(leader, 300),
      };
    },
  },
  {
    name: "a follower waits for the others, and there is only its log",
    causes: ["waiting-for-others"],
    async stage(setting) {
      const cluster = await farPeers(setting);
      const { leader, follower } = await rolesIn(cluster);
      cluster.delaysMs.set(leader.name, 350);
      lightLoad(setting, [follower]);
      await untilLogged(follower, waited, 1);
      await sleep(13_000);
      return {
        looks: { log: logsOf([follower]) },
        shell: cluster.shell,
        atFault: [leader.name],
        follow: async () => cluster.delaysMs.clear(),
        isRepaired: () => isQuick(follower, 350),
      };
    },
  },
  {
    name: "the election timeout is shorter than the round trip",
    causes: ["timeouts-too-short"],
    async stage(setting) {
      const cluster = await farPeers(setting, ["--heartbeat-interval=20", "--election-timeout=100"]);
      const { etcd, members, delaysMs } = cluster;
      const { leader } = await rolesIn(cluster);
      const campaign = /is starting a new election/;
      for (const { name } of members) delaysMs.set(name, 200);
      await untilLogged(leader, campaign, linesWith(leader, campaign) + 30);
      await until("the probes to show the delay", 90_000, async () => (await probedMs(leader)) >= 25);
      return {
        looks: { both: [...cluster.endpoints, ...cluster.logs], logs: cluster.logs },
        shell: cluster.shell,
        async follow({ next }) {
          const flags = next.match(/--(heartbeat-interval|election-timeout)=\d+/g) ?? [];
          await Promise.all(etcd.members.map((member) => member.kill()));
          for (const [index, member] of etcd.members.entries()) member.start([...cluster.flagsOf(index), ...flags]);
        },
        async isRepaired() {
          const term = await terms(leader).catch(() => undefined);
          return (await isQuick(leader, 3000)) && (await terms(leader)) === term;
        },
      };
    },
  },
  {
    name: "one follower is paused while a client leaks watches on the other",
    causes: ["process-paused", "leaked-watches"],
    async stage(setting) {
      const cluster = await plainCluster(setting);
      const { follower, other } = await rolesIn(cluster);
      const resume = pause(setting, follower);
      const stop = leakWatches(setting, other, 12_000);
      await until("the watches", 60_000, async () => (await metricOf(other, watchers)) > 12_000);
      return {
        looks: { endpoints: cluster.endpoints },
        shell: cluster.shell,
        atFault: [follower.name, other.name],
        follow: ({ id }) => (id === "process-paused" ? resume() : stop()),
        isRepaired: async () => (await metricOf(other, watchers)) < 100 && isQuick(follower, 1000),
      };
    },
  },
]);
