/** Sound data under wrong flags, names and addresses, and data that has gone separate ways. */
import { renameSync } from "node:fs";
import { join } from "node:path";
import { expect } from "vitest";
import type { Diagnosis } from "../../../src/engine/diagnosis/diagnosis.ts";
import { until } from "../../lab/execute.ts";
import { freePorts } from "../../support/free-ports.ts";
import { changeMembers, everyLine, failsWith, follow, idOf, withKeys } from "./ending/members.ts";
import { runTrials } from "./run-trials.ts";
import { localShell, quoted } from "./shell.ts";
import {
  acceptWrites,
  endpointsOf,
  isConnected,
  logsOf,
  memberOf,
  mustCtl,
  plainEtcd,
  untilLogged,
} from "./staging/plain-etcd.ts";

const forcing = "--force-new-cluster";

runTrials([
  {
    name: "force-new-cluster stays in the flags of one of three members",
    causes: ["forced-new-cluster"],
    async stage(setting) {
      const etcd = await plainEtcd(setting, { size: 3, start: false });
      const m1 = memberOf(etcd, "m1");
      // Without data, the flag does nothing.
      for (const member of etcd.members) member.start(member === m1 ? [forcing] : []);
      await etcd.ready();
      const first = m1.pid;
      const shell = localShell(etcd.folder, setting.version);
      return {
        shell,
        looks: { endpoints: endpointsOf(etcd), both: [...endpointsOf(etcd), ...logsOf(...etcd.members)] },
        atFault: ["m1"],
        follow: (finding) => follow(etcd, shell, finding),
        isRepaired: async () => m1.pid !== first && (await acceptWrites(etcd)),
      };
    },
  },
  {
    name: "a member restarts with force-new-cluster, after the others have taken writes",
    causes: ["forced-new-cluster"],
    async stage(setting) {
      const { etcd, member, scene } = await withKeys(setting, 3);
      const others = etcd.members.slice(0, 2);
      await member.stop();
      await until("the others serve", 60_000, () => acceptWrites(etcd, others));
      await mustCtl(etcd, `--endpoints=${others[0]?.clientUrl}`, "put", "later", "theirs");
      member.start([forcing]);
      for (const other of others) await until(`${other.name} ends`, 60_000, () => other.pid === undefined);
      // Its first announcement may have gone to the old leader, and it serves only after the second.
      await untilLogged(member, /ready to serve client requests/, 2);
      const logs = logsOf(...etcd.members);
      const all = [...endpointsOf(etcd), ...logs, ...others.flatMap(({ dataDir }) => ["--data-dir", dataDir])];
      const hasLater = async (): Promise<boolean> =>
        (await etcd.etcdctl(`--endpoints=${member.clientUrl}`, "--command-timeout=2s", "get", "later")).stdout.includes(
          "theirs",
        );
      return {
        ...scene,
        looks: { all, logs },
        async follow(finding) {
          expect(finding.loses).toMatch(/^nothing: m3 has taken no write/);
          await follow(etcd, scene.shell, finding, { until: /^run doctor again/ });
          const { stdout } = await scene.shell(
            `quorate doctor --json ${[...endpointsOf(etcd), ...logs].map(quoted).join(" ")}`,
          );
          await follow(etcd, scene.shell, (JSON.parse(stdout) as { diagnosis: Diagnosis }).diagnosis.findings[0]!);
        },
        isRepaired: async () => (await hasLater()) && (await acceptWrites(etcd)),
      };
    },
  },
  {
    name: "each member is restored from a snapshot of its own",
    causes: ["revisions-differ"],
    async stage(setting) {
      const etcd = await plainEtcd(setting, { size: 3 });
      const shell = localShell(etcd.folder, setting.version);
      const cluster = etcd.members.map(({ name, peerUrl }) => `${name}=${peerUrl}`).join();
      const one = `--endpoints=${memberOf(etcd, "m1").clientUrl}`;
      for (const { name } of etcd.members) {
        await mustCtl(etcd, one, "put", `of-${name}`, "1");
        await until("it is stored", 60_000, async () => {
          await mustCtl(etcd, one, "snapshot", "save", join(etcd.folder, `${name}.db`));
          return (await shell(`grep -c of-${name} ${name}.db`)).code === 0;
        });
      }
      for (const member of etcd.members) await member.kill();
      for (const { name, peerUrl, dataDir } of etcd.members) {
        renameSync(dataDir, `${dataDir}.old`);
        const flags = `--name ${name} --data-dir ${dataDir} --initial-cluster ${cluster} --initial-advertise-peer-urls ${peerUrl}`;
        expect((await shell(`etcdutl snapshot restore ${name}.db ${flags}`)).code).toBe(0);
      }
      for (const member of etcd.members) member.start();
      await until("a write", 60_000, () => acceptWrites(etcd));
      const hasAll = async (url: string): Promise<boolean> =>
        (await etcd.etcdctl(`--endpoints=${url}`, "--command-timeout=2s", "get", "of-m3")).stdout !== "";
      return {
        shell,
        looks: { both: [...endpointsOf(etcd), ...logsOf(...etcd.members)], endpoints: endpointsOf(etcd) },
        follow: (finding) => follow(etcd, shell, finding, { holds: /of m3, which has the most/ }),
        isRepaired: async () =>
          (await Promise.all(etcd.members.map(({ clientUrl }) => hasAll(clientUrl)))).every(Boolean),
      };
    },
  },
  {
    name: "an address that the host does not have",
    causes: ["address-not-local"],
    lines: everyLine,
    async stage(setting) {
      const { etcd, member, scene } = await withKeys(setting, 1);
      await member.stop();
      // The address is for documentation, and nothing is sent to it.
      await failsWith(member, /cannot assign requested address/, ["--listen-peer-urls=http://192.0.2.7:2380"]);
      return { ...scene, looks: { log: logsOf(member) }, follow: (finding) => follow(etcd, scene.shell, finding) };
    },
  },
  {
    name: "a member has a new peer URL, and the member list has the old one",
    causes: ["listed-url-differs"],
    async stage(setting) {
      const { etcd, member, scene } = await withKeys(setting, 3);
      const url = `http://127.0.0.1:${(await freePorts(1))[0]}`;
      await member.stop();
      member.start([`--listen-peer-urls=${url}`, `--initial-advertise-peer-urls=${url}`]);
      await untilLogged(memberOf(etcd, "m1"), /prober detected unhealthy status.*connection refused/, 2);
      return {
        ...scene,
        looks: { both: [...endpointsOf(etcd), ...logsOf(...etcd.members)], logs: logsOf(...etcd.members) },
        follow: (finding) => follow(etcd, scene.shell, finding),
        isRepaired: async () =>
          (await mustCtl(etcd, "member", "list")).includes(url) && (await isConnected(etcd, "m1")),
      };
    },
  },
  {
    name: "the name in a peer URL does not resolve",
    causes: ["peer-name-unresolved"],
    async stage(setting) {
      const { etcd, member, scene } = await withKeys(setting, 3);
      const id = await idOf(etcd, member.name);
      const m1 = memberOf(etcd, "m1");
      // Go refuses a name with an empty label without asking any server.
      const url = member.peerUrl.replace("127.0.0.1", "m3..invalid");
      await changeMembers(etcd, "update", id, `--peer-urls=${url}`);
      await member.stop();
      member.start([`--initial-advertise-peer-urls=${url}`]);
      await untilLogged(m1, /prober detected unhealthy status.*no such host/, 3);
      return {
        ...scene,
        looks: { both: [...endpointsOf(etcd), ...logsOf(...etcd.members)], log: logsOf(m1) },
        atFault: undefined,
        async follow({ what }) {
          expect(what).toContain("m3..invalid");
          await changeMembers(etcd, "update", id, `--peer-urls=${member.peerUrl}`);
        },
        isRepaired: async () =>
          !(await mustCtl(etcd, "member", "list")).includes(url) && (await isConnected(etcd, "m1")),
      };
    },
  },
  {
    name: "a client's writes are too large",
    causes: [],
    notes: ["request-too-large"],
    async stage(setting) {
      const etcd = await plainEtcd(setting, { args: ["--max-request-bytes=10000"] });
      await mustCtl(etcd, "put", "small", "1");
      expect((await etcd.etcdctl("put", "large", "v".repeat(20_000))).stderr).toContain("request is too large");
      return { shell: localShell(etcd.folder, setting.version), looks: { endpoints: endpointsOf(etcd) } };
    },
  },
]);
