/** No leader, on local members. */
import { expect } from "vitest";
import { until } from "../../lab/execute.ts";
import { freePorts } from "../../support/free-ports.ts";
import type { RealEtcd } from "../../support/real-etcd.ts";
import { follow, withKeys } from "./ending/members.ts";
import { runTrials } from "./run-trials.ts";
import { localShell } from "./shell.ts";
import { failedProbe } from "./staging/peer-certificates.ts";
import {
  acceptWrites,
  endpointsOf,
  logsOf,
  memberOf,
  mustCtl,
  namesFor,
  plainEtcd,
  untilLogged,
} from "./staging/plain-etcd.ts";

const untilNoLeader = (etcd: RealEtcd): Promise<void> =>
  until("m1 has no leader", 60_000, async () => {
    const { stdout } = await etcd.etcdctl(`--endpoints=${memberOf(etcd, "m1").clientUrl}`, "endpoint", "status");
    return stdout.includes("no leader");
  });

runTrials([
  {
    name: "two of three voters are stopped",
    causes: ["quorum-lost"],
    lines: ["3.4", "3.5", "3.6"],
    async stage(setting) {
      const etcd = await plainEtcd(setting, { size: 3 });
      const stopped = etcd.members.slice(1);
      for (const member of stopped) await member.kill();
      await untilNoLeader(etcd);
      return {
        looks: { endpoints: endpointsOf(etcd), log: logsOf(memberOf(etcd, "m1")) },
        shell: localShell(etcd.folder, etcd.version),
        atFault: namesFor(...stopped),
        async follow({ next }) {
          expect(next).toMatch(/^start m[23] and m[23];/);
          for (const member of stopped) member.start();
        },
        isRepaired: () => acceptWrites(etcd),
      };
    },
  },
  {
    name: "one of three voters is stopped",
    causes: ["peer-down"],
    async stage(setting) {
      const etcd = await plainEtcd(setting, { size: 3 });
      const m3 = memberOf(etcd, "m3");
      const others = etcd.members.slice(0, 2);
      await m3.stop();
      await until("the others serve", 60_000, () => acceptWrites(etcd, others));
      return {
        looks: { endpoints: endpointsOf(etcd), logs: logsOf(...others) },
        shell: localShell(etcd.folder, etcd.version),
        atFault: namesFor(m3),
        follow: async () => m3.start(),
        isRepaired: () => acceptWrites(etcd),
      };
    },
  },
  {
    name: "a second voter was added and never started",
    causes: ["voter-never-started"],
    async stage(setting) {
      const etcd = await plainEtcd(setting);
      const m1 = memberOf(etcd, "m1");
      const m2 = await etcd.newcomer("m2");
      await mustCtl(etcd, `--endpoints=${m1.clientUrl}`, "member", "add", "m2", `--peer-urls=${m2.peerUrl}`);
      await untilNoLeader(etcd);
      return {
        looks: { endpoints: endpointsOf(etcd, [m1]), log: logsOf(m1) },
        shell: localShell(etcd.folder, etcd.version),
        async follow({ next }) {
          expect(next).toContain(`start etcd at ${m2.peerUrl}, with initial-cluster-state existing`);
          m2.start();
        },
        isRepaired: () => acceptWrites(etcd, [m1]),
      };
    },
  },
  {
    name: "a second voter was added, and cannot be started",
    causes: ["voter-never-started"],
    async stage(setting) {
      const { etcd, member, scene } = await withKeys(setting, 1);
      const { peerUrl } = await etcd.newcomer("m2");
      await mustCtl(etcd, `--endpoints=${member.clientUrl}`, "member", "add", "m2", `--peer-urls=${peerUrl}`);
      await untilNoLeader(etcd);
      return {
        ...scene,
        atFault: undefined,
        looks: { endpoints: endpointsOf(etcd, [member]) },
        follow: (finding) =>
          follow(
            etcd,
            scene.shell,
            { ...finding, steps: finding.steps.slice(1) },
            { holds: /impossible/, until: /m2|127/ },
          ),
      };
    },
  },
  {
    name: "the members listen at other ports than their peers dial",
    causes: ["peer-port-refused"],
    lines: ["3.4", "3.5", "3.6"],
    async stage(setting) {
      const etcd = await plainEtcd(setting, { size: 2, start: false });
      const ports = await freePorts(2);
      for (const member of etcd.members) member.start([`--listen-peer-urls=http://127.0.0.1:${ports.pop()}`]);
      for (const member of etcd.members) await untilLogged(member, failedProbe, 4);
      return {
        looks: { logs: logsOf(...etcd.members) },
        shell: localShell(etcd.folder, etcd.version),
        async follow({ next }) {
          expect(next).toContain("listen-peer-urls");
          for (const member of etcd.members) await member.kill();
          for (const member of etcd.members) member.start();
        },
        isRepaired: () => acceptWrites(etcd),
      };
    },
  },
]);
