/** A container that runs, while its start script has not come to etcd. */
import { expect, test, vi } from "vitest";
import type { Workload } from "../../src/cluster-file/workload.ts";
import type { ClusterEvidence, MemberEvidence } from "../../src/engine/diagnosis/evidence/cluster-evidence.ts";
import { digestLines } from "../../src/engine/diagnosis/evidence/log/digest/digest-lines.ts";
import { processExited } from "../../src/engine/diagnosis/judges/ending/process-exited.ts";
import { runs } from "../../src/engine/diagnosis/judges/peers/member-state.ts";
import { examineContainers } from "../../src/jobs/doctor/examine-containers.ts";
import type { Containers } from "../../src/world/world.ts";
import { pod } from "./found.ts";

const said = (text: string) => `etcd 09:34:37.24 INFO  ==> ${text}`;
const setup = said("** Starting etcd setup **");
const start = said("** Starting etcd **");

test.each([
  ["waits in its setup", [setup, start, setup, said("Cluster is healthy")], "unknown", true],
  ["has started etcd", [setup, said("Cluster is healthy"), start], "running", false],
  ["is none", ['{"level":"info","msg":"ready to serve client requests"}'], "running", false],
])("with a script that %s", async (_, log, process, asksForData) => {
  const container = {
    state: async () => ({ state: "running", restarts: 0, notes: [] }),
    readLog: async () => log,
    readEvents: async () => [],
  };
  const containers = { of: () => container, openHost: vi.fn<() => never>() } as unknown as Containers;
  const workload = { members: [{ name: "etcd-1", place: pod("etcd-1").place, settings: {} }] } as unknown as Workload;
  const { members, sources } = await examineContainers(workload, { containers, sinceMs: 60_000, now: 0 });
  expect(members[0]?.host).toMatchObject({ process: { state: process } });
  expect(sources.some(({ kind }) => kind === "data")).toBe(asksForData);
});

test("the lines of a start script do not show that etcd runs", () => {
  const dials = { first: 0, last: 60_000 } as Parameters<typeof runs>[1];
  const withLog = { name: "etcd-1", log: { from: 0, to: 60_000, events: [] } };
  const host = { state: "reached", process: { state: "unknown" }, supervisor: { kind: "kubelet", state: "running" } };
  const members = [withLog, { ...withLog, host }] as unknown as MemberEvidence[];
  expect(members.map((member) => runs(member, dials))).toEqual([true, undefined]);
});

test("the script's last words are a finding only while the files show no damage", () => {
  const { log } = digestLines([setup, "etcd 09:35:37.24 ERROR ==> Timed out waiting"], { isLive: true, now: 0 });
  const findingsWith = (damage?: object) => {
    const members = [{ name: "etcd-1", log, data: { files: { damage, voters: [] } } }];
    return processExited.judge({
      at: 0,
      access: { kind: "files", flags: "" },
      sources: [],
      members,
    } as unknown as ClusterEvidence);
  };
  expect(findingsWith()).toHaveLength(1);
  expect(findingsWith({ part: "database" })).toEqual([]);
});
