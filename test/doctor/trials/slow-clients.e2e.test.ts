/**
 * Clients that make a sound member slow, or will.
 * @module-tag alone
 */
import { execFileSync } from "node:child_process";
import { setTimeout as sleep } from "node:timers/promises";
import { until } from "../../lab/execute.ts";
import { needProgram } from "../../support/programs.ts";
import { runTrials } from "./run-trials.ts";
import { flood, leakConnections, leakWatches, listAll } from "./slow/clients.ts";
import { fill, isQuick, repeat } from "./slow/load.ts";
import { metricOf, must, plainCluster, untilLogged, type Staged, type StagedMember } from "./slow/staged.ts";

const prlimit = needProgram("prlimit");
const watchers = "etcd_debugging_mvcc_watcher_total";
const pending = "etcd_server_proposals_pending";

const firstOf = ({ members }: Staged): StagedMember => must(members[0], "there is a member");

const stallMs = 600;

/** Rewrites 5,000 keys so many times, and compacts that history. */
async function compactionMs(member: StagedMember, rounds: number): Promise<number> {
  for (let round = 0; round < rounds; round += 1) await fill(member, 5000, 1);
  const { header } = await member.client.maintenance.status();
  const start = performance.now();
  await member.client.kv.compact(must(header, "there is a header").revision, { physical: true });
  return performance.now() - start;
}

runTrials([
  {
    name: "a client lists 100,000 keys again and again",
    tags: ["promise/slow"],
    causes: ["large-reads"],
    lines: ["3.4", "3.5", "3.6"],
    async stage(setting) {
      const cluster = await plainCluster(setting, { size: 1, flags: ["--max-txn-ops=5000"] });
      const member = firstOf(cluster);
      await fill(member, 100_000, 50);
      const stop = listAll(setting, member, "/pods/");
      await untilLogged(member, /range_response_count:100000/, 5);
      const sent = (): Promise<number> => metricOf(member, "etcd_network_client_grpc_sent_bytes_total");
      return {
        looks: { logs: cluster.logs, endpoints: cluster.endpoints },
        shell: cluster.shell,
        follow: stop,
        async isRepaired() {
          const before = await sent();
          await sleep(3000);
          return (await sent()) - before < 1 << 20;
        },
      };
    },
  },
  {
    name: "2,000 clients write without a pause",
    causes: ["too-many-writes"],
    async stage(setting) {
      const cluster = await plainCluster(setting, { size: 1 });
      const member = firstOf(cluster);
      const stop = flood(setting, member, 2000);
      await until("writes to queue", 60_000, async () => (await metricOf(member, pending)) > 500);
      return {
        looks: { endpoints: cluster.endpoints },
        shell: cluster.shell,
        follow: stop,
        async isRepaired() {
          const before = await metricOf(member, "etcd_server_proposals_committed_total");
          await sleep(1000);
          return (await metricOf(member, "etcd_server_proposals_committed_total")) === before && isQuick(member, 500);
        },
      };
    },
  },
  {
    name: "a client opens watches and cancels none",
    causes: ["leaked-watches"],
    async stage(setting) {
      const cluster = await plainCluster(setting);
      const member = firstOf(cluster);
      const stop = leakWatches(setting, member, 12_000);
      await until("the watches", 60_000, async () => (await metricOf(member, watchers)) > 12_000);
      return {
        looks: { endpoints: cluster.endpoints, logs: cluster.logs },
        shell: cluster.shell,
        atFault: [member.name],
        follow: stop,
        isRepaired: async () => (await metricOf(member, watchers)) < 100,
      };
    },
  },
  {
    name: "a client opens connections and closes none",
    causes: ["leaked-connections"],
    async stage(setting) {
      const cluster = await plainCluster(setting);
      const member = firstOf(cluster);
      execFileSync(prlimit, ["--pid", String(member.pid()), "--nofile=512"]);
      const close = await leakConnections(setting, member, 420);
      return {
        looks: { endpoints: cluster.endpoints, logs: cluster.logs },
        shell: cluster.shell,
        atFault: [member.name],
        follow: close,
        isRepaired: async () => (await metricOf(member, "process_open_fds")) < 100,
      };
    },
  },
  {
    name: "one compaction drops a long history in a single batch",
    causes: [],
    past: ["long-compaction"],
    async stage(setting) {
      const batch = `--${setting.version.startsWith("3.5.") ? "experimental-" : ""}compaction-batch-limit=100000000`;
      const cluster = await plainCluster(setting, { size: 1, flags: ["--max-txn-ops=5000", batch] });
      const member = firstOf(cluster);
      repeat(setting, { clients: 2, pauseMs: 20 }, () => member.client.kv.put("/app", "value"));
      let compactions = 1;
      // A fast machine needs a longer history for a stall that is worth a finding.
      while ((await compactionMs(member, 30 * 2 ** compactions)) < stallMs && compactions < 4) compactions += 1;
      await untilLogged(member, /finished scheduled compaction/, compactions);
      await until("quick writes", 60_000, () => isQuick(member, 200));
      return { looks: { logs: cluster.logs, both: [...cluster.endpoints, ...cluster.logs] }, shell: cluster.shell };
    },
  },
]);
