/** The functions that wait for static pods, with a pod that is only a counter. */
import { spawnSync } from "node:child_process";
import { mkdtempSync, rmSync, utimesSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { scriptText } from "../../src/adapters/host/shell-script.ts";

function run(lines: string): { status: number | null; stdout: string; stderr: string } {
  const script = `${scriptText("host/places/static-pod/end-pods.sh")}\nprint_pids() { :; }\n${lines}`;
  const { status, stdout, stderr } = spawnSync("sh", ["-c", script], { encoding: "utf8" });
  return { status, stdout, stderr };
}

/** Prints each signal, and ends after three. */
const slowPod =
  'looks=0; signal_pods() { echo "$1"; looks=$((looks + 1)); remaining=etcd; [ $looks -lt 3 ] || remaining=; }';

it("waits for a pod during its grace time", () => {
  expect(run(`${slowPod}; end_pods 60000 /`)).toEqual({ status: 0, stdout: "TERM\n0\n0\n", stderr: "" });
});

it("kills a pod after its grace time", () => {
  const pod = 'signal_pods() { remaining=etcd; [ "$1" != KILL ] || { echo killed; remaining=; }; }';
  expect(run(`${pod}; end_pods 3 /`)).toEqual({ status: 0, stdout: "killed\n", stderr: "" });
});

it("takes a log for recent only when it was written after the manifest got its place", () => {
  const folder = mkdtempSync(join(tmpdir(), "quorate-pod-log-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  for (const name of ["manifest", "old", "new"]) writeFileSync(join(folder, name), "");
  utimesSync(join(folder, "old"), new Date(), new Date(Date.now() - 60_000));
  const ask = (log: string): number | null =>
    run(`kubelet_pid=1; print_process_age() { echo 9999; }; is_recent_log ${folder}/${log} ${folder}/manifest`).status;
  expect([ask("old"), ask("new")]).toEqual([1, 0]);
});

it("goes on when kubelet deletes a log while it is looked at", () => {
  const folder = mkdtempSync(join(tmpdir(), "quorate-pod-log-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  for (const name of ["manifest", "log"]) writeFileSync(join(folder, name), "");
  const deletesLog = `sort() { cat >/dev/null; rm ${folder}/log; }`;
  const ask = `is_recent_log ${folder}/log ${folder}/manifest || echo "not recent"`;
  expect(run(`kubelet_pid=1; ${deletesLog}; ${ask}`)).toEqual({ status: 0, stdout: "not recent\n", stderr: "" });
});

it("goes on when kubelet ends the process just after it was found", () => {
  const endedPod = `find_pod_process() { pod_pid=$ended; ended=; }; ended=$(cat /proc/sys/kernel/pid_max)`;
  expect(run(`set -eu; ${endedPod}; end_pods 10 /stopped etcd:etcd.yaml`)).toEqual({
    status: 0,
    stdout: "",
    stderr: "",
  });
});
