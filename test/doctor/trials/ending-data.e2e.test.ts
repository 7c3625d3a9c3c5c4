/** The data of a single member, judged from its folder and from its log. */
import { copyFileSync, renameSync, truncateSync } from "node:fs";
import { join } from "node:path";
import { expect } from "vitest";
import { commandsIn } from "../../harness/advice/commands.ts";
import type { Finding } from "../../../src/engine/diagnosis/finding.ts";
import { damageLog, databaseIn, losePages } from "./ending/damage.ts";
import {
  everyLine,
  failsUnder,
  failsWith,
  follow,
  moveAside,
  putKeys,
  startUnder,
  withKeys,
  type Staged,
} from "./ending/members.ts";
import { runTrials } from "./run-trials.ts";
import { localShell, runAdvice } from "./shell.ts";
import { fill, smallEtcd } from "./staging/filling.ts";
import { acceptWrites, endpointsOf, logsOf, memberOf, mustCtl } from "./staging/plain-etcd.ts";
import type { Scene, Setting } from "./trial.ts";

const folderFirst = ({ member }: Staged): Scene["looks"] => ({
  folder: ["--data-dir", member.dataDir],
  log: logsOf(member),
});

const replayLog = ({ etcd, scene }: Staged, finding: Finding): Promise<void> => follow(etcd, scene.shell, finding);

runTrials([
  {
    name: "a damaged log of the only member",
    causes: ["damaged-log"],
    lines: everyLine,
    async stage(setting) {
      const staged = await withKeys(setting, 1);
      const { member, scene } = staged;
      await member.stop();
      damageLog(member.dataDir);
      await failsWith(member, /crc mismatch/);
      return {
        ...scene,
        looks: folderFirst(staged),
        async follow({ next }) {
          await runAdvice(scene.shell, next);
          moveAside(member.dataDir);
          renameSync(join(`${member.dataDir}.new`, member.name), member.dataDir);
          member.start();
        },
      };
    },
  },
  {
    name: "lost pages of the database",
    causes: ["damaged-database"],
    lines: everyLine,
    async stage(setting) {
      const staged = await withKeys(setting, 1);
      await staged.member.stop();
      losePages(staged.member.dataDir);
      // One goroutine of bbolt reports the page while another follows it.
      await failsWith(staged.member, /^panic: |^fatal error: fault/);
      return { ...staged.scene, looks: folderFirst(staged), follow: (finding) => replayLog(staged, finding) };
    },
  },
  {
    name: "a database file that is cut",
    causes: ["damaged-database"],
    async stage(setting) {
      const staged = await withKeys(setting, 1);
      const { member, scene } = staged;
      await member.stop();
      truncateSync(databaseIn(member.dataDir), 8192);
      await failsWith(member, /SIGBUS|^panic: /);
      return {
        ...scene,
        looks: { log: logsOf(member) },
        async follow({ next }) {
          const [command] = commandsIn(next);
          const { stdout } = await scene.shell(`${command} --json`);
          await replayLog(staged, (JSON.parse(stdout) as { diagnosis: { findings: [Finding] } }).diagnosis.findings[0]);
        },
      };
    },
  },
  {
    name: "a database that is older than the Raft snapshot",
    causes: ["old-database"],
    lines: everyLine,
    async stage(setting) {
      const staged = await withKeys(setting, 1, ["--snapshot-count=3"]);
      const { etcd, member } = staged;
      const old = join(etcd.folder, "old.db");
      await member.stop();
      copyFileSync(databaseIn(member.dataDir), old);
      member.start();
      await etcd.ready();
      await putKeys(etcd, 8);
      await member.stop();
      copyFileSync(old, databaseIn(member.dataDir));
      await failsWith(member, /failed to find database snapshot file/);
      return { ...staged.scene, looks: folderFirst(staged), follow: (finding) => replayLog(staged, finding) };
    },
  },
  ...["1", "10000"].map((snapshotCount) => ({
    name: `v2 keys in the ${snapshotCount === "1" ? "Raft snapshot" : "log"}`,
    causes: ["v2-content"],
    lines: ["3.6" as const],
    async stage(setting: Setting): Promise<Scene> {
      const args = ["--enable-v2", `--snapshot-count=${snapshotCount}`];
      const { etcd, member, scene } = await withKeys({ ...setting, version: "3.5.30" }, 1, args);
      const key = `${member.clientUrl}/v2/keys/old`;
      expect((await fetch(`${key}?value=1`, { method: "PUT" })).status).toBe(201);
      await putKeys(etcd, 3);
      await member.stop();
      await failsUnder(member, setting, "detected disallowed");
      return {
        ...scene,
        looks: { log: logsOf(member), folder: ["--data-dir", member.dataDir] },
        async follow({ next }) {
          expect(next).toContain("etcd 3.5 and --enable-v2 --snapshot-count=1");
          expect((await scene.shell(/`(cp [^`]+)`/.exec(next)?.[1] ?? "false")).code).toBe(0);
          member.start(["--snapshot-count=1"]);
          await etcd.ready();
          const save = /`(curl [^`]+)`/.exec(next)?.[1]?.replace("URL", member.clientUrl) ?? "false";
          expect((await scene.shell(`${save} && cat v2-keys.json`)).stdout).toContain('"key":"/old","value":"1"');
          const list = /`(env [^`]+)`/.exec(next)?.[1]?.replace("URL", member.clientUrl) ?? "";
          expect((await scene.shell(list)).stdout).toBe("/old\n");
          expect((await fetch(key, { method: "DELETE" })).status).toBe(200);
          await putKeys(etcd, 3);
          await member.stop();
          await runAdvice((command) => scene.shell(command), next);
          const upgraded = startUnder(member, setting);
          setting.atEnd(() => upgraded.kill("SIGKILL"));
        },
        isRepaired: () => acceptWrites(etcd),
      };
    },
  })),
  {
    name: "the folder of a member that has reached its quota",
    causes: ["space-alarm"],
    async stage(setting) {
      const filled = await smallEtcd(setting);
      const { etcd } = filled;
      const member = memberOf(etcd, "m1");
      await fill(filled, () => "/hot", 1 << 20);
      await member.stop();
      const shell = localShell(etcd.folder, setting.version);
      return {
        shell,
        looks: { folder: ["--data-dir", member.dataDir] },
        async follow({ next }) {
          await runAdvice(shell, next.split("; if ")[0] ?? "");
          member.start();
          await mustCtl(etcd, "--command-timeout=30s", "get", "/none");
          await runAdvice(shell, `\`quorate recover-space --endpoints ${member.clientUrl}\``);
        },
        isRepaired: async () => member.pid !== undefined && (await acceptWrites(etcd)),
      };
    },
  },
  {
    name: "a start on an empty folder",
    causes: ["started-empty"],
    lines: everyLine,
    async stage(setting) {
      const { etcd, member, scene } = await withKeys(setting, 1);
      await member.stop();
      renameSync(member.dataDir, `${member.dataDir}.old`);
      member.start();
      await etcd.ready();
      return {
        ...scene,
        looks: { log: logsOf(member), both: [...endpointsOf(etcd), ...logsOf(member)] },
        async follow() {
          await member.stop();
          moveAside(member.dataDir);
          renameSync(`${member.dataDir}.old`, member.dataDir);
          member.start();
        },
      };
    },
  },
]);
