/** The proof that a voter applies a proposal, on every minor version, with authentication and under NOSPACE. */
import { expect, onTestFinished, test } from "vitest";
import type { Cluster } from "../../src/adapters/etcd/cluster.ts";
import { openCluster } from "../../src/adapters/etcd/grpc-cluster.ts";
import { Secret } from "../../src/base/errors/secret.ts";
import type { Observation } from "../../src/engine/observe/observation.ts";
import { observeEndpoint } from "../../src/engine/observe/observe.ts";
import { withStalled } from "../../src/engine/observe/proposals.ts";
import { sampleSpec } from "../fake/sample-spec.ts";
import { HandCluster } from "../upgrade-check/by-hand.ts";

test.each(["3.4.23", "3.5.30", "3.5.35", "3.6.16", "3.7.3"])(
  "etcd %s applies a proposal of root and of a user without rights, also when it is full, and no key changes",
  async (version) => {
    const hand = await HandCluster.start({ version, flags: { "quota-backend-bytes": "100000" } });
    const { url } = hand.first;
    for (const name of ["root", "reader"]) await hand.insist("user", "add", `${name}:secret`);
    await hand.insist("auth", "enable");
    const refused = await hand.etcdctl("put", "large", "x".repeat(110_000), "--user=root:secret");
    expect(refused.stderr).toContain("database space exceeded");

    function openAs(name: string): Cluster {
      const cluster = openCluster({ tls: async () => undefined, userLogin: { name, password: new Secret("secret") } });
      onTestFinished(() => cluster.close());
      return cluster;
    }
    // Some versions give their status only to root.
    const member = openAs("root").member(url);
    for (const name of ["root", "reader"]) {
      const cluster = openAs(name);
      // A login may be a proposal too.
      await cluster.member(url).proveQuorum(5_000);
      const etcd = { a: { ...(await observeEndpoint(member)), url } };
      const before = await member.status(5_000);
      const observation: Observation = { at: 0, hosts: {}, trust: {}, etcd };
      const { stalled } = await withStalled(sampleSpec({ members: 1 }), cluster, observation);
      const after = await member.status(5_000);
      expect([name, stalled, after.raftIndex > before.raftIndex, after.revision]).toEqual([
        name,
        [],
        true,
        before.revision,
      ]);
    }
  },
);
