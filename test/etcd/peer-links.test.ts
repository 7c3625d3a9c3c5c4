import { expect, it } from "vitest";
import { linksIn } from "../../src/adapters/etcd/peer-links.ts";

it("reads the peer connections of a member, and how often each was lost, from its metrics", () => {
  const metrics = [
    "# TYPE etcd_network_active_peers gauge",
    'etcd_network_active_peers{Local="618feeea05c030ae",Remote="727f8e6a0e54b9b4"} 1',
    'etcd_network_active_peers{Local="618feeea05c030ae",Remote="bdc54de886900cec"} 0',
    'etcd_network_disconnected_peers_total{Local="618feeea05c030ae",Remote="bdc54de886900cec"} 3',
    'etcd_network_peer_received_bytes_total{From="0"} 240',
  ].join("\n");
  expect(linksIn(metrics)).toEqual([
    { from: "618feeea05c030ae", to: "727f8e6a0e54b9b4", active: true, disconnects: 0 },
    { from: "618feeea05c030ae", to: "bdc54de886900cec", active: false, disconnects: 3 },
  ]);
  expect(linksIn("")).toEqual([]);
});
