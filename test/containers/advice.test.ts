/** Errors about members in containers advise commands that exist there, with the real names. */
import { expect, test } from "vitest";
import type { FoundContainer } from "../../src/adapters/host/host.js";
import { QuorateError } from "../../src/base/errors/errors.js";
import { specOfWorkload } from "../../src/cluster-file/workload-spec.js";
import { goalFor } from "../../src/engine/plan/goals/goals.js";
import { hazards } from "../../src/engine/plan/hazards.js";
import { noUpkeep } from "../../src/engine/plan/upkeep.js";
import { stopAll } from "../../src/engine/recovery/situation.js";
import { adviceFor, withAdviceFor } from "../../src/platforms/of-cluster.js";
import { clustersOf } from "../../src/use-cases/workload/clusters.js";
import { connectionOf } from "../../src/use-cases/workload/connection.js";
import { readStart } from "../../src/use-cases/workload/read-start.js";
import { observationOf } from "../plan/observed.js";
import { otherwise } from "../plan/world-of.js";
import { container, memberFlags, pod } from "./found.js";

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
