/** Errors about members in containers advise commands that exist there, with the real names. */
import { expect, test } from "vitest";
import type { FoundContainer } from "../../src/adapters/host/host.ts";
import { QuorateError } from "../../src/base/errors/errors.ts";
import { specOfWorkload } from "../../src/cluster-file/workload-spec.ts";
import { diagnose } from "../../src/engine/diagnosis/diagnose.ts";
import { accessTo } from "../../src/engine/diagnosis/evidence/access.ts";
import { repairFor } from "../../src/engine/diagnosis/repair.ts";
import { goalFor } from "../../src/engine/plan/goals/goals.ts";
import { hazards } from "../../src/engine/plan/hazards.ts";
import { noUpkeep } from "../../src/engine/plan/upkeep.ts";
import { deniedData } from "../../src/engine/recovery/denied-data.ts";
import { stopAll } from "../../src/engine/recovery/situation.ts";
import { adviceFor, originAt, withAdviceFor } from "../../src/platforms/of-cluster.ts";
import { clustersOf } from "../../src/jobs/connect/workload/clusters.ts";
import { connectionOf } from "../../src/jobs/connect/workload/connection.ts";
import { readStart } from "../../src/jobs/connect/workload/read-start.ts";
import { logOf } from "../doctor/sample-evidence.ts";
import { observationOf } from "../plan/observed.ts";
import { otherwise } from "../plan/world-of.ts";
import { container, memberFlags, pod } from "./found.ts";

async function specOf(found: FoundContainer[]) {
  const [cluster] = clustersOf(await Promise.all(found.map(readStart)));
  const connection = await connectionOf(cluster!, {}, { HOME: "/home/x" });
  return specOfWorkload(connection, connection.workload, "/records");
}

const pods = ["etcd-0", "etcd-1", "etcd-2"];
const podFlags = (name: string) =>
  memberFlags(name, pods).map((flag) => flag.replaceAll(/\/\/(etcd-\d):/g, "//$1.etcd:"));

test("a pod is restarted by its name, in its namespace", async () => {
  const spec = await specOf(pods.map((name) => pod(name, { command: podFlags(name) })));
  expect(adviceFor(spec, { kind: "restart", members: ["etcd-1"] }).commands).toEqual([
    ["kubectl", "-n", "shop", "delete", "pod", "etcd-1"],
  ]);
});

test("a pod is named although its peer URL has neither its name nor its namespace", async () => {
  const spec = await specOf(pods.map((name) => pod(name, { command: memberFlags(name, pods) })));
  expect(adviceFor(spec, { kind: "read-log", member: "etcd-1" }).commands).toEqual([
    ["kubectl", "-n", "shop", "logs", "--tail", "200", "etcd-1"],
  ]);
});

const onVolume = "docker run --rm --volumes-from shop-kv-1 busybox";
const up = "docker compose -p shop -f /srv/shop/compose.yaml up --detach --no-deps kv";

test.each([
  ["etcd:v3.5.30", "open /data/member/snap/db", "/data/member/snap/db", []],
  ["bitnami/etcd:3.5", "mkdir: cannot create directory '/data'", "/data", [`${onVolume} mkdir -p /data`]],
])("data of root under Compose and %s is given away on its volume", async (image, text, path, first) => {
  const project = { name: "shop", directory: "/srv/shop", files: ["/srv/shop/compose.yaml"], envFiles: [] };
  const engine = { program: "docker" } as const;
  const place = { kind: "engine", engine, container: "shop-kv-1", service: "kv", project, user: "1001" } as const;
  const spec = await specOf([container("a", { place, image, group: "shop", command: memberFlags("a", ["a"]) })]);
  const log = logOf({ kind: "permission-denied", text, fields: { path } });
  const member = { name: "a", settings: { "data-dir": "/data" }, origin: originAt(place), log };
  const [finding] = diagnose({ at: 0, access: accessTo(spec), sources: [], members: [member] }).findings;
  expect(finding?.commands.map((argv) => argv.join(" "))).toEqual([...first, `${onVolume} chown -R 1001 /data`, up]);
});

test.each([
  ["1001", "unreadable", "own-data"],
  ["1001:0", "member", "own-data"],
  ["1001", "empty", "none"],
  ["etcd", "unreadable", "none"],
  ["0", "member", "none"],
] as const)("for the user %s and a denied directory that is %s, the repair is %s", async (user, content, kind) => {
  const place = { kind: "engine", engine: { program: "docker" }, container: "a", user } as const;
  const spec = await specOf([container("a", { place, command: memberFlags("a", ["a"]) })]);
  const log = logOf({ kind: "permission-denied", text: "open /data/member", fields: { path: "/data/member" } });
  const member = { name: "a", data: { path: "/data", content }, origin: originAt(place), log };
  const evidence = { at: 0, access: { ...accessTo(spec), canRepair: true } as const, sources: [], members: [member] };
  expect(repairFor(diagnose(evidence), evidence)).toMatchObject({ kind, finding: { id: "permission-denied" } });
});

test.each([
  ["has exited", "no", { state: "stopped", restarts: 0 }, ["a"]],
  ["crash-loops", "no", { state: "running", restarts: 4 }, ["a"]],
  ["runs, and cannot be asked", "no", { state: "running", restarts: 0 }, undefined],
  ["serves", "yes", { state: "running", restarts: 4 }, undefined],
])("only a member that is down is stopped for its data's owner: it %s", async (_, serving, service, stopped) => {
  const place = { kind: "engine", engine: { program: "docker" }, container: "a", user: "1001" } as const;
  const spec = await specOf([container("a", { place, command: memberFlags("a", ["a"]) })]);
  const observation = { hosts: { a: { reach: "reachable", service, data: { kind: "denied", path: "/data" } } } };
  const facts = { members: { a: { serving, dataDenied: true } } };
  expect(deniedData({ spec, observation, facts } as never)?.members).toEqual(stopped);
});

test("containers are stopped by their engine, since `quorate stop` needs a cluster file", async () => {
  const names = ["a", "b"];
  const spec = await specOf(names.map((name) => container(name, { command: memberFlags(name, names) })));
  expect(adviceFor(spec, stopAll(spec)).commands).toEqual(names.map((name) => ["docker", "stop", name]));
});

const members = ["a", "b", "c"];
const words = ["--container", "a"];

async function namedSpec() {
  const spec = await specOf(members.map((name) => container(name, { command: memberFlags(name, members) })));
  return { ...spec, words };
}

test("a plan that is refused for missing data advises `rebuild`, since `up` needs a cluster file", async () => {
  const situation = {
    spec: await namedSpec(),
    members: "level; level (leads); stopped",
    of: { c: { data: "absent" } },
  } as const;
  const { request, facts } = otherwise(situation);
  const node = {
    manifest: "placed",
    hasKubelet: true,
    dataSince: undefined,
    markedAt: undefined,
    manifestCopies: [],
    controlPlane: [],
    apiServer: { ready: "unknown", why: "" },
  } as const;
  const observation = observationOf({ ...situation, hosts: { c: { node } } });
  expect(hazards({ ...request, request, facts, observation })).toMatchObject([
    { code: "E_DATA_LOST", severity: "refuse", commands: [["quorate", "rebuild", "c", ...words]] },
  ]);
});

test("a rebuild that leaves a learner advises `recover`", async () => {
  const { request, facts } = otherwise({
    spec: await namedSpec(),
    request: { upkeep: { ...noUpkeep, rebuild: "c" } },
    of: { c: { learner: true } },
  });
  expect(goalFor(request.spec, "rebuilt").unmetGoals?.(request, facts, false, facts)).toMatchObject([
    { code: "E_NOT_JOINED", commands: [["quorate", "recover", ...words]] },
  ]);
});

test("the error of a failed recovery advises only verbs that take containers", async () => {
  const error = new QuorateError("E_RECOVERY_CHECK", "a is not what was surveyed");
  withAdviceFor(await namedSpec(), error);
  expect(error.instructions.commands).toEqual([
    ["quorate", "recover", "--start-over", ...words],
    ["quorate", "restore", ...words],
  ]);
});
