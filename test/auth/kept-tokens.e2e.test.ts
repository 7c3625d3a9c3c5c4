/**
 * curl keeps its token, as Patroni does. etcd must refuse it after a repair: a client that waits never logs in again.
 * @module-tag promise/logins-go-on
 */
import { execFile } from "node:child_process";
import { readFileSync, rmSync, utimesSync } from "node:fs";
import { join } from "node:path";
import { promisify } from "node:util";
import { afterAll, beforeAll, expect, test, vi } from "vitest";
import { parse } from "yaml";
import { harm } from "../harness/harms.ts";
import { LocalCluster } from "../harness/local/cluster.ts";

vi.setConfig({ testTimeout: 240_000, hookTimeout: 120_000 });

const cluster = new LocalCluster("3.5.30");
const exported = join(cluster.folder, "patroni");
const snapshot = join(cluster.folder, "early.db");

interface Exported {
  readonly hosts: readonly string[];
  readonly cacert: string;
  readonly cert: string;
  readonly key: string;
  readonly username: string;
  readonly password: string;
}

const settings = (): Exported =>
  (parse(readFileSync(join(exported, "patroni-etcd.yml"), "utf8")) as { etcd3: Exported }).etcd3;

async function post(path: string, body: object, token?: string): Promise<string> {
  const { hosts, cacert, cert, key } = settings();
  const tls = ["--cacert", cacert, "--cert", cert, "--key", key];
  const login = token === undefined ? [] : ["--header", `Authorization: ${token}`];
  const request = ["--data", JSON.stringify(body), `https://${hosts[0]}/v3/${path}`];
  const options = ["--silent", "--show-error", "--noproxy", "*", "--max-time", "20"];
  return (await promisify(execFile)("curl", [...options, ...tls, ...login, ...request])).stdout;
}

const put = (token: string): Promise<string> => post("kv/put", { key: btoa("/service/a"), value: btoa("1") }, token);

/** The login comes after so many entries that no repair reaches its index by its own requests. */
async function lateToken(): Promise<string> {
  await cluster.withClient(({ kv }) => Promise.all(Array.from({ length: 300 }, () => kv.put("counter", "1"))));
  const { username: name, password } = settings();
  const { token } = JSON.parse(await post("auth/authenticate", { name, password })) as { token: string };
  expect(await put(token)).toContain('"revision"');
  return token;
}

async function expectRefusal(token: string): Promise<void> {
  expect(await put(token)).toContain("invalid auth token");
  const printed = await cluster.etcdctl("endpoint", "status", "-w", "json");
  const [first] = JSON.parse(printed) as { Status: { header: { revision: number }; raftIndex: number } }[];
  expect(first!.Status.header.revision - first!.Status.raftIndex).toBeGreaterThan(500_000_000);
}

beforeAll(async () => {
  await cluster.start();
  await cluster.must("export", "patroni", "--host-dir", exported);
  await cluster.must("backup");
  await cluster.etcdctlAt("etcd-0", "snapshot", "save", snapshot);
});
afterAll(() => cluster.leave());

test("a restore", async () => {
  const token = await lateToken();
  await cluster.must("restore", "--yes");
  await expectRefusal(token);
});

test("a recovery from a member that has missed the login", async () => {
  await cluster.stopMember("etcd-2");
  const token = await lateToken();
  await harm(cluster, "data removed", ["etcd-0", "etcd-1"]);
  await cluster.must("recover", "--yes", "--name", "trial");
  await expectRefusal(token);
});

test("a restore of the early data from a new file, when no member and no record of a repair is left", async () => {
  const token = await lateToken();
  await cluster.must("stop", "--yes");
  const state = join(cluster.folder, ".quorate", "trial");
  for (const name of ["members", "formed.json", "backups"]) rmSync(join(state, name), { recursive: true });
  utimesSync(snapshot, new Date(), new Date());
  await cluster.must("restore", "--snapshot", snapshot, "--yes");
  await expectRefusal(token);
});
