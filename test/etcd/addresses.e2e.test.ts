import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { openClient } from "../etcd-client/client.ts";
import type { Cluster } from "../../src/adapters/etcd/cluster.ts";
import { openCluster } from "../../src/adapters/etcd/grpc-cluster.ts";
import { realEtcd, type RealEtcd } from "../support/real-etcd.ts";
import { until } from "../support/until.ts";

/** An IPv4 address (an IP SAN), an IPv6 address, and a host name (a DNS SAN); with and without TLS. */
describe.each([
  ["127.0.0.1", true],
  ["::1", true],
  ["localhost", true],
  ["127.0.0.1", false],
  ["::1", false],
])("a member at %s, TLS %s", (host, tls) => {
  let etcd: RealEtcd;
  let cluster: Cluster;

  beforeAll(async () => {
    etcd = await realEtcd({ version: "3.5.30", host, tls });
    cluster = openCluster({ tls: async () => etcd.tls });
  });
  afterAll(async () => {
    await cluster?.close();
    await etcd?.remove();
  });

  it("is reachable on both listeners", async () => {
    const [member] = etcd.members;
    await cluster.member(member?.clientUrl ?? "").proveQuorum(5000);
    expect(await cluster.peerServes(member?.peerUrl ?? "", 5000)).toBe(true);
    const { members } = await cluster.member(member?.clientUrl ?? "").memberList(5000);
    expect(members[0]).toMatchObject({ clientUrls: [member?.clientUrl], peerUrls: [member?.peerUrl] });
  });

  it("does not close the connection because of frequent keepalive probes", async () => {
    const quick = { connect: 60_000, keepalive: 30, answer: 5000 };
    const client = openClient(etcd.members[0]?.clientUrl ?? "", { tls: async () => etcd.tls, timeouts: quick });
    const interruptions: unknown[] = [];
    const controller = new AbortController();
    const { header } = await client.kv.put("quiet", "1");
    let received = 0;
    const watching = (async () => {
      const options = {
        startRevision: header?.revision ?? 0n,
        signal: controller.signal,
        onInterruption: (why: unknown) => interruptions.push(why),
      };
      for await (const { events } of client.watch("quiet", options)) received += events.length;
    })();
    await until(() => received === 1);
    // About sixty keepalive probes on an idle stream. As PINGs they would be too many: etcd allows one in five seconds.
    await new Promise((resolve) => setTimeout(resolve, 2000));
    await client.kv.put("quiet", "2");
    await until(() => received === 2);
    controller.abort();
    await watching;
    expect(interruptions).toEqual([]);
    await client.close();
  });
});
