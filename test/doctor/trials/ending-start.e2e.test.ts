/** A member with sound data that does not start, or is stopped, judged from its log alone. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { readFileSync, writeFileSync } from "node:fs";
import { createServer } from "node:net";
import { join } from "node:path";
import { expect } from "vitest";
import { databaseIn } from "./ending/damage.ts";
import { everyLine, failsUnder, failsWith, putKeys, withKeys, type Staged } from "./ending/members.ts";
import { runTrials } from "./run-trials.ts";
import { localShell } from "./shell.ts";
import { acceptWrites, endpointsOf, logsOf, memberOf, plainEtcd, untilLogged } from "./staging/plain-etcd.ts";
import type { Scene, Setting } from "./trial.ts";

async function stopped(setting: Setting): Promise<Staged> {
  const staged = await withKeys(setting, 1);
  await staged.member.stop();
  return staged;
}

/** The member's own settings are right, so it is started with them. @param named what the finding must name */
const mendedByHand = ({ member, scene }: Staged, named: string, mend?: () => unknown): Scene => ({
  ...scene,
  looks: { log: logsOf(member) },
  async follow({ what, next }) {
    expect(`${what}; ${next}`).toContain(named);
    await mend?.();
    member.start();
  },
});

/** @param isKept which lines of the member's log doctor gets */
async function withoutPeers(setting: Setting, isKept: (line: string) => boolean): Promise<Scene> {
  const etcd = await plainEtcd(setting, { size: 3, start: false });
  const member = memberOf(etcd, "m1");
  member.start();
  await untilLogged(member, /failed to publish local member|publish error/);
  await untilLogged(member, /dial tcp/);
  const log = join(etcd.folder, "given.log");
  writeFileSync(log, readFileSync(member.logFile, "utf8").split("\n").filter(isKept).join("\n"));
  return {
    shell: localShell(etcd.folder, setting.version),
    looks: { log: ["--logs", log] },
    // The text of 3.4 has no names of peers.
    atFault: ["m2", "m3"].flatMap((name) => [name, new URL(memberOf(etcd, name).peerUrl).host]),
    follow: async () => memberOf(etcd, "m2").start(),
    isRepaired: () => acceptWrites(etcd, [member]),
  };
}

runTrials([
  {
    name: "a variable that conflicts with a flag",
    causes: ["conflicting-variable"],
    lines: everyLine,
    async stage(setting) {
      const staged = await stopped(setting);
      await failsUnder(staged.member, { ...setting, env: { ETCD_NAME: "m1" } }, "conflicting environment variable");
      return mendedByHand(staged, "remove ETCD_NAME");
    },
  },
  {
    name: "a binary that is older than the data",
    causes: ["binary-too-old"],
    async stage(setting) {
      const staged = await stopped(setting);
      const line = setting.version.slice(0, 3);
      await failsUnder(staged.member, { version: line === "3.6" ? "3.5.30" : "3.4.23" }, "downgrade");
      return mendedByHand(staged, `install etcd ${line} for`);
    },
  },
  {
    name: "a port that is taken",
    causes: ["port-taken"],
    lines: everyLine,
    async stage(setting) {
      const staged = await stopped(setting);
      const { host, hostname, port } = new URL(staged.member.peerUrl);
      const server = createServer().listen(Number(port), hostname);
      setting.atEnd(() => server.close());
      await once(server, "listening");
      await failsWith(staged.member, /address already in use/);
      return mendedByHand(staged, host, () => once(server.close(), "close"));
    },
  },
  {
    name: "two listen URLs that overlap",
    causes: ["port-taken"],
    lines: everyLine,
    async stage(setting) {
      const staged = await stopped(setting);
      const { peerUrl } = staged.member;
      const overlapping = `--listen-peer-urls=${peerUrl},http://0.0.0.0:${new URL(peerUrl).port}`;
      await failsWith(staged.member, /address already in use/, [overlapping]);
      return mendedByHand(staged, "overlap");
    },
  },
  {
    name: "a flag that this version does not have",
    causes: ["invalid-flag"],
    lines: everyLine,
    async stage(setting) {
      const staged = await stopped(setting);
      const flag = setting.version.startsWith("3.6.") ? "--enable-v2" : "--feature-gates";
      await failsWith(staged.member, /flag provided but not defined/, [`${flag}=true`]);
      return mendedByHand(staged, `has no flag ${flag}`);
    },
  },
  {
    name: "a peer URL that is not the one in initial-cluster",
    causes: ["peer-url-mismatch"],
    lines: everyLine,
    async stage(setting) {
      const etcd = await plainEtcd(setting, { start: false });
      const member = memberOf(etcd, "m1");
      const other = member.peerUrl.replace("127.0.0.1", "127.0.0.2");
      await failsWith(member, /resolved urls/, [`--initial-cluster=m1=${other}`]);
      const isRepaired = async (): Promise<boolean> => member.pid !== undefined && (await acceptWrites(etcd));
      return mendedByHand(
        { etcd, member, scene: { shell: localShell(etcd.folder, setting.version), isRepaired } },
        other,
      );
    },
  },
  {
    name: "a supervisor that keeps stopping the member",
    causes: ["stopped-by-signal"],
    lines: everyLine,
    async stage(setting) {
      const staged = await stopped(setting);
      const { etcd, member } = staged;
      for (let round = 0; round < 2; round += 1) {
        member.start();
        await etcd.ready();
        await putKeys(etcd, 1);
        await member.stop();
      }
      const scene = mendedByHand(staged, "stopped it 3 times");
      return { ...scene, looks: { ...scene.looks, both: [...endpointsOf(etcd), ...logsOf(member)] } };
    },
  },
  {
    name: "a database that another process has locked",
    causes: ["database-locked"],
    lines: everyLine,
    async stage(setting) {
      const { member, scene } = await stopped(setting);
      const holder = spawn("flock", ["--no-fork", databaseIn(member.dataDir), "cat"]);
      setting.atEnd(() => holder.kill());
      holder.stdin.write("\n");
      await once(holder.stdout, "data");
      member.start();
      await untilLogged(member, /is flocked by another process|holds the file lock/);
      return {
        ...scene,
        looks: { both: [...logsOf(member), "--data-dir", member.dataDir], log: logsOf(member) },
        async follow({ test }) {
          expect(test).toContain(`process ${holder.pid} `);
          holder.kill();
        },
      };
    },
  },
  {
    name: "a member whose peers do not run",
    causes: ["quorum-lost"],
    lines: everyLine,
    stage: (setting) => withoutPeers(setting, () => true),
  },
  {
    name: "a member whose peers do not run, in an excerpt without its dials",
    causes: ["waits-for-quorum"],
    lines: everyLine,
    stage: (setting) => withoutPeers(setting, (line) => !/dial tcp|prober|health check/.test(line)),
  },
]);
