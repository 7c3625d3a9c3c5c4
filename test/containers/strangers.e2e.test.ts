/** A real etcd at the address of a container that a script makes up. */
import { afterAll, beforeAll, expect, it, onTestFinished } from "vitest";
import type { MemberStatus } from "../../src/adapters/etcd/cluster.ts";
import { openCluster } from "../../src/adapters/etcd/grpc-cluster.ts";
import { findWorkload } from "../../src/jobs/connect/workload/find-workload.ts";
import { openWorkload } from "../../src/world/open-workload.ts";
import { realEtcd, type RealEtcd } from "../support/real-etcd.ts";
import { mockEngine } from "./mock-engine.ts";

let etcd: RealEtcd;

beforeAll(async () => {
  etcd = await realEtcd({ version: "3.5.30", tls: false, host: "127.0.0.7" });
});
afterAll(() => etcd.remove());

async function statusOf(name: string, peerUrl: string): Promise<MemberStatus> {
  const { clientUrl } = etcd.members[0]!;
  const urls = [`--listen-client-urls=${clientUrl}`, `--advertise-client-urls=${clientUrl}`];
  const env = mockEngine({ flags: [`--name=${name}`, `--initial-advertise-peer-urls=${peerUrl}`, ...urls] });
  const { workload } = await findWorkload({ container: ["kv"] }, { env });
  const opened = await openWorkload(workload!, undefined);
  const cluster = openCluster(opened.options);
  onTestFinished(() => cluster.close().finally(() => opened.close()));
  return cluster.member(clientUrl).status(10_000);
}

it("is asked at the one address of the host on which the container's member listens", async () => {
  const { name, peerUrl } = etcd.members[0]!;
  expect((await statusOf(name, peerUrl)).version).toBe("3.5.30");
});

it("is not asked in place of another member", async () => {
  const failure = { kind: "unreachable", message: expect.stringContaining("is not other") };
  await expect(statusOf("other", "http://127.0.0.8:2380")).rejects.toMatchObject(failure);
});
