/** Drills on other people's units and containers, without a cluster file. */
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { keysOf, memberList, putKeys } from "../harness/etcdctl.ts";
import { expectNoTraces, verdictsIn } from "./drill-traces.ts";
import { said } from "./operator.ts";
import { SetUpCluster } from "./set-ups/cluster.ts";
import { dockerRun } from "./set-ups/in-containers.ts";
import { tutorial } from "./set-ups/on-hosts.ts";
import { Shell } from "./set-ups/shell.ts";

describe.each([
  ["the tutorial's unit", tutorial],
  ["containers of `docker run`", dockerRun],
])("%s", (_, setUp) => {
  let cluster: SetUpCluster;
  beforeAll(async () => {
    cluster = await SetUpCluster.of(setUp);
  });
  afterAll(() => cluster.destroy());

  test.each(["kill-leader", "freeze-leader", "isolate-follower", "lose-data"])("holds in %s", async (fault) => {
    const shell = Shell.ofOperator(cluster);
    const keys = await putKeys(cluster, cluster.memberAt(0), fault, 3);
    const { cluster: name } = JSON.parse((await shell.quorate("drills", "--json")).stdout);
    const ended = await shell.quorate("drill", fault, "--yes", "--name", name, "--json");
    expect(verdictsIn(ended.stdout), said(ended).slice(-3_000)).toEqual([`${fault}: held`]);
    await expectNoTraces(cluster.lab.hosts);
    expect((await memberList(cluster, cluster.memberAt(0))).filter(({ isLearner }) => !isLearner)).toHaveLength(3);
    for (const member of cluster.members) expect(await keysOf(cluster, member)).toMatchObject(keys);
  });
});
