/** Firewalls between members, their addresses, and a full disk, on real hosts. */
import { join } from "node:path";
import { expect } from "vitest";
import { runTrials } from "../doctor/trials/run-trials.ts";
import { labShell, runAdvice } from "../doctor/trials/shell.ts";
import { labCluster, type LabCluster } from "./doctor-scene.ts";
import { must, until } from "./execute.ts";
import { heal, partition } from "./faults.ts";
import { createLab } from "./lab.ts";
import { inside, namespaceOf } from "./network.ts";
import { Operator } from "./operator.ts";

const untilUnhealthy = (cluster: LabCluster): Promise<void> =>
  until("a member is unhealthy", 60_000, async () => !(await cluster.isHealthy()));

runTrials([
  {
    name: "a firewall drops the packets between one member and the others",
    causes: ["peer-unreachable"],
    async stage(setting) {
      const cluster = await labCluster(setting);
      const cut = cluster.lab.host("etcd-host2");
      const others = cluster.lab.hosts.filter((host) => host !== cut);
      await partition(cut, others, { ports: [2380] });
      await untilUnhealthy(cluster);
      return {
        ...cluster.scene,
        looks: { file: [], endpoints: cluster.endpointFlags },
        atFault: [cut.name],
        async follow({ next }) {
          expect(next).toContain(`the host of ${cut.name} for TCP port 2380`);
          await heal(cut);
        },
        isRepaired: cluster.isHealthy,
      };
    },
  },
  {
    name: "firewalls reject connections to the peer ports",
    causes: ["peer-port-refused"],
    async stage(setting) {
      const cluster = await labCluster(setting);
      const nft = (...lines: string[]): Promise<unknown> =>
        Promise.all(
          cluster.lab.hosts.map((host) =>
            must(inside(namespaceOf(host.lab, host.name), ["nft", "-f", "-"]), { input: `${lines.join("\n")}\n` }),
          ),
        );
      await nft(
        "add table ip gate",
        "add chain ip gate in { type filter hook input priority 0; }",
        "add rule ip gate in tcp dport 2380 reject with tcp reset",
      );
      await untilUnhealthy(cluster);
      return {
        ...cluster.scene,
        async follow({ next }) {
          expect(next).toContain("firewall");
          await nft("delete table ip gate");
        },
        isRepaired: cluster.isHealthy,
      };
    },
  },
  {
    name: "a member that advertises only loopback",
    causes: [],
    notes: ["advertised-url"],
    async stage({ version, atEnd }) {
      const lab = await createLab();
      atEnd(() => lab.destroy());
      const operator = await Operator.of(lab, { version });
      const shell = labShell(operator, version);
      // The operator's own address in the lab's network.
      const endpoints = ["--endpoints", "http://10.64.3.1:2379"];
      const urls = ["--listen-client-urls=http://0.0.0.0:2379", "--advertise-client-urls=http://127.0.0.1:2379"];
      const etcd = lab.start([join(operator.etcd, "etcd"), "--log-level=error", ...urls], { cwd: operator.folder });
      atEnd(() => etcd.kill("SIGKILL"));
      await until(
        "etcd serves",
        60_000,
        async () => (await shell(`etcdctl ${endpoints.join(" ")} put a b`)).code === 0,
      );
      return { looks: { endpoints }, shell };
    },
  },
  {
    name: "the disk of a member is full",
    causes: ["disk-full"],
    async stage(setting) {
      const cluster = await labCluster(setting);
      const { scene } = cluster;
      const host = cluster.lab.host("etcd-host2");
      await host.must("systemctl stop etcd && cp -a /var/lib/etcd /root/data");
      await host.must("mount -t tmpfs -o size=200m lab-disk /var/lib/etcd && cp -a /root/data/. /var/lib/etcd");
      await host.exec("head -c 300M /dev/zero > /var/lib/etcd/filler; systemctl start --no-block etcd");
      await until("etcd reports the full disk", 60_000, async () => {
        await scene.shell(`etcdctl ${cluster.endpointFlags.join(" ")} put /large ${"v".repeat(100_000)}`);
        return (await host.must("journalctl -u etcd -o cat")).includes("no space left on device");
      });
      return {
        ...scene,
        atFault: [host.name],
        async follow({ next }) {
          expect(next).toContain("free at least 512 MiB on the disk of etcd-host2 (see `df -h /var/lib/etcd`");
          await host.must("mount -o remount,size=750m /var/lib/etcd");
          await runAdvice(scene.shell, next);
        },
        isRepaired: cluster.isHealthy,
      };
    },
  },
]);
