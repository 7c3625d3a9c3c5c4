/** strace delays every fdatasync, so that the disk is slow by far more than the noise of a busy machine. */
import { execFile, spawn } from "node:child_process";
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statfsSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";
import { expect, onTestFinished, test } from "vitest";
import { lostShell } from "../../src/adapters/host/commands/command-failure.ts";
import type { Host } from "../../src/adapters/host/host.ts";
import { ShellHost } from "../../src/adapters/host/shell-host.ts";
import { shellProgram } from "../../src/adapters/host/shell-loop.ts";
import { Shell } from "../../src/adapters/host/shell.ts";
import { fileContext } from "../../src/jobs/connect/file-context.ts";
import { measure } from "../../src/jobs/doctor/measure.ts";
import { measureFolder } from "../../src/jobs/doctor/measure/measure-cluster.ts";
import { needProgram } from "../support/programs.ts";

const delayMs = 150;

function newFolder(parent: string = tmpdir()): string {
  const folder = mkdtempSync(join(parent, "quorate-measure-"));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  return folder;
}

const slowly = (trace: string): string[] => [
  "--follow-forks",
  "--seccomp-bpf",
  "--trace=fdatasync",
  `--inject=fdatasync:delay_exit=${delayMs * 1_000}`,
  `--output=${trace}`,
];

interface SlowHost {
  readonly host: Host;
  syncs(): number;
  kill(): void;
}

function slowHost(): SlowHost {
  const trace = join(newFolder(), "trace");
  const nonce = "0123456789abcdef01234567";
  const child = spawn(needProgram("strace"), [...slowly(trace), "sh", "-c", shellProgram(nonce)], { detached: true });
  const shell = new Shell(child, { nonce, explain: (ending) => lostShell("a", ending) });
  const host = new ShellHost("a", () => shell, { state: "/nowhere", readIdentity: () => undefined });
  onTestFinished(() => shell.close());
  return {
    host,
    syncs: () => (existsSync(trace) ? readFileSync(trace, "utf8").split("fdatasync(").length - 1 : 0),
    kill: () => void process.kill(-(child.pid ?? Number.NaN), "SIGKILL"),
  };
}

interface FioReport {
  readonly jobs: [{ readonly sync: { readonly lat_ns: { readonly percentile: Record<string, number> } } }];
}

/** The test that etcd's documentation recommends, with fewer writes. */
async function medianOfFio(folder: string): Promise<number> {
  const job = `--name=wal --rw=write --ioengine=sync --fdatasync=1 --bs=2300 --size=${2_300 * 30} --output-format=json`;
  const argv = [...slowly(join(folder, "trace")), needProgram("fio"), ...job.split(" "), `--directory=${folder}`];
  const { stdout } = await promisify(execFile)(needProgram("strace"), argv);
  return ((JSON.parse(stdout) as FioReport).jobs[0].sync.lat_ns.percentile["50.000000"] ?? 0) / 1e6;
}

test("agrees with fio about a slow disk, and times every sync once", async () => {
  const folder = newFolder();
  const { host, syncs } = slowHost();
  const [{ disks }, fioMs] = await Promise.all([
    measureFolder(host, join(folder, "not/yet")),
    medianOfFio(newFolder()),
  ]);
  const { p50Ms = 0, samples } = disks[0] ?? {};
  expect(disks).toMatchObject([{ folder, verdict: expect.not.stringMatching("good") }]);
  expect(Math.min(p50Ms, fioMs * 1.02)).toBeGreaterThanOrEqual(delayMs);
  expect(Math.abs(p50Ms / fioMs - 1), `${p50Ms} ms, and ${fioMs} ms by fio`).toBeLessThan(0.25);
  await expect.poll(syncs).toBe(samples);
  expect(readdirSync(folder)).toEqual([]);
});

async function killWhileMeasuring(folder: string): Promise<void> {
  const { host, syncs, kill } = slowHost();
  const measuring = measureFolder(host, folder);
  await expect.poll(syncs, { timeout: 30_000 }).toBeGreaterThan(0);
  kill();
  expect((await measuring).failures).toHaveLength(1);
}

const ext4OrXfs = [0xef53, 0x58465342];

test.runIf(ext4OrXfs.includes(statfsSync(tmpdir()).type))("leaves no file on ext4 or XFS after SIGKILL", async () => {
  const folder = newFolder();
  await killWhileMeasuring(folder);
  expect(readdirSync(folder)).toEqual([]);
});

test("removes elsewhere what a killed run has left, and does not call memory a good disk", async () => {
  const cwd = newFolder("/dev/shm");
  await killWhileMeasuring(cwd);
  expect(readdirSync(cwd)).toHaveLength(1);
  const { disks, proposals } = await measure(fileContext("cluster.yaml", { cwd, command: "test" }));
  expect(disks).toMatchObject([{ name: "this machine", folder: cwd, verdict: "volatile" }]);
  expect(proposals).toBeUndefined();
  expect(readdirSync(cwd)).toEqual([]);
});

test("measures the folder of a member's log before there is a cluster, and creates nothing", async () => {
  const cwd = newFolder();
  mkdirSync(join(cwd, "fast"));
  const text = "name: a\nhosts: local\nallow-single: true\nmembers: { a: { paths: { wal: fast/log } } }\n";
  writeFileSync(join(cwd, "cluster.yaml"), text);
  const { disks, failures, proposals } = await measure(fileContext("cluster.yaml", { cwd, command: "test" }));
  expect(failures).toEqual([]);
  expect(disks).toMatchObject([{ name: "a", folder: join(cwd, "fast") }]);
  expect(proposals).toBeDefined();
  expect(readdirSync(cwd, { recursive: true, encoding: "utf8" }).sort()).toEqual(["cluster.yaml", "fast"]);
  expect(readFileSync(join(cwd, "cluster.yaml"), "utf8")).toBe(text);
});

test("says why a path cannot be measured", async () => {
  const cwd = newFolder();
  writeFileSync(join(cwd, "file"), "");
  const { failures } = await measure(fileContext("cluster.yaml", { cwd, command: "test" }), { folder: "file" });
  expect(failures).toEqual([{ of: "this machine", why: expect.stringContaining("file is not a directory") }]);
});
