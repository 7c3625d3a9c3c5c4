/** Which `config` and `initialize` of Patroni a real etcd has after a restore. */
import { execFileSync } from "node:child_process";
import { renameSync } from "node:fs";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { open } from "../../src/index.ts";
import { needProgram } from "../support/programs.ts";
import { clientOptions } from "../workload/child.ts";
import { valueAt, advisedIn, lineOfType } from "./leases.ts";
import { patroniKeys } from "./sample-keys.ts";
import { LocalCluster } from "../harness/local/cluster.ts";

const curl = needProgram("curl");
const slow = { timeout: 600_000 };
const old = [patroniKeys["config"], patroniKeys["initialize"]];
const config = '{"ttl":60,"loop_wait":10,"retry_timeout":10}';
const systemId = "7554893012345678901";

async function start(version: string, settings?: Record<string, string>): Promise<LocalCluster> {
  const etcd = new LocalCluster(version);
  onTestFinished(() => etcd.leave(), slow.timeout);
  await etcd.start(settings);
  await etcd.etcdctl("put", "/pg/config", `${patroniKeys["config"]}`);
  await etcd.etcdctl("put", "/pg/status", `${patroniKeys["status"]}`);
  return etcd;
}

const valuesIn = (etcd: LocalCluster): Promise<string[]> =>
  Promise.all([valueAt(etcd, "/pg/config"), valueAt(etcd, "/pg/initialize")]);

test("present values outlast two restores, and the printed commands bring the old ones back", slow, async () => {
  const etcd = await start("3.6.16");
  await etcd.etcdctl("put", "/pg/initialize", `${patroniKeys["initialize"]}`);
  await etcd.must("backup");
  await etcd.etcdctl("put", "/pg/config", config);
  await etcd.etcdctl("put", "/pg/initialize", systemId);
  await etcd.must("restore", "--yes");
  renameSync(join(etcd.folder, ".quorate/trial/backups"), join(etcd.folder, "moved backups"));
  const { stdout } = await etcd.must("restore", "--yes", "--vault", "moved backups", "--revision", "4");
  expect(await valuesIn(etcd)).toEqual([config, systemId]);
  expect(await valueAt(etcd, "/pg/status")).toBe("");
  await etcd.must("backup", "--vault", "later");
  for (const args of advisedIn(stdout)) await etcd.must(...args, "--yes");
  expect(await valuesIn(etcd)).toEqual(old);
});

test("a change before consent refuses, and new keys and those of the v2 API are kept", slow, async () => {
  const etcd = await start("3.4.23", { "enable-v2": "true" });
  const { endpoints, files } = clientOptions(await etcd.etcdctlVariables());
  const login = ["--silent", "--noproxy", "*", "--cacert", files!.ca, "--cert", files!.cert, "--key", files!.key];
  const v2 = (...args: readonly string[]): unknown =>
    JSON.parse(execFileSync(curl, [...login, `${endpoints[0]}/v2/keys/old/config`, ...args], { encoding: "utf8" }));
  v2("-XPUT", "--data-urlencode", `value=${patroniKeys["config"]}`);
  await etcd.must("backup");
  v2("-XPUT", "--data-urlencode", `value=${config}`);
  const cluster = await open(join(etcd.folder, "cluster.yaml"), { env: { ...process.env, ...etcd.env } });
  const confirm = (): Promise<boolean> => etcd.etcdctl("put", "/pg/initialize", systemId).then(() => true);
  await expect(cluster.restore({ confirm })).rejects.toMatchObject({ code: "E_REFUSED" });
  await etcd.must("restore", "--yes");
  expect(v2()).toMatchObject({ node: { value: config } });
  expect(await valueAt(etcd, "/pg/initialize")).toBe(systemId);
});

test("a file without a bump keeps them too; --exact and a stopped cluster warn", slow, async () => {
  const etcd = await start("3.7.3");
  await etcd.etcdctlAt("etcd-0", "get", "/pg/status");
  await etcd.etcdctlAt("etcd-0", "snapshot", "save", join(etcd.folder, "s.db"));
  await etcd.etcdctl("put", "/pg/config", config);
  await etcd.etcdctl("put", "/pg/initialize", systemId);
  const restore = ["restore", "--snapshot", "s.db", "--bump-revision", "0"];
  const { stdout } = await etcd.must(...restore, "--yes");
  expect(await valuesIn(etcd)).toEqual([config, systemId]);
  const planned = async (...flags: readonly string[]): Promise<unknown> =>
    lineOfType((await etcd.quorate(...restore, "--dry-run", "--json", ...flags)).stdout, "restore");
  const warned = { coordination: { definitions: [{ key: "/pg/config", gets: "old" }] } };
  expect(await planned("--exact")).toMatchObject(warned);
  await etcd.must(...advisedIn(stdout).flat(), "--yes");
  expect(await valueAt(etcd, "/pg/config")).toBe(patroniKeys["config"]);
  await etcd.must("stop", "--yes");
  expect(await planned()).toMatchObject(warned);
});
