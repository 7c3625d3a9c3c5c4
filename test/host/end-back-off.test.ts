/** The function that ends kubelet's back-off, with a kubelet and a clock that are only counters. */
import { spawnSync } from "node:child_process";
import { expect, it } from "vitest";
import { scriptText } from "../../src/adapters/host/shell-script.ts";

/** @param pod sets `pod_state` and `pod_log` for the program `$1` at the second `$now` */
function run(pod: string, systemctl = 'echo "$* at $now"') {
  const script = `${scriptText("host/places/static-pod/end-back-off.sh")}
    now=0
    sleep() { now=$((now + 1)); }
    read_tenths() { tenths=$((now * 10)); }
    systemctl() { ${systemctl}; }
    find_pod_state() { pod_state=starting; pod_log=0.log; ${pod}; }
    end_back_off /manifests etcd:etcd.yaml kube-apiserver:kube-apiserver.yaml
    echo "done at $now"`;
  const { status, stdout } = spawnSync("sh", ["-c", script], { encoding: "utf8" });
  return { status, stdout };
}

it.each([
  ["starts in time", '[ "$now" -lt 14 ] || pod_state=running', "done at 14\n"],
  ["was tried, and has failed", '[ "$now" -lt 2 ] || pod_state=failed', "done at 2\n"],
  ["has never run on this node", "pod_log=", "done at 0\n"],
])("leaves kubelet alone when a pod %s", (_, pod, stdout) => {
  expect(run(pod)).toEqual({ status: 0, stdout });
});

it.each([
  ["every pod", ":"],
  ["a later pod", '[ "$1" != etcd ] || pod_state=running'],
])("restarts kubelet once when it holds %s back", (_, pod) => {
  expect(run(pod)).toEqual({ status: 0, stdout: "restart kubelet at 16\ndone at 16\n" });
});

it("fails when kubelet cannot be restarted", () => {
  expect(run(":", "return 1")).toEqual({ status: 1, stdout: "" });
});
