import { expect, test } from "vitest";
import type { Cluster, Member } from "../../src/adapters/etcd/cluster.ts";
import { withOrWithoutTls } from "../../src/adapters/etcd/with-or-without-tls.ts";

const refused = (): Promise<never> => Promise.reject(new Error("no TLS here"));

test("reads users without TLS, like everything else, from a member that still serves plaintext", async () => {
  const secure = { status: refused, alarms: refused, auth: { users: refused } };
  const plain = {
    status: () => Promise.resolve({}),
    alarms: () => Promise.resolve([]),
    auth: { users: () => Promise.resolve(["root"]) },
  };
  const members: Record<string, unknown> = { "https://a:2379": secure, "http://a:2379": plain };
  const cluster = { member: (url: string) => members[url] as Member } as Cluster;
  const member = withOrWithoutTls(cluster, new Map([["https://a:2379", "http://a:2379"]])).member("https://a:2379");
  expect(await member.alarms(1_000)).toEqual([]);
  expect(await member.auth.users(1_000)).toEqual(["root"]);
});
