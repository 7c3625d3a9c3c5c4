/** etcd 3.4 adds no member while a voter is down, so the second damaged member must not keep the first from joining. */
import { afterAll, expect, test } from "vitest";
import { said } from "../support/ended.ts";
import { harm } from "../harness/harms.ts";
import { LocalCluster } from "../harness/local/cluster.ts";

const cluster = new LocalCluster("3.4.23", { members: ["etcd-0", "etcd-1", "etcd-2", "etcd-3", "etcd-4"] });
afterAll(() => cluster.leave());

test("one recover rebuilds two members of five", async () => {
  await cluster.start();
  await cluster.etcdctl("put", "/key", "kept");
  await harm(cluster, "database overwritten", ["etcd-1", "etcd-3"]);

  const repaired = await cluster.quorate("recover", "--yes");
  expect(repaired.code, said(repaired)).toBe(0);
  for (const index of [0, 1, 2, 3, 4])
    expect(await cluster.etcdctlAt(`etcd-${index}`, "get", "/key", "--print-value-only")).toBe("kept\n");
});
