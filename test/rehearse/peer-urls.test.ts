import { expect, test } from "vitest";
import { statusIn } from "../../src/adapters/etcd/member-state.ts";
import { StatusResponse } from "../../src/adapters/etcd/proto/rpc.ts";
import { specOfWorkload } from "../../src/cluster-file/workload-spec.ts";
import type { ServingEndpoint } from "../../src/engine/observe/observation.ts";
import { runTrials } from "../../src/jobs/run/preflight/trial.ts";
import { peerUrlTrials } from "../../src/jobs/run/preflight/try-plan.ts";
import { connectionOf } from "../../src/jobs/connect/workload/connection.ts";
import { readStart, type ContainerStart } from "../../src/jobs/connect/workload/read-start.ts";
import { memberFlags, pod } from "../containers/found.ts";

const startOf = (name: string): Promise<ContainerStart> =>
  readStart(pod(name, { command: memberFlags(name, ["a", "b"]) }));

test.each([
  ["http://a:2380", 1n, []],
  ["http://10.0.0.1:2380", 1n, ["E_ADOPT_LAYOUT"]],
  ["http://10.0.0.1:2380", 0n, []],
])("a pod with the URL http://a:2380 is listed at %s, and its leader is %s: %j", async (listed, leader, codes) => {
  const starts = [await startOf("a"), await startOf("b")] as const;
  const connection = await connectionOf({ name: "etcd", starts }, {}, { HOME: "/home/me" });
  const spec = specOfWorkload(connection, connection.workload, "/records");
  const status = statusIn(StatusResponse.create({ header: { memberId: 1n, clusterId: 9n }, leader }), 1);
  const members = [{ id: "1", name: "a", peerUrls: [listed], clientUrls: ["http://a:2379"], isLearner: false }];
  const a: ServingEndpoint = { state: "serving", status, listing: { clusterId: "9", members }, alarms: [] };
  const observation = { at: 0, hosts: {}, trust: {}, etcd: { a } };
  const { obstacles } = await runTrials(peerUrlTrials({ spec, observation }));
  expect(obstacles.map(({ code }) => code)).toEqual(codes);
});
