/** Control groups of version 2 are written here as the kernel's admin-guide/cgroup-v2 describes them. */
import { spawn } from "node:child_process";
import { chmodSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it, onTestFinished, vi } from "vitest";
import { logsIn } from "../../src/adapters/host/examine/parse-logs.ts";
import { runnersIn } from "../../src/adapters/host/examine/parse-runners.ts";
import { sampleIn } from "../../src/adapters/host/examine/parse-sample.ts";
import type { Host, HostLogs, HostSample } from "../../src/adapters/host/host.ts";
import { Sections } from "../../src/adapters/host/observe/observe-sections.ts";
import { diskOf, limitsOf, loadOf, processOf } from "../../src/engine/diagnosis/evidence/host-rates.ts";
import { hostWithDeadline } from "../../src/jobs/connect/machines/deadline.ts";
import { logWindow } from "../../src/jobs/doctor/hosts/log-window.ts";
import { settingsOf } from "../../src/engine/observe/settings/values.ts";
import { localTrial, type LocalTrial } from "../host/local-trial.ts";

const sectionsWith = (bodies: Readonly<Record<string, string>>): Sections =>
  new Sections(
    Object.entries(bodies).map(([head, body]) => {
      const [key = "", ...words] = head.split(" ");
      return { key, words, body: Buffer.from(body) };
    }),
  );

const slice = "/sys/fs/cgroup/kubepods.slice";
const own = `${slice}/cri-containerd:ab12`;

/** @param step 0, or 1 for two seconds later */
const sampleAt = (step: number, frozen = 0): HostSample => {
  const files = `/proc/uptime:${100 + 2 * step}.00 50.00
/proc/pressure/io:some avg10=1.00 avg60=0.50 avg300=0.10 total=${7_000_000 + 500_000 * step}
/proc/pressure/io:full avg10=0.00 avg60=0.00 avg300=0.00 total=5
/proc/diskstats: 259 1 nvme0n1p1 1 2 3 4 5 6 7 8 0 ${900 + 1_500 * step} 11 0 0 0 0
/proc/7/stat:7 (e) T (d) S 1 7 7 0 -1 0 0 0 0 0 ${30 + 15 * step} ${10 + 5 * step} 0 0 20 0 9 0 4200 0 0
/proc/7/task/7/schedstat:1 ${1e9 + 6e8 * step} 3
/proc/7/task/8/schedstat:1 ${2e9 + 4e8 * step} 3
/proc/stat:cpu  ${1_000 + 80 * step} 0 ${500 + 20 * step} ${9_000 + 150 * step} ${40 + 50 * step} 0 0 ${100 * step} 70 0
/proc/stat:cpu0 1 0 1 1 0 0 0 0 0 0
/proc/stat:cpu1 1 0 1 1 0 0 0 0 0 0
/proc/stat:btime 1700000000
/proc/self/mountinfo:20 1 8:1 / / rw - ext4 /dev/sda1 rw
/proc/self/mountinfo:21 20 259:1 / /srv/my\\040etcd rw shared:4 - xfs /dev/nvme0n1p1 rw
${own}/cpu.max:10000 100000
${own}/cpu.stat:nr_periods ${400 + 20 * step}
${own}/cpu.stat:nr_throttled ${3 + 15 * step}
${own}/memory.max:max
${own}/memory.current:1000
${own}/memory.events:oom 9
${own}/memory.events:oom_kill 2
${own}/io.max:259:0 rbps=max wbps=max riops=max wiops=120
${own}/cgroup.events:frozen ${frozen}
${slice}/cpu.max:max 100000
${slice}/memory.max:4096
${slice}/memory.current:3000
${slice}/cgroup.events:frozen ${frozen}`;
  return sampleIn(sectionsWith({ files }), ["/srv/my etcd/data"]);
};
const samples = { first: sampleAt(0), last: sampleAt(1) };

it("reads the tightest limits of version 2, also from a group further up", () => {
  expect(limitsOf(samples)).toEqual({
    controlGroup: own,
    cpuCores: 0.1,
    throttled: 0.75,
    memoryBytes: 4096,
    memoryUsedBytes: 3000,
    outOfMemoryKills: 2,
    hasIoLimit: true,
  });
});

it("names the outermost frozen group of version 2", () => {
  expect(processOf(7, { ...samples, last: sampleAt(1, 1) })).toMatchObject({ state: "paused", frozenGroup: slice });
});

it("computes shares of the interval, in which waiting for a disk and steal are no work", () => {
  expect(loadOf(samples)).toEqual({
    intervalMs: 2_000,
    pressure: { io: 0.25 },
    cpu: { cores: 2, busy: 0.25, steal: 0.25 },
  });
  expect(processOf(7, samples)).toMatchObject({
    state: "running",
    startedAt: 1_700_000_042_000,
    cpuUsed: 0.1,
    cpuWaited: 0.5,
  });
  const fact = { real: "/srv/my etcd/data", mount: "/srv/my etcd", freeBytes: 1, readOnly: false, noExec: false };
  expect(diskOf(fact, samples)).toMatchObject({ device: "/dev/nvme0n1p1", fileSystem: "xfs", busy: 0.75 });
});

it("has no rates from one sample", () => {
  const once = { first: samples.first, last: samples.first };
  expect(loadOf(once)).toEqual({});
  expect(processOf(7, once).cpuUsed).toBeUndefined();
  expect(limitsOf(once)?.throttled).toBeUndefined();
});

it("dates the lines of dmesg, and leaves out old ones", () => {
  const dmesg = "[   10.000000] old\n[ 4990.500000] Out of memory: Killed process 7 (etcd)";
  const { kernel } = logsIn(sectionsWith({ dmesg, "now 1700000000 5000.00": "" }), { lines: 9, seconds: 3_600 });
  expect(kernel).toEqual([{ at: 1_699_999_990_500, text: "Out of memory: Killed process 7 (etcd)" }]);
  expect(logsIn(sectionsWith({}), { lines: 9, seconds: 9 }).kernel).toBeUndefined();
});

it("keeps no secret of a container or a flag", () => {
  const container = { Id: "a".repeat(64), Path: "etcd", Config: { Env: ["AWS_SECRET=hush", "ETCD_NAME=a"] } };
  const { containers } = runnersIn(sectionsWith({ containers: JSON.stringify([container, null, 7]) }));
  expect(containers.map(({ environment }) => environment)).toEqual([{ ETCD_NAME: "a" }]);
  const settings = settingsOf({
    "discovery-password": { value: "hush", source: "environment" },
    "discovery-proxy": { value: "http://me:hush@proxy:3128", source: "environment" },
  });
  expect(settings).toEqual({ "discovery-proxy": "http://proxy:3128" });
});

async function localHost(): Promise<{ trial: LocalTrial; host: Host }> {
  const trial = await localTrial();
  onTestFinished(() => trial.remove());
  return { trial, host: trial.open() };
}

it("reads the control groups of a real process, and the changes of its files with them", async () => {
  const { host } = await localHost();
  const seen: HostSample[] = [];
  const watched = [process.execPath];
  await host.act([{ do: "sample", pid: process.pid, paths: [], watched, answer: (sample) => seen.push(sample) }]);
  expect(seen[0]?.groups.map(({ folder }) => folder)).toContainEqual(expect.stringMatching(/^\/sys\/fs\/cgroup/));
  expect(seen[0]?.changes?.map(({ path }) => path)).toEqual(watched);
});

it("sees a real process run, pause and end", async () => {
  const { host } = await localHost();
  const child = spawn("sleep", ["600"]);
  onTestFinished(() => void child.kill("SIGKILL"));
  const pid = child.pid ?? 0;
  async function state(): Promise<string> {
    let seen = "";
    const answer = (sample: HostSample): string => (seen = processOf(pid, { first: sample, last: sample }).state);
    await host.act([{ do: "sample", pid, paths: [], answer }]);
    return seen;
  }
  expect(await state()).toBe("running");
  child.kill("SIGSTOP");
  await expect.poll(state, { timeout: 30_000 }).toBe("paused");
  child.kill("SIGKILL");
  await expect.poll(state, { timeout: 30_000 }).toBe("absent");
});

it("sees when a file, and a WAL file in a directory, have last changed", async () => {
  const { trial, host } = await localHost();
  const [key, wal, missing] = ["a b.key", "0-0.wal", "missing"].map((name) => join(trial.folder, name));
  for (const path of [key!, wal!]) writeFileSync(path, "");
  chmodSync(key!, 0o400);
  let changes: HostSample["changes"];
  const answer = (sample: HostSample): unknown => (changes = sample.changes);
  await host.act([{ do: "sample", pid: undefined, paths: [], watched: [key!, missing!, trial.folder], answer }]);
  const changeOf = (path: string) => ({ path, at: Number(statSync(path, { bigint: true }).ctimeMs) });
  expect(changes).toEqual([changeOf(key!), { path: trial.folder, at: expect.any(Number) }, changeOf(wal!)]);
});

it("reads the recent lines of a long log, and its last start before them", async () => {
  const { trial, host } = await localHost();
  const begin = Date.parse("2026-01-01T00:00:00Z");
  const line = (second: number, msg: string): string => JSON.stringify({ ts: new Date(begin + second * 1_000), msg });
  const starts = [0, 1_000];
  const all = Array.from({ length: 9_000 }, (_, at) => line(at, starts.includes(at) ? "starting an etcd server" : "x"));
  const path = join(trial.folder, "etcd.log");
  writeFileSync(path, `${all.join("\n")}\n`);
  const found: HostLogs[] = [];
  const answer = (logs: HostLogs): number => found.push(logs);
  await host.act([
    { do: "read-logs", source: { kind: "file", path }, file: undefined, lines: 500, seconds: 9, answer },
  ]);
  const [logs] = found as [HostLogs];
  const start = all.slice(1_000, 1_061);
  expect(logWindow(logs, 99_000, undefined)).toEqual({ lines: [...start, ...all.slice(-100)], isCut: false });
  expect(logWindow(logs, 3_600_000, undefined)).toEqual({ lines: [...start, ...all.slice(-500)], isCut: true });
  expect(logWindow(logs, 99_000, begin + 86_400_000).lines).toEqual(start);
});

it("gives up a host that hangs", async () => {
  const { trial } = await localHost();
  const never = (): Promise<never> => new Promise(() => undefined);
  const host = hostWithDeadline({ name: "a", observe: never, act: never } as unknown as Host, 20);
  await expect(trial.observe(host)).rejects.toMatchObject({ code: "E_HOST_SILENT" });
  await expect(host.act([])).rejects.toMatchObject({ code: "E_HOST_SILENT" });
});

it("waits beyond the deadline for a host that keeps answering, but not for ever", async () => {
  vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout", "performance"] });
  onTestFinished(() => void vi.useRealTimers());
  const act = (): Promise<void> => new Promise((resolve) => setTimeout(resolve, 7_000));
  const host = hostWithDeadline({ name: "a", act } as unknown as Host);
  let answers = 0;
  async function askOnAndOn(): Promise<void> {
    for (; answers < 99; answers += 1) await host.act([]);
  }
  const ended = askOnAndOn().catch((error: unknown) => error);
  await vi.advanceTimersByTimeAsync(200_000);
  expect(await ended).toMatchObject({ code: "E_HOST_SILENT", message: expect.stringContaining("cut off after 120 s") });
  expect(answers).toBe(17);
});

it.each([
  [true, "answered"],
  [false, "a: its host has not answered within 11 s"],
])("a first answer after 100 s, from a host whose login is accepted: %s", async (hasLogin, outcome) => {
  const { host: real } = await localHost();
  vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout", "performance"] });
  onTestFinished(() => void vi.useRealTimers());
  const act = (): Promise<void> => new Promise((resolve) => setTimeout(resolve, 100_000));
  const slow: Host = Object.assign(Object.create(real), { name: "a", act, hasAnswered: () => hasLogin });
  const ended = hostWithDeadline(slow)
    .act([])
    .then(
      () => "answered",
      (error: Error) => error.message,
    );
  await vi.advanceTimersByTimeAsync(200_000);
  expect(await ended).toBe(outcome);
});
