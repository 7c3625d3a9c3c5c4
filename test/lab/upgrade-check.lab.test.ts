/** `upgrade --check` on other people's hosts. */
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import type { UpgradeCheck } from "../../src/index.ts";
import { etcdFolder } from "../support/etcd-binaries.ts";
import { untilServing } from "../harness/etcdctl.ts";
import { project } from "./folders.ts";
import { said } from "./operator.ts";
import { SetUpCluster } from "./set-ups/cluster.ts";
import { kubespray } from "./set-ups/on-hosts.ts";

const cluster = await SetUpCluster.of(kubespray);
afterAll(() => cluster.destroy());

test("over SSH, it tries each member, names the environment file, and changes none of the owner's files", async () => {
  await cluster.editAndRestart("enable-v2", "true");
  await untilServing(cluster);
  const before = await cluster.ownersFiles();
  const hosts = cluster.lab.hosts.flatMap(({ address }) => ["--ssh", `root@${address}`]);
  const argv = [process.execPath, join(project, "dist/cli/main.js"), "upgrade", "--check", "--json", ...hosts];
  const env = { XDG_STATE_HOME: cluster.operatorHome, PATH: `${etcdFolder("3.6.16")}:${process.env["PATH"]}` };
  const ended = await cluster.lab.run(argv, { cwd: cluster.operatorHome, env });
  expect(ended.code, said(ended)).toBe(3);

  const { obstacles, members, unseen, warnings } = JSON.parse(ended.stdout) as UpgradeCheck;
  expect([obstacles.map(({ id }) => id), unseen], said(ended)).toEqual([["gate-3.6", "v2-api"], []]);
  expect(warnings.map(({ what }) => what).join(), "real peers have tried the certificates").not.toContain("by rules");
  expect(obstacles[1]?.next).toContain("remove ETCD_ENABLE_V2 in /etc/etcd.env");
  expect(obstacles[1]?.commands).toContainEqual(["systemctl", "restart", "etcd"]);
  expect(members.map(({ read }) => read.join())).toEqual(cluster.members.map(() => "status,settings,database,WAL"));
  expect(await cluster.ownersFiles()).toEqual(before);
});
