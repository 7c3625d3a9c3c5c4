/**
 * Advice for pods that a connection file names.
 * @module-tag mocks
 * @module-tag slow
 */
import { expect, test, vi } from "vitest";
import type { Connection } from "../../src/cluster-file/connection.ts";
import { adviseOnRehearsals } from "../../src/engine/diagnosis/advice/rehearsals.ts";
import { accessTo } from "../../src/engine/diagnosis/evidence/access.ts";
import { siteOf } from "../../src/engine/diagnosis/site-of.ts";
import { withMembersFound } from "../../src/jobs/connect/workload/of-file.ts";
import { siteOfCluster } from "../../src/platforms/of-cluster.ts";
import { kubectl } from "../../src/platforms/statefulset/pods.ts";

vi.mock("../../src/jobs/connect/workload/find-workload.ts", () => {
  const place = { kind: "pod", kubectl: { context: "prod" }, namespace: "shop", pod: "etcd-0", container: "etcd" };
  const found = {
    name: "etcd",
    members: [],
    canRepair: true,
    words: ["--kube", "shop/etcd", "--context", "prod"],
    workload: { members: [{ name: "etcd-0", place, settings: {}, peer: { urls: [] } }] },
  };
  return { findWorkload: () => Promise.resolve(found) };
});

const ofFile: Connection = {
  name: "shop",
  members: [],
  file: "/srv/shop.yaml",
  sought: { kube: "shop/etcd", context: "prod" },
};

test("they are rehearsed through that file, which names their records and vaults", async () => {
  const connection = await withMembersFound(ofFile, { env: {} });
  expect(adviseOnRehearsals(connection, { now: 0, rehearsals: [], hasTestedBackup: true })).toMatchObject([
    { commands: [["quorate", "restore", "--rehearse", "-f", "/srv/shop.yaml"]] },
  ]);
});

test("kubectl gets the context of the file, in errors and in doctor's findings", async () => {
  const connection = await withMembersFound(ofFile, { env: {} });
  const ofEvidence = siteOf({ at: 0, access: accessTo(connection), sources: [], members: [] });
  for (const site of [siteOfCluster(connection), ofEvidence])
    expect(kubectl(site, "get", "pods").argv.slice(0, 3)).toEqual(["kubectl", "--context", "prod"]);
});
