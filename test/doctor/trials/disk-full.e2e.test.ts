/** A full file system, and what only a log tells of a full database. */
import { rmSync, statfsSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "vitest";
import type { Diagnosis } from "../../../src/engine/diagnosis/diagnosis.ts";
import { until } from "../../lab/execute.ts";
import { smallDisk } from "../../support/small-disk.ts";
import { runTrials } from "./run-trials.ts";
import { localShell, runAdvice } from "./shell.ts";
import { compactAll, fill, smallEtcd } from "./staging/filling.ts";
import { acceptWrites, endpointsOf, logsOf, memberOf, mustCtl, plainEtcd } from "./staging/plain-etcd.ts";

runTrials([
  {
    name: "a member that has ended on a full file system",
    causes: ["disk-full"],
    lines: ["3.4", "3.5", "3.6"],
    async stage(setting) {
      // Two files of the log take 128 MB.
      const disk = await smallDisk(136 << 20);
      setting.atEnd(() => disk.unmount());
      const etcd = await plainEtcd(setting, { args: [`--data-dir=${join(disk.path, "data")}`] });
      const member = memberOf(etcd, "m1");
      const filler = join(disk.path, "filler");
      await until("etcd has allocated its next file", 60_000, () => statfsSync(disk.path).bavail < 4096);
      expect(() => writeFileSync(filler, Buffer.alloc(17 << 20))).toThrow("ENOSPC");
      await until("the member ends", 60_000, async () => {
        await etcd.etcdctl("--command-timeout=1s", "put", "/large", "v".repeat(100_000));
        return member.pid === undefined;
      });
      return {
        looks: { log: logsOf(member), both: [...endpointsOf(etcd), ...logsOf(member)] },
        shell: localShell(etcd.folder, etcd.version),
        async follow() {
          rmSync(filler);
          member.start();
        },
        isRepaired: () => acceptWrites(etcd),
      };
    },
  },
  {
    name: "an alarm NOSPACE, of which there is only a log",
    causes: ["quota-reached"],
    lines: ["3.5"],
    async stage(setting) {
      const small = await smallEtcd(setting);
      const { etcd } = small;
      await fill(small, () => "/jobs/hot", 900_000);
      const shell = localShell(etcd.folder, etcd.version);
      return {
        looks: { log: logsOf(...etcd.members) },
        shell,
        async follow() {
          const { stdout } = await shell(`quorate doctor --json ${endpointsOf(etcd).join(" ")}`);
          await runAdvice(shell, (JSON.parse(stdout) as { diagnosis: Diagnosis }).diagnosis.findings[0]?.next ?? "");
        },
        isRepaired: () => acceptWrites(etcd),
      };
    },
  },
  {
    name: "an alarm NOSPACE that is over",
    causes: [],
    past: ["quota-reached"],
    // 3.6 logs neither that the alarm was raised for a request, nor that it was disarmed.
    lines: ["3.4", "3.5"],
    async stage(setting) {
      const small = await smallEtcd(setting);
      const { etcd } = small;
      await fill(small, () => "/jobs/hot", 900_000);
      await compactAll(etcd);
      await mustCtl(etcd, "defrag");
      await mustCtl(etcd, "alarm", "disarm");
      return {
        looks: { log: logsOf(...etcd.members), endpoints: endpointsOf(etcd) },
        shell: localShell(etcd.folder, etcd.version),
      };
    },
  },
]);
