/** etcd is set back to before the promotion of a standby cluster of real Patroni and PostgreSQL. */
import { expect, onTestFinished, test } from "vitest";
import { needClients } from "../recovery/real-clients.ts";
import { needProgram } from "../support/programs.ts";
import { advisedIn } from "./leases.ts";
import { eventually, PatroniNodes } from "./patroni-nodes.ts";
import { LocalCluster } from "../harness/local/cluster.ts";

needClients();
needProgram("pg_ctlcluster");
const timeout = 600_000;

test("a promoted standby cluster stays the primary, until the old config is asked for", { timeout }, async () => {
  const etcd = new LocalCluster("3.5.30", { hasAuth: false });
  const patroni = new PatroniNodes(etcd);
  onTestFinished(async ({ task }) => {
    if (task.result?.state === "fail") console.error(patroni.logs());
    await patroni.stop();
    await etcd.leave();
  }, timeout);
  await etcd.start();
  await patroni.startStandby({ ttl: 200, retry_timeout: 90 });
  await etcd.must("backup");
  await patroni.promoteStandby();
  await patroni.sql("p2", "insert into committed select generate_series(1, 50000)");

  let plan = "";
  await patroni.primariesDuring(async () => (plan = (await etcd.must("restore", "--yes")).stdout));
  expect(await patroni.key("config")).not.toContain("standby_cluster");
  expect([await patroni.roleOf("p2"), await patroni.rowsOn("p2")]).toEqual(["primary", 50_100]);

  expect(advisedIn(plan)).toHaveLength(1);
  await etcd.must(...advisedIn(plan).flat(), "--yes");
  await eventually(async () => (await patroni.roleOf("p2")) === "replica");
});
