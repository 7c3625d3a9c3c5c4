/**
 * Repairs on three nodes of kubeadm, without a cluster file.
 * @module-tag control-plane
 */
import { loseData, StaticPods, untilLogged } from "../harness/drivers/static-pods.ts";
import { makeLeader } from "../harness/etcdctl.ts";
import { testOn } from "../harness/fixture.ts";
import { harm } from "../harness/harms.ts";
import { needClients } from "../recovery/real-clients.ts";

needClients();
const test = testOn(() => StaticPods.boot());
const timeout = 900_000;

test(
  "a damaged database of a node that has joined is repaired on that node",
  { timeout },
  async ({ cluster, place }) => {
    const [, node] = place.nodes;
    cluster.terminal = await place.terminalOn(node);
    await place.create("before-damage");
    await harm(place, "database overwritten", [node.name]);
    await untilLogged(node, "invalid database");
    await place.create("during-damage");
    await cluster.write();
    const ended = await cluster.fix("--name", "etcd");
    await place.expectEverywhere(["before-damage", "during-damage"]);
    await cluster.expectRepaired(ended);
  },
);

test(
  "the first node, which has lost its data and bootstrapped an empty cluster, is repaired over ssh",
  { timeout },
  async ({ cluster, place }) => {
    const [first, , third] = place.nodes;
    await makeLeader(place, third.name);
    await place.create("before-loss");
    await loseData(first);
    // Its empty cluster has the IDs of the real one, so it crashes when the leader reaches it.
    await untilLogged(first, "is out of range");
    const ended = await cluster.fix(
      "--name",
      "etcd",
      ...place.nodes.flatMap(({ address }) => ["--ssh", `root@${address}`]),
    );
    await place.expectEverywhere(["before-damage", "during-damage", "before-loss"]);
    await cluster.expectRepaired(ended);
  },
);
