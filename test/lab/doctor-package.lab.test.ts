/** Faults of members that Debian's package runs, as `doctor --ssh` sees them. */
import { rmSync } from "node:fs";
import { join } from "node:path";
import { expect } from "vitest";
import { runTrials } from "../doctor/trials/run-trials.ts";
import { labShell } from "../doctor/trials/shell.ts";
import { commandsIn } from "../harness/advice/commands.ts";
import type { Setting } from "../doctor/trials/trial.ts";
import { etcdFolder } from "../support/etcd-binaries.ts";
import { configure, installPackage } from "./by-package.ts";
import { must } from "./execute.ts";
import { partition } from "./faults.ts";
import type { LabHost } from "./host.ts";
import { createLab, tutorialHosts } from "./lab.ts";
import { Operator } from "./operator.ts";
import { said } from "../support/ended.ts";
import { inside, namespaceOf } from "./network.ts";

async function installed({ version, atEnd }: Setting, size = 3) {
  const lab = await createLab({ hosts: tutorialHosts.slice(0, size) });
  atEnd(() => lab.destroy());
  const operator = await Operator.of(lab, { version });
  rmSync(operator.file);
  const { hosts } = lab;
  await Promise.all(hosts.map((host) => installPackage(host, version)));
  const shell = labShell(operator, version);
  const first = lab.host("etcd-host0");
  return {
    lab,
    hosts,
    first,
    scene: { shell, looks: { ssh: hosts.flatMap(({ address }) => ["--ssh", `root@${address}`]) } },
    start: async () => {
      await configure(hosts);
      await Promise.all(hosts.map((host) => host.must("systemctl start etcd && etcdctl put key kept")));
    },
    run: async (advice: string, verb: string) => {
      const command = commandsIn(advice).find((one) => one.startsWith(`quorate ${verb}`));
      const ended = await shell(`${command} --yes --name etcd`);
      expect(ended.code, `${advice}\n${said(ended)}`).toBe(0);
    },
    /** Whether the key is served, by a cluster of so many voters. */
    serves: (voters: number) => async () => {
      const { stdout } = await first.exec("etcdctl --command-timeout=2s get key && etcdctl member list");
      return stdout.includes("kept") && stdout.match(/, false$/gm)?.length === voters;
    },
  };
}

const untilLogged = (host: LabHost, text: string): Promise<void> =>
  expect.poll(() => host.must("journalctl -u etcd -o cat"), { timeout: 60_000, interval: 1_000 }).toContain(text);

runTrials([
  ...[1, 2].map((lost) => ({
    name: `${lost} of 3 hosts vanish, and close no connection`,
    causes: [lost === 1 ? "peer-down" : "quorum-lost"],
    async stage(setting: Setting) {
      const { hosts, first, scene, start, run, serves } = await installed(setting);
      await start();
      const victims = hosts.slice(-lost);
      for (const host of victims) await partition(host, [{ address: "10.0.0.0/8" }]);
      for (const host of victims) await host.powerLoss();
      await untilLogged(first, "i/o timeout");
      return {
        ...scene,
        follow: ({ next }: { next: string }) => run(next, "recover --gone"),
        isRepaired: serves(3 - lost),
      };
    },
  })),
  {
    name: "the package has started each member before its settings were written",
    causes: ["data-predates-settings"],
    async stage(setting) {
      const { lab, hosts, scene, run, serves } = await installed(setting);
      const used = lab.host("etcd-host1");
      await Promise.all(hosts.map((host) => host.must("systemctl start etcd")));
      await used.must("etcdctl put key kept");
      await configure(hosts);
      await Promise.all(hosts.map((host) => host.must("systemctl start etcd")));
      return {
        ...scene,
        async follow({ next }) {
          expect(said(await scene.shell(`quorate recover ${scene.looks.ssh.join(" ")}`))).toContain("E_DATA_FORKED");
          expect(next).toContain(`the keys of ${used.name}`);
          await scene.shell(`${commandsIn(next)[0]} --endpoints ${used.address}:2379`);
          await run(next, "restore");
        },
        isRepaired: serves(3),
      };
    },
  },
  {
    name: "http becomes https in the peer URLs of all settings",
    causes: ["scheme-mismatch"],
    async stage(setting) {
      const { hosts, first, scene, start, serves } = await installed(setting);
      await start();
      await configure(hosts, "https");
      await untilLogged(first, "failed to publish");
      return { ...scene, follow: () => configure(hosts), isRepaired: serves(3) };
    },
  },
  {
    name: "the only member restarts after a second was added at a wrong address",
    causes: ["quorum-lost"],
    async stage(setting) {
      const { first, scene, start, run, serves } = await installed(setting, 1);
      await start();
      await first.must("etcdctl member add m2 --peer-urls=http://10.64.3.99:2380 && systemctl restart --no-block etcd");
      await untilLogged(first, "failed to publish");
      return { ...scene, follow: ({ next }) => run(next, "recover --gone"), isRepaired: serves(1) };
    },
  },
  {
    name: "large packets to a member that is behind are dropped",
    causes: ["waits-for-quorum"],
    async stage(setting) {
      const { lab, first, scene, start } = await installed(setting);
      await start();
      const cut = lab.host("etcd-host2");
      const nft = (input: string) => must(inside(namespaceOf(cut.lab, cut.name), ["nft", "-f", "-"]), { input });
      await cut.must("systemctl stop etcd");
      await first.must(`etcdctl put large ${"v".repeat(20_000)}`);
      await nft(`add table ip mtu
        add chain ip mtu in { type filter hook input priority 0; }
        add rule ip mtu in ip saddr 10.64.3.7-10.64.3.8 ip length > 1400 drop\n`);
      await cut.must("systemctl start --no-block etcd");
      await untilLogged(cut, "failed to publish");
      return {
        ...scene,
        async follow({ what, next }) {
          expect(`${what}; ${next}`).toMatch(/the others have a quorum.*MTU/);
          await nft("delete table ip mtu\n");
        },
        isRepaired: async () => (await cut.exec("etcdctl get key")).code === 0,
      };
    },
  },
  {
    name: "etcdctl 3.4 has restored a snapshot for etcd 3.6",
    causes: ["member-unknown"],
    lines: ["3.6"],
    async stage(setting) {
      const { first, scene, start, run, serves } = await installed(setting, 1);
      await start();
      await must(["cp", join(etcdFolder("3.4.23"), "etcdctl"), join(first.root, "root")]);
      const url = `http://${first.address}:2380`;
      await first.must(`etcdctl snapshot save /root/saved.db && systemctl stop etcd && rm -r /var/lib/etcd/default &&
        /root/etcdctl snapshot restore /root/saved.db --data-dir /var/lib/etcd/default --name ${first.name} \\
          --initial-cluster ${first.name}=${url} --initial-advertise-peer-urls ${url} --initial-cluster-token new &&
        systemctl start --no-block etcd`);
      await untilLogged(first, "Failed with result");
      const snapshot = join(first.root, "root/saved.db");
      return { ...scene, follow: ({ next }) => run(next.replace("FILE", snapshot), "restore"), isRepaired: serves(1) };
    },
  },
]);
