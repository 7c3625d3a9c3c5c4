import { spawn } from "node:child_process";
import { afterAll, beforeAll, expect, onTestFinished, test } from "vitest";
import { Serving } from "../heal/serving.ts";
import { freePorts } from "../support/free-ports.ts";
import { harm } from "../harness/harms.ts";
import { ask, tokenIn } from "../web/served.ts";
import { LocalCluster } from "../harness/local/cluster.ts";
import { writePatroni } from "./leases.ts";

const etcd = new LocalCluster("3.5.30");
beforeAll(() => etcd.start());
afterAll(() => etcd.leave());

test("the page's plan for a lost quorum names the leader key that is left out", async () => {
  await writePatroni(etcd, "/pg/");
  await etcd.etcdctlAt("etcd-2", "get", "/pg/sync");
  await harm(etcd, "data removed", ["etcd-0", "etcd-1"]);
  const [port] = await freePorts(1);
  const argv = [etcd.main, "serve", "--listen", `127.0.0.1:${port}`];
  const serving = new Serving(spawn(process.execPath, argv, { cwd: etcd.folder, env: etcd.env }));
  onTestFinished(() => serving.end());
  const url = `http://127.0.0.1:${port}/api/clusters/trial/fix/plan`;
  const plan = async (): Promise<string> =>
    (await ask(url, { token: tokenIn(etcd.folder, "operator"), body: {} })).text;
  await expect.poll(plan, { timeout: 120_000, interval: 1_000 }).toContain("left out  /pg/leader");
});
