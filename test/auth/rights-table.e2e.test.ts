/** The table of SECURITY.md: what each certificate of a cluster from `init` may do. etcdctl judges. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { parse } from "yaml";
import { said, type Ended } from "../support/ended.ts";
import { HandedCluster, run } from "../export/handed-cluster.ts";
import { etcdFolder, needNewestEtcd, newestVersions } from "../support/etcd-binaries.ts";
import { raiseAlarm, readsOnward, watchesOnward, type Holder } from "./past-roles.ts";

needNewestEtcd();

/** The columns of the second table. The first is about the versions whose roles hold. */
const versions = ["3.4.23", ...newestVersions] as const;

const page = readFileSync(new URL("../../SECURITY.md", import.meta.url), "utf8");

/** The rows of the table whose head begins with this cell: the first cell, and the others. */
function tableOf(head: string): [string, string[]][] {
  const lines = page
    .slice(page.indexOf(`| ${head} |`))
    .split("\n\n")[0]!
    .split("\n")
    .slice(2);
  return lines
    .map((line) => line.split(" | ").map((cell) => cell.replace(/^\| | \|$/g, "")))
    .map(([first, ...rest]) => [first!, rest]);
}

const secret = "/registry/secrets/default/token";
const isRefusal = /permission denied|user (name )?not found|user name is empty/;

describe.each(versions.slice(0, -1))("etcd %s", { timeout: 240_000 }, (version) => {
  testTables(version);
});
describe.each(versions.slice(-1))("etcd %s", { tags: ["promise/rights"], timeout: 240_000 }, (version) => {
  testTables(version);
});

function testTables(version: (typeof versions)[number]): void {
  const cluster = new HandedCluster(version);
  const records = (...path: string[]): string => cluster.at(".quorate", "trial", ...path);
  const pair = (directory: string, name: string): string[] => [
    `--cert=${join(directory, `${name}.pem`)}`,
    `--key=${join(directory, `${name}-key.pem`)}`,
  ];
  const ofPatroni = (): string[] => {
    const { etcd3 } = parse(readFileSync(cluster.at("patroni/patroni-etcd.yml"), "utf8"));
    return [...pair(cluster.at("patroni"), "patroni"), `--user=${etcd3.username}:${etcd3.password}`];
  };
  const root = () => pair(records("pki/client/live"), "root");
  /** By the first cell of its row: every login of that kind, and the key that it must be able to write. */
  const holders: Record<string, { logins: () => string[][]; own?: string }> = {
    "quorate's own": { logins: () => [root()] },
    "`export kubeadm`, `export kube-apiserver`": {
      logins: () => ["kubeadm", "kube-apiserver"].map((client) => pair(cluster.at(client), client)),
    },
    "`export flannel`": {
      logins: () => [pair(cluster.at("flannel"), "flannel")],
      own: "/kubernetes/network/subnets/a",
    },
    "`export patroni`, with its password": { logins: () => [ofPatroni()], own: "/service/orders/leader" },
    "`export patroni`, without its password": { logins: () => [pair(cluster.at("patroni"), "patroni")] },
    "`export prometheus`": { logins: () => [pair(cluster.at("monitoring/prometheus-scraper-trial"), "client")] },
    "`certs issue --grant`": { logins: () => [pair(cluster.at("app"), "app")], own: "/app/a" },
    "`certs issue --role root`": { logins: () => [pair(cluster.at("admin"), "admin")] },
    "`certs issue`": { logins: () => [pair(cluster.at("plain"), "plain")] },
    "a member's, for clients and for peers": {
      logins: () => ["server", "peer"].map((use) => pair(records("pki/members/etcd-0/live"), use)),
    },
    "quorate's probe of peer ports": { logins: () => [pair(records("pki/client/live"), "probe")] },
  };

  const etcdctl = (login: readonly string[], ...args: string[]): Promise<Ended> =>
    run(join(etcdFolder(version), "etcdctl"), [
      `--endpoints=${cluster.url}`,
      `--cacert=${records("pki/client/live/ca.pem")}`,
      ...login,
      ...args,
    ]);

  /** Any failure but a refusal fails the test, so that "no" is etcd's verdict on the user. */
  async function may(login: readonly string[], ...args: string[]): Promise<string> {
    const ended = await etcdctl(login, ...args);
    if (ended.code !== 0) expect(ended.stderr, said(ended)).toMatch(isRefusal);
    return ended.code === 0 ? "yes" : "no";
  }

  beforeAll(async () => {
    await cluster.start();
    expect((await etcdctl(root(), "put", secret, "hidden")).code).toBe(0);
    for (const client of ["kubeadm", "kube-apiserver", "flannel", "prometheus"]) await cluster.must("export", client);
    await cluster.must("export", "patroni", "--scope", "orders");
    await cluster.must("certs", "issue", "app", "--grant", "readwrite /app/*", "--out", "app");
    await cluster.must("certs", "issue", "admin", "--role", "root", "--out", "admin");
    await cluster.must("certs", "issue", "plain", "--out", "plain");
  }, 240_000);
  afterAll(() => cluster.leave());

  test("the page has a row for each certificate, and the file says what etcd has", async () => {
    expect(tableOf("certificate").map(([first]) => first)).toEqual(Object.keys(holders));
    expect(await cluster.json("plan")).toMatchObject({ stages: [] });
  });

  const rows = version === "3.4.23" ? [] : tableOf("certificate");

  function holderOf(login: readonly string[]): Holder {
    const flag = (name: string) => login.find((word) => word.startsWith(`--${name}=`))?.slice(name.length + 3);
    const read = (path = ""): string => readFileSync(path, "utf8");
    const [user, password] = flag("user")?.split(":") ?? [];
    const pems = { ca: read(records("pki/client/live/ca.pem")), cert: read(flag("cert")), key: read(flag("key")) };
    return { url: cluster.url, ...pems, login: user && password ? { user, password } : undefined };
  }

  test.each(rows)("%s: %j", async (holder, cells) => {
    const [id, , , peerUrl] = (await etcdctl(root(), "member", "list")).stdout.split(", ");
    const { logins, own } = holders[holder]!;
    for (const login of logins()) {
      expect([
        await may(login, "get", secret),
        await may(login, "put", "/service/other/leader", "x"),
        await may(login, "snapshot", "save", cluster.at("snapshot.db")),
        await may(login, "member", "update", id!, `--peer-urls=${peerUrl}`),
      ]).toEqual(cells);
      if (own !== undefined) expect(await may(login, "put", own, "x")).toBe("yes");
      expect(await watchesOnward(holderOf(login), own ?? "/", "hidden")).toBe(cells[0] === "yes");
      expect(await readsOnward(holderOf(login), own ?? "/", "hidden")).toBe(false);
    }
  });

  const column = versions.indexOf(version);
  test.each(tableOf("etcdctl"))("a certificate without a user: %s", async (command, cells) => {
    const revision = String(JSON.parse((await etcdctl(root(), "put", "a", "b", "-w", "json")).stdout).header.revision);
    const words = command.replaceAll("`", "").replace("REVISION", revision).split(" ");
    expect(await may(pair(cluster.at("plain"), "plain"), ...words)).toBe(cells[column]);
  });

  test.each(rows)("under an alarm, %s: %j", async (holder, [reads, writes]) => {
    await raiseAlarm(holderOf(root()));
    expect((await etcdctl(root(), "alarm", "list")).stdout).toContain("NOSPACE");
    for (const login of holders[holder]!.logins())
      expect([await may(login, "get", secret), await may(login, "del", secret)]).toEqual([reads, writes]);
  });
}
