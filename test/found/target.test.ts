/** What names the cluster of a command line. */
import { expect, test } from "vitest";
import type { AccessFlags } from "../../src/cli/connection/flags.ts";
import { wordsOf } from "../../src/cli/connection/from-flags.ts";
import { targetOfRun } from "../../src/cli/connection/target.ts";
import type { Session } from "../../src/cli/session.ts";

function kindOf(access: AccessFlags, more: Partial<Session> = {}, env = {}): string {
  const terminal = { cwd: "/nonexistent", env, findsHere: true };
  return targetOfRun({ access, file: "cluster.yaml", fileFrom: "default", terminal, ...more } as Session).kind;
}

test("each kind of flag names its kind of target", () => {
  expect(kindOf({ here: "etcd" })).toBe("this-machine");
  expect(kindOf({ ssh: ["a"], unit: "etcd" })).toBe("hosts");
  expect(kindOf({ kube: true, context: "c" })).toBe("workload");
  expect(kindOf({ endpoints: ["a:2379"], preset: "k3s" })).toBe("endpoints");
});

test("without such a flag, the file comes before variables, and both before a search", () => {
  expect(kindOf({}, { fileFrom: "variable" }, { ETCDCTL_ENDPOINTS: "a:2379" })).toBe("file");
  expect(kindOf({}, {}, { ETCDCTL_ENDPOINTS: "a:2379" })).toBe("file-or-variables");
  expect(kindOf({ cacert: "ca.pem" })).toBe("file-or-variables");
  expect(kindOf({})).toBe("file-or-search");
});

test("two things that each name a cluster are refused", () => {
  expect(() => kindOf({ ssh: ["a"], endpoints: ["b"] })).toThrow("--ssh and --endpoints exclude each other");
  expect(() => kindOf({ ssh: ["a"] }, { fileFrom: "flag" })).toThrow("--ssh and --file exclude each other");
  expect(() => kindOf({ unit: "etcd" })).toThrow("--unit and --become are for the hosts of --ssh");
});

test("an advised command repeats --ssh for each host", () => {
  expect(wordsOf({ ssh: ["root@a", "b:2222"], become: "sudo" }).join(" ")).toBe(
    "--ssh root@a --ssh b:2222 --become sudo",
  );
});
