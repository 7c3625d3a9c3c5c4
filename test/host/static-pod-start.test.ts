/** The script that starts a static pod, on manifests in a folder that no kubelet reads. */
import { spawnSync, type SpawnSyncReturns } from "node:child_process";
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, it } from "vitest";
import { commandsFor } from "../../src/adapters/host/commands/commands.ts";
import type { HostAction } from "../../src/adapters/host/host.ts";
import { etcdManifest } from "../fake/kubeadm/manifests.ts";
import { startIn } from "../../src/engine/observe/member-start.ts";

const members = "a=https://10.64.3.7:2380,b=https://[fd00::8]:2380,c=https://node-c.example:2380";
const alone = "--initial-cluster=b=https://[fd00::8]:2380";

let folder: string;
let placed: string;
let stopped: string;
let bootstrap: string;
let podLogs: string;

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), "quorate-pod-"));
  podLogs = join(folder, "pods");
  placed = join(folder, "manifests", "etcd.yaml");
  stopped = join(folder, "manifests.stopped", "etcd.yaml");
  bootstrap = join(folder, "bootstrap.env");
  for (const name of ["manifests", "manifests.stopped"]) mkdirSync(join(folder, name));
});
afterEach(() => rmSync(folder, { recursive: true }));

/** The script ends the pod that has the manifest's data folder, so that must be no real one. */
const manifestWith = (...flags: readonly string[]): string => etcdManifest([`--data-dir=${folder}/data`, ...flags]);

const stop = (manifest: string): void => writeFileSync(stopped, manifest, { mode: 0o600 });

const askToJoin = (): void =>
  writeFileSync(bootstrap, `ETCD_INITIAL_CLUSTER=${members}\nETCD_INITIAL_CLUSTER_STATE=existing\n`);

/** The script gets a log folder of its own, since this machine may be a node with a real pod of etcd. */
function act(action: HostAction): Pick<SpawnSyncReturns<string>, "status" | "stderr"> {
  const target = { service: { kind: "static-pod", unitPath: placed }, state: folder } as const;
  const [command] = commandsFor([action], target);
  const script = (command?.script ?? "").replaceAll(/^ *pod_logs=.*$/gm, `pod_logs=${podLogs}`);
  expect(script).not.toContain("/var/log/pods");
  const { status, stderr } = spawnSync("sh", ["-c", script], { encoding: "utf8" });
  return { status, stderr };
}

const start = (): ReturnType<typeof act> => act({ do: "start", unit: "etcd" });

const succeeded = { status: 0, stderr: "" };

it("puts the manifest back unchanged, and removes the folder for stopped ones", () => {
  stop(manifestWith(alone));
  expect(start()).toEqual(succeeded);
  expect(readFileSync(placed, "utf8")).toBe(manifestWith(alone));
  expect(readdirSync(folder)).toEqual(["manifests"]);
});

it.each([
  ["no state", [alone]],
  ["the state new", [alone, "--initial-cluster-state=new"]],
  ["the state before the list", ["--initial-cluster-state=existing", alone]],
  [
    "values in the next items",
    ["--initial-cluster", "b=https://b:2380", '"--initial-cluster-state" # why\n    # so', "new"],
  ],
  ["quoted flags", [`"${alone}"`, "'--initial-cluster-state=new'"]],
])("sets the list and the state for a start without data, and nothing else: %s", (_, flags) => {
  stop(manifestWith(...flags, "--initial-cluster-token=ours"));
  askToJoin();
  expect(start()).toEqual(succeeded);
  const written = readFileSync(placed, "utf8");
  expect(written).toBe(
    manifestWith(`--initial-cluster=${members}`, "--initial-cluster-state=existing", "--initial-cluster-token=ours"),
  );
  expect(startIn(written).flags["initial-cluster"]?.value).toBe(members);
});

it("leaves only the manifest, with its mode", () => {
  stop(manifestWith(alone));
  askToJoin();
  start();
  expect(readdirSync(folder, { recursive: true })).toEqual(["manifests", "manifests/etcd.yaml"]);
  expect(statSync(placed).mode & 0o777).toBe(0o600);
});

it("ends the same when it was killed while it wrote, and when it runs twice", () => {
  stop(manifestWith(alone));
  writeFileSync(`${stopped}.new`, "half a manifest");
  askToJoin();
  expect([start(), start()]).toEqual([succeeded, succeeded]);
  expect(readFileSync(placed, "utf8")).toBe(
    manifestWith(`--initial-cluster=${members}`, "--initial-cluster-state=existing"),
  );
  expect(readdirSync(folder)).toEqual(["manifests"]);
});

it("starts no member without data whose manifest has no list to replace", () => {
  stop(manifestWith());
  askToJoin();
  expect(start()).toEqual({ status: 1, stderr: expect.stringContaining("has no line with --initial-cluster=") });
  expect([existsSync(placed), existsSync(bootstrap), readFileSync(stopped, "utf8")]).toEqual([
    false,
    true,
    manifestWith(),
  ]);
});

it("prefers a manifest that kubeadm has written since the stop", () => {
  stop(manifestWith(alone));
  writeFileSync(placed, manifestWith(alone, "--snapshot-count=5"));
  expect(start()).toEqual(succeeded);
  expect([readFileSync(placed, "utf8"), existsSync(stopped)]).toEqual([
    manifestWith(alone, "--snapshot-count=5"),
    false,
  ]);
});

it("fails without any manifest", () => {
  expect(start()).toEqual({ status: 1, stderr: expect.stringContaining(`there is no ${placed}`) });
});

it("records the start beside the pod's logs, and removes only that record on request", () => {
  const logs = join(podLogs, `kube-system_etcd-node_${"a".repeat(32)}`, "etcd");
  mkdirSync(logs, { recursive: true });
  stop(manifestWith(alone));
  expect(start()).toEqual(succeeded);
  expect(readdirSync(logs)).toEqual([".quorate-first-start"]);
  writeFileSync(join(logs, "0.log"), "a line\n");
  expect([act({ do: "forget-starts" }), act({ do: "forget-starts" })]).toEqual([succeeded, succeeded]);
  expect(readdirSync(logs)).toEqual(["0.log"]);
});
