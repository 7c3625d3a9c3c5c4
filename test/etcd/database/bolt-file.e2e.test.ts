import { mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import type { Cluster, Member } from "../../../src/adapters/etcd/cluster.ts";
import { withBoltFile } from "../../../src/adapters/etcd/database/bolt-file.ts";
import { hashKvOf } from "../../../src/adapters/etcd/database/hash-kv.ts";
import { liveKeys } from "./live-keys.ts";
import { leasesIn } from "../../../src/adapters/etcd/database/leases.ts";
import { storeState } from "../../../src/adapters/etcd/database/mvcc.ts";
import { openCluster } from "../../../src/adapters/etcd/grpc-cluster.ts";
import { testedVersions } from "../../support/etcd-binaries.ts";
import { realEtcd, type RealEtcd } from "../../support/real-etcd.ts";

describe.each(testedVersions)("a database file of etcd %s", (version) => {
  let etcd: RealEtcd;
  let cluster: Cluster;
  let member: Member;
  let folder: string;
  let path: string;

  beforeAll(async () => {
    etcd = await realEtcd({ version, tls: false });
    cluster = openCluster({ tls: async () => undefined });
    member = cluster.member(etcd.members[0]?.clientUrl ?? "");
    const { kv, lease } = await member.keys();
    await lease.grant(900n, 7n);
    await Promise.all(Array.from({ length: 300 }, (_, n) => kv.put(`k${n % 200}`, "v".repeat(n * 40))));
    await kv.deleteRange("k1");
    await kv.put("leased", "", { lease: 7n });
    await kv.deleteRange("k2");
    await kv.compact(302n, { physical: true });
    await kv.put("k3", "last");
    folder = await mkdtemp(join(tmpdir(), "quorate-bolt-"));
    path = join(folder, "snapshot");
    await writeFile(path, member.snapshot());
  });
  afterAll(async () => {
    await cluster.close();
    await etcd.remove();
    await rm(folder, { recursive: true });
  });

  it("has the state, the keys, the leases and the hashes that etcd reports", async () => {
    const { raftAppliedIndex: consistentIndex } = await member.status(5000);
    const hashes = [(await member.hashKv(0n, 5000)).hash, (await member.hashKv(303n, 5000)).hash];
    withBoltFile(path, (file) => {
      file.check();
      expect(storeState(file)).toMatchObject({ revision: 305n, compactRevision: 302n, consistentIndex });
      expect([liveKeys(file).size, liveKeys(file, 303n).size]).toEqual([199, 200]);
      expect([...leasesIn(file)]).toEqual([[7n, 900n]]);
      expect([hashKvOf(file), hashKvOf(file, 303n)]).toEqual(hashes);
    });
  });

  it.each<[string, (bytes: Buffer) => Buffer]>([
    ["truncated", (bytes) => bytes.subarray(0, -5000)],
    ["not-a-database", (bytes) => bytes.fill(1, 60, 4160)],
    ["corrupt", (bytes) => bytes.fill(0, bytes.length >> 2, (bytes.length >> 2) * 3)],
  ])("is recognized as %s", async (damage, spoil) => {
    await writeFile(join(folder, damage), spoil(await readFile(path)));
    expect(() => withBoltFile(join(folder, damage), (file) => file.check())).toThrow(
      expect.objectContaining({ damage }),
    );
  });
});
