/** Earlier releases bump the revision and let the members join behind the fence. */
import { beforeAll, expect, onTestFinished, test } from "vitest";
import { ReleasedCluster } from "../releases/released-cluster.ts";
import { buildReleases, releases } from "../releases/releases.ts";
import { harm } from "../harness/harms.ts";
import { recover } from "./broken-cluster.ts";

beforeAll(() => buildReleases());

test("a recovery that a release has left behind the fence, before its bump, is finished", async () => {
  const cluster = new ReleasedCluster(releases[1]!);
  onTestFinished(() => cluster.leave());
  await cluster.initByRelease();
  await cluster.releasedMust("up", "--yes");
  await cluster.etcdctl("put", "kept", "value");
  const before = await cluster.content();
  for (const name of ["etcd-1", "etcd-2", "etcd-0"]) await cluster.stopMember(name);
  await harm(cluster, "data removed", ["etcd-1", "etcd-2"]);
  await cluster.releasedUntil("check-survivor", ...recover);
  expect((await cluster.must("recover", "--yes")).stdout).toContain("It is continued.");
  expect(await cluster.content()).toEqual(before);
  await expect(cluster.etcdctl("get", "kept", "--rev", "2")).rejects.toThrow(/compacted/);
  await cluster.must("plan");
});
