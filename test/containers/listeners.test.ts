import { expect, test } from "vitest";
import { podRouteTo } from "../../src/adapters/host/places/container/listeners.ts";
import { metricsListenersOf } from "../../src/cluster-file/metrics-urls.ts";
import { membersOf } from "../../src/jobs/connect/workload/members.ts";
import { readStart } from "../../src/jobs/connect/workload/read-start.ts";
import { pod } from "./found.ts";

test.each([
  ["http://0.0.0.0:2379", "0.0.0.0", ["forward", "forward", "forward"]],
  ["http://10.244.0.5:2379,http://127.0.0.1:2379", "10.244.0.5", ["forward", "none", "none"]],
  ["http://10.244.0.5:2379", "10.244.0.5", ["relay", "none", "relay"]],
])("a pod with clients at %s, and peers and HTTP at %s, is reached by %j", async (clients, host, routes) => {
  const flags = [`--listen-peer-urls=http://${host}:2380`, `--listen-client-http-urls=http://${host}:2382`];
  const members = membersOf([
    await readStart(pod("kv-0", { command: ["etcd", `--listen-client-urls=${clients}`, ...flags] })),
  ]);
  expect(members.flatMap((member) => [2379, 2380, 2382].map((port) => podRouteTo(member, port)))).toEqual(routes);
});

test("the metrics leave the client port only when HTTP has a port of its own", () => {
  const metrics = { "listen-metrics-urls": "unix:///run/metrics,http://0.0.0.0:2381" };
  expect(metricsListenersOf(metrics)).toEqual([]);
  expect(metricsListenersOf({ ...metrics, "listen-client-http-urls": "https://0.0.0.0:2382" })).toEqual([
    "http://0.0.0.0:2381",
    "https://0.0.0.0:2382",
  ]);
});
