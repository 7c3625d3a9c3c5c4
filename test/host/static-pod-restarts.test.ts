/**
 * The count of a static pod's restarts, on logs in a folder that no kubelet writes.
 * @module-tag slow
 */
import { spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, it } from "vitest";
import { scriptText } from "../../src/adapters/host/shell-script.ts";

let folder: string;
let logs: string;

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), "quorate-restarts-"));
  logs = join(folder, `kube-system_etcd-node_${"a".repeat(32)}`, "etcd");
  mkdirSync(logs, { recursive: true });
  writeFileSync(join(folder, "etcd.yaml"), "");
});
afterEach(() => rmSync(folder, { recursive: true }));

function run(lines: string): string {
  const script = `set -eu\n${scriptText("host/places/static-pod/restarts.sh")}\npod_logs=${folder}\n${lines}`;
  const { status, stdout, stderr } = spawnSync("sh", ["-c", script], { encoding: "utf8" });
  expect({ status, stderr }).toEqual({ status: 0, stderr: "" });
  return stdout;
}

/** kubelet keeps the logs of the last two starts. */
function startUpTo(last: number): void {
  for (let start = 0; start <= last; start += 1) {
    writeFileSync(join(logs, `${start}.log`), "a line\n");
    rmSync(join(logs, `${start - 2}.log`), { force: true });
  }
}

/** Here, the ID of a process is its age in seconds. */
function restartsAt(start: number, age = ""): number {
  startUpTo(start);
  const pod = `print_process_age() { echo "$1"; }; kubelet_pid=9999; pod_pid=${age}; pod_log=${logs}/${start}.log`;
  return Number.parseInt(run(`${pod}; count_restarts ${folder}/etcd.yaml; echo "$restarts"`), 10);
}

it.each([-1, 0, 2, 9, 10, 99])("does not take the starts up to number %i for failures of a later start", (last) => {
  startUpTo(last);
  run("record_first_start etcd");
  expect([0, 1, 2, 3, 4].map((more) => restartsAt(last + more))).toEqual([0, 0, 1, 2, 3]);
});

it("counts anew after each start", () => {
  run("record_first_start etcd");
  expect(restartsAt(4)).toBe(4);
  run("record_first_start etcd");
  expect(restartsAt(6)).toBe(1);
});

it("takes kubelet's count for a pod that quorate has never started, until the process has lasted", () => {
  expect([restartsAt(5), restartsAt(5, "29"), restartsAt(5, "30")]).toEqual([5, 5, 0]);
});

it.each(["", "\n", "08\n", "two\n"])("takes kubelet's count when the record is %j", (text) => {
  writeFileSync(join(logs, ".quorate-first-start"), text);
  expect(restartsAt(5)).toBe(5);
});

it("goes on with the start when the disk of the logs is full", () => {
  symlinkSync("/dev/full", join(logs, ".quorate-first-start"));
  expect(run("record_first_start etcd; echo started")).toBe("started\n");
});
