import { expect, test } from "vitest";
import { unheardIn } from "../../src/engine/observe/unheard-peers.ts";

const reading = (role: string, senders: readonly string[]) =>
  new Map([
    ["etcd_server_is_leader", Number(role === "leader")],
    ["etcd_server_has_leader", Number(role !== "candidate")],
    ...["0", "a", "b"].map(
      (id) => [`etcd_network_peer_received_bytes_total{From="${id}"}`, senders.includes(id) ? 90 : 30] as const,
    ),
  ]);

test.each([
  ["leader", ["0", "a"], 3_000, ["b"]],
  ["leader", ["0", "a"], 1_000, []],
  ["follower", ["0", "a"], 60_000, []],
  ["candidate", [], 3_000, ["a", "b"]],
  ["candidate", ["0"], 3_000, []],
  ["candidate", ["0", "a"], 11_000, ["b"]],
])("a %s that hears %j within %i ms misses %j", (role, senders, intervalMs, unheard) => {
  const traffic = { before: reading(role, []), after: reading(role, senders), intervalMs };
  expect(unheardIn([traffic], ["a", "b"])).toEqual(unheard);
});
