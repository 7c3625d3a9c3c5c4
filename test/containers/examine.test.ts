/** doctor reads the volume of each member that does not serve, and knows a pod that has no node. */
import { expect, test } from "vitest";
import type { Host } from "../../src/adapters/host/host.ts";
import { QuorateError } from "../../src/base/errors/errors.ts";
import type { Container, ContainerState } from "../../src/adapters/host/places/container/container.ts";
import type { MemberEvidence } from "../../src/engine/diagnosis/evidence/cluster-evidence.ts";
import { examineContainers } from "../../src/jobs/doctor/examine-containers.ts";
import { connectionOf } from "../../src/jobs/connect/workload/connection.ts";
import { readStart } from "../../src/jobs/connect/workload/read-start.ts";
import { pod } from "./found.ts";

function unused(): never {
  throw new Error("an examination does not call this");
}

async function examine(
  state: Partial<ContainerState>,
  api?: MemberEvidence["api"],
  found: Parameters<typeof pod>[1] = {},
  mayBeUnfinished = false,
): ReturnType<typeof examineContainers> {
  const starts = [await readStart(pod("etcd-0", { volumes: [], ...found }))] as const;
  const { workload } = await connectionOf({ name: "etcd", starts }, {}, { HOME: "/home/me" });
  const container: Container = {
    state: async () => ({ state: "running", restarts: 0, notes: [], memoryLimitBytes: undefined, ...state }),
    readLog: async () => [],
    readEvents: async () => [],
    stop: unused,
    start: unused,
    routeTo: unused,
  };
  const asking = Promise.resolve({ members: [{ name: "etcd-0", api }] });
  return examineContainers(workload, {
    containers: { of: () => container, openHost: unused },
    sinceMs: 1,
    now: 0,
    asking,
    mayBeUnfinished,
  });
}

test.each([
  ["deadline", true],
  ["tls", false],
])("after a failure of the kind %s, the data of a running member is asked for: %s", async (kind, isAsked) => {
  const { sources } = await examine({}, { state: "silent", url: "https://etcd-0:2379", why: "no status", kind });
  expect(sources.some((source) => source.kind === "data")).toBe(isAsked);
});

test("after a restore that has failed, the volume of a member that runs is asked for its record", async () => {
  const { sources } = await examine(
    {},
    { state: "silent", url: "https://etcd-0:2379", why: "no CA", kind: "tls" },
    {},
    true,
  );
  expect(sources.map(({ kind }) => kind)).toContain("data");
});

test("a pod that no node takes has no host that could be reached", async () => {
  const { members } = await examine({ state: "starting", whyUnscheduled: "0/2 nodes are available" });
  expect(members[0]?.host).toEqual({ state: "unreachable", why: "no node takes its pod: 0/2 nodes are available" });
});

test("the evidence says whether a member's settings are in a configuration file", async () => {
  const withFile = { command: ["etcd", "--config-file=/etc/etcd.yml"], readFile: async () => "name: etcd-0" };
  expect((await examine({}, undefined, withFile)).members[0]?.configFile).toEqual({});
  expect((await examine({})).members[0]?.configFile).toBeUndefined();
});

test.each([
  [["etcd-1", "etcd-2"], true, ["etcd-0", "etcd-1", "etcd-2"]],
  [["etcd-1", "etcd-2"], false, ["etcd-1", "etcd-2"]],
  [["etcd-2"], true, ["etcd-2"]],
])("with %j crashed and a repair to follow (%s), helpers start for %j", async (crashed, isForRepair, expected) => {
  const startOf = (name: string) => readStart(pod(name, { command: ["etcd", `--name=${name}`, "--data-dir=/data"] }));
  const starts = await Promise.all([startOf("etcd-0"), startOf("etcd-1"), startOf("etcd-2")]);
  const { workload } = await connectionOf({ name: "etcd", starts }, {}, { HOME: "/home/me" });
  const of = (name: string) =>
    ({
      state: async () => ({ state: crashed.includes(name) ? "failed" : "running", restarts: 0, notes: [] }),
      readLog: async () => [],
      readEvents: async () => [],
    }) as unknown as Container;
  const opened: string[] = [];
  function openHost(name: string): Host {
    opened.push(name);
    const error = new QuorateError("E_CONTAINER", "no room");
    return { observe: async () => ({ reach: "unreachable", error }), close: async () => {} } as unknown as Host;
  }
  await examineContainers(workload, { containers: { of, openHost }, sinceMs: 1, now: 0, isForRepair });
  expect(opened.sort()).toEqual(expected);
});
