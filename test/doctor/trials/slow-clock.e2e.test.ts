/** A member with a wrong clock. Go asks the kernel for the time, so libfaketime works only below an emulator. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { closeSync, openSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { machine } from "node:os";
import { needProgram } from "../../support/programs.ts";
import { until } from "../../support/until.ts";
import { runTrials } from "./run-trials.ts";
import type { End } from "./slow/load.ts";
import { must, plainEtcd, rolesIn, started, untilLogged } from "./slow/staged.ts";
import type { Setting } from "./trial.ts";

const faketime = needProgram("faketime");
const emulator = join(dirname(needProgram("qemu-x86_64")), `qemu-${machine()}`);

async function runBehind(setting: Setting, argv: readonly string[], logFile: string): Promise<End> {
  const log = openSync(logFile, "a");
  const args = ["-m", "--exclude-monotonic", "-f", "-30", emulator, ...argv];
  const child = spawn(faketime, args, { stdio: ["ignore", log, log], detached: true });
  closeSync(log);
  const ended = once(child, "exit");
  let isEnded = false;
  const end: End = async () => {
    if (!isEnded) process.kill(-must(child.pid, "faketime runs"), "SIGKILL");
    isEnded = true;
    await ended;
  };
  setting.atEnd(end);
  return end;
}

/** How far the clock that a member reports to its peers is from this machine's. */
async function offsetMs(peerUrl: string): Promise<number> {
  const { Now } = (await (await fetch(`${peerUrl}/raft/probing`)).json()) as { Now: string };
  return Math.abs(Date.parse(Now) - Date.now());
}

runTrials([
  {
    name: "the clock of a member is 30 seconds behind",
    causes: ["clock-drift"],
    lines: ["3.4", "3.5", "3.6"],
    async stage(setting) {
      const etcd = await plainEtcd(setting);
      const cluster = await started(setting, etcd);
      const { leader, follower, other } = await rolesIn(cluster);
      const member = must(etcd.members[cluster.members.indexOf(follower)], "the follower is a member");
      const argv = readFileSync(`/proc/${follower.pid()}/cmdline`, "utf8").split("\0").slice(0, -1);
      await member.kill();
      const end = await runBehind(setting, argv, member.logFile);
      for (const peer of [leader, other]) await untilLogged(peer, /high clock drift|clock difference against/, 1);
      return {
        looks: { logs: cluster.logs, both: [...cluster.endpoints, ...cluster.logs] },
        shell: cluster.shell,
        atFault: [follower.name],
        async follow() {
          await end();
          // The emulator ends a little after faketime, and has the member's ports until then.
          await until(() =>
            offsetMs(member.peerUrl).then(
              () => false,
              () => true,
            ),
          );
          member.start();
        },
        isRepaired: async () => (await offsetMs(member.peerUrl).catch(() => Infinity)) < 1000,
      };
    },
  },
]);
