/** Clusters that are set up unlike quorate's own: metrics apart from gRPC, logins by token, passwords without TLS. */
import { expect, onTestFinished, test } from "vitest";
import { quorate } from "../cli/memory-terminal.ts";
import { said } from "../support/ended.ts";
import { openClient } from "../etcd-client/client.ts";
import { freePorts } from "../support/free-ports.ts";
import { realEtcd, type RealEtcd } from "../support/real-etcd.ts";
import { until } from "../support/until.ts";
import { LocalCluster } from "../harness/local/cluster.ts";
import { etcdctlAs } from "../auth/as-user.ts";

async function started(args: readonly string[], start = true): Promise<RealEtcd> {
  const etcd = await realEtcd({ version: "3.5.30", tls: false, args, start });
  onTestFinished(() => etcd.remove());
  return etcd;
}

const run = ({ folder }: RealEtcd, line: string, env: Record<string, string> = {}) =>
  quorate(line.split(" "), { cwd: folder, env: { XDG_STATE_HOME: folder, ...env } });

test("the quota is read where the client port has only gRPC, as with k3s", async () => {
  const [http, metrics] = (await freePorts(2)).map((port) => `http://127.0.0.1:${port}`);
  const flags = [`--listen-client-http-urls=${http}`, `--listen-metrics-urls=${metrics}`];
  const etcd = await started([...flags, "--quota-backend-bytes=123456789"], false);
  etcd.members[0]!.start();
  await until(async () => (await etcd.etcdctl("endpoint", "health")).code === 0);
  const endpoints = `--endpoints ${etcd.members[0]!.clientUrl}`;
  expect((await run(etcd, `status --json ${endpoints}`)).out).not.toContain("123456789");
  expect((await run(etcd, `status --json ${endpoints} --listen-metrics-urls ${metrics}`)).out).toContain("123456789");
  expect((await run(etcd, `init ${endpoints} --listen-metrics-urls ${metrics}`)).code).toBe(0);
  expect((await run(etcd, "status --json")).out).toContain("123456789");
});

test("a token logs in, and is in no message", async () => {
  const etcd = await started([]);
  const url = etcd.members[0]!.clientUrl;
  for (const line of ["put a b", "user add root:pw", "user grant-role root root", "auth enable"])
    expect((await etcd.etcdctl(...line.split(" "))).code).toBe(0);
  const client = openClient(url, { tls: async () => undefined });
  const { token } = await client.auth.authenticate("root", "pw");
  await client.close();
  const line = `keys get a --endpoints ${url}`;
  expect((await run(etcd, line)).code).toBe(1);
  expect((await run(etcd, `${line} --auth-jwt-token ${token}`)).out).toBe("b");
  expect((await run(etcd, line, { ETCDCTL_AUTH_JWT_TOKEN: token })).out).toBe("b");
  const refused = await run(etcd, `compact --yes --endpoints ${url} --auth-jwt-token canary.1`);
  expect(refused.code).toBe(1);
  expect(refused.out + refused.err).not.toContain("canary");
});

test("a cluster file with passwords and without TLS is backed up and restored as ETCDCTL_USER", async () => {
  const cluster = new LocalCluster("3.5.30", { hasAuth: false });
  onTestFinished(() => cluster.leave());
  await cluster.prepare("tls: off");
  await cluster.must("up", "--yes");
  const root = { user: "root", password: "first" };
  const etcdctl = async (line: string): Promise<string> => {
    const { code, stdout, stderr } = await etcdctlAs(cluster, root, ...line.split(" "));
    expect(code, stderr).toBe(0);
    return stdout;
  };
  expect((await cluster.must("compact", "--yes")).stdout).toMatch(
    /no history before the revisions that are kept; --keep/,
  );
  for (const line of ["put a old", "user add root:first", "user grant-role root root", "auth enable"])
    await etcdctl(line);
  Object.assign(cluster.env, { ETCDCTL_USER: "root:first" });
  await cluster.must("backup");
  await etcdctl("put a new");
  await cluster.must("restore", "1", "--yes");
  expect(await etcdctl("get a --print-value-only")).toBe("old\n");

  await etcdctl("user add admin:one");
  await etcdctl("user grant-role admin root");
  await cluster.must("backup");
  await etcdctl("user delete admin");
  await etcdctl("user add admin:two");
  await etcdctl("user grant-role admin root");
  const refused = await cluster.quorate("restore", "--yes", "--user", "admin:two", "--auth-from-backup");
  expect([refused.code, said(refused)]).toEqual([1, expect.stringContaining("has another password")]);
  await cluster.must("restore", "--yes", "--user", "admin:two");
  expect((await etcdctlAs(cluster, { user: "admin", password: "two" }, "get", "a")).code).toBe(0);
});
