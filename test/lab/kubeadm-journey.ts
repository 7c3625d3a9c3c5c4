/** quorate on the only node of a kubeadm cluster, without a file or SSH. */
import { expect } from "vitest";
import { untilLogged, type StaticPods } from "../harness/drivers/static-pods.ts";
import type { ClusterTest } from "../harness/fixture.ts";
import { harm } from "../harness/harms.ts";
import { said } from "../support/ended.ts";

const timeout = 900_000;

export function kubeadmJourney(test: ClusterTest<StaticPods>): void {
  test("finds the static pod, and says what root would add", async ({ cluster, place }) => {
    const [node] = place.nodes;
    cluster.terminal = await place.terminalOn(node);
    expect((await cluster.must("status")).stderr).toMatch(
      /^Cluster: the static pod of kubeadm \(member etcd-host0\) at https:/,
    );
    const asOps = "setpriv --reuid ops --regid ops --init-groups env HOME=/home/ops COLUMNS=10000";
    const examined = await node.exec(`${asOps} /opt/quorate/node /opt/quorate/dist/cli/main.js doctor --sample 0.5`);
    expect(said(examined)).toMatch(/^exit 1\n.*with sudo/s);
  });

  test(
    "recovers a damaged database, and ends with an API server that has every object",
    { timeout },
    async ({ cluster, place }) => {
      const [node] = place.nodes;
      cluster.terminal = await place.terminalOn(node);
      await place.create("kept");
      await harm(place, "database overwritten", [node.name]);
      await untilLogged(node, "invalid database");
      const ended = await cluster.fix("--name", "etcd");
      expect(said(ended)).toContain("the database of etcd-host0 is damaged");
      await place.expectEverywhere(["kept"]);
      await cluster.expectRepaired(ended);
    },
  );

  test(
    "a restore brings back the objects of the backup, and nothing later",
    { timeout },
    async ({ cluster, place }) => {
      cluster.terminal = await place.terminalOn(place.nodes[0]);
      await cluster.must("backup", "--vault", "/root/backups");
      await place.create("later");
      const ended = await cluster.run("restore", "--vault", "/root/backups", "--yes");
      await place.expectEverywhere(["kept"], ["later"]);
      await cluster.expectRepaired(ended);
    },
  );
}
