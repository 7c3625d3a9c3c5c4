/** Faults of a running process. `delayCalls` and `throttle` need root. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, mkdirSync, readdirSync, readFileSync, rmdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { until } from "../../../lab/execute.ts";
import type { Setting } from "../trial.ts";
import type { End } from "./load.ts";
import { must, type StagedMember } from "./staged.ts";

export interface Delay {
  /** The path of strace. */
  readonly strace: string;
  /** Names of system calls, with commas. */
  readonly calls: string;
  readonly ms: number;
}

/** The kernel returns from these system calls late, as it does on a slow disk. */
export async function delayCalls(setting: Setting, member: StagedMember, delay: Delay): Promise<End> {
  const pid = member.pid();
  const inject = `inject=${delay.calls}:delay_enter=${delay.ms * 1000}`;
  const args = ["-f", "-qq", "-o", "/dev/null", "-e", `trace=${delay.calls}`, "-e", inject, "-p", String(pid)];
  const tracer = spawn(delay.strace, args, { stdio: "ignore" });
  const ended = once(tracer, "exit");
  const end: End = async () => {
    tracer.kill("SIGKILL");
    await ended;
  };
  setting.atEnd(end);
  await until("strace to attach", 30_000, () => readdirSync(`/proc/${pid}/task`).every((task) => isTraced(pid, task)));
  return end;
}

const isTraced = (pid: number, task: string): boolean =>
  /^TracerPid:\s*[1-9]/m.test(readFileSync(`/proc/${pid}/task/${task}/status`, "utf8"));

/** Moves the member into a control group that may use `quotaMs` of CPU time in each `periodMs`. */
export function throttle(setting: Setting, member: StagedMember, quotaMs: number, periodMs: number): End {
  const pid = member.pid();
  const isUnified = existsSync("/sys/fs/cgroup/cgroup.controllers");
  const root = isUnified ? "/sys/fs/cgroup" : "/sys/fs/cgroup/cpu";
  const line = isUnified ? /^0::(.*)$/m : /^\d+:(?:\w+,)*cpu(?:,\w+)*:(.*)$/m;
  const [, before] = line.exec(readFileSync(`/proc/${pid}/cgroup`, "utf8")) ?? [];
  const group = join(root, `quorate-trial-${pid}`);
  const set = (file: string, value: string | number): void => writeFileSync(join(group, file), String(value));
  mkdirSync(group);
  setting.atEnd(() => {
    writeFileSync(join(root, must(before, "the member has a control group"), "cgroup.procs"), String(pid));
    rmdirSync(group);
  });
  if (isUnified) set("cpu.max", `${quotaMs * 1000} ${periodMs * 1000}`);
  else {
    set("cpu.cfs_period_us", periodMs * 1000);
    set("cpu.cfs_quota_us", quotaMs * 1000);
  }
  set("cgroup.procs", pid);
  return async () => (isUnified ? set("cpu.max", "max") : set("cpu.cfs_quota_us", -1));
}

export function pause(setting: Setting, member: StagedMember): End {
  const pid = member.pid();
  const end: End = async () => void process.kill(pid, "SIGCONT");
  setting.atEnd(end);
  process.kill(pid, "SIGSTOP");
  return end;
}
