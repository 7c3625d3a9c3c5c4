/** A member that denies its status to this user is not down, but no plan can include it. */
import { expect, test } from "vitest";
import { advise } from "../../src/engine/diagnosis/advice/advise.ts";
import { EtcdError, type Cluster, type Member } from "../../src/adapters/etcd/cluster.ts";
import { proveHealth } from "../../src/engine/observe/health.ts";
import { observeEndpoint } from "../../src/engine/observe/observe.ts";
import { deniedHazards } from "../../src/engine/plan/hazards/auth.ts";
import type { HazardContext } from "../../src/engine/plan/hazards.ts";
import { healthyCluster } from "../advise/healthy-cluster.ts";

const failing = (status: number): Member => {
  const fail = (): Promise<never> => Promise.reject(new EtcdError("status", "etcdserver: no", status));
  return { status: fail, memberList: fail, alarms: fail } as unknown as Member;
};

test.each([
  [3, "denied"],
  [7, "denied"],
  [16, "denied"],
  [14, "silent"],
  [4, "silent"],
])("reads gRPC status %i as %s", async (status, state) => {
  expect(await observeEndpoint(failing(status))).toMatchObject({ state, why: "etcdserver: no" });
});

test("refuses to plan while a member denies its status", () => {
  const context = (etcd: object): HazardContext => ({ observation: { etcd } }) as unknown as HazardContext;
  expect(deniedHazards(context({ m0: { state: "denied", why: "permission denied" } }))).toMatchObject([
    { code: "E_AUTH_REFUSED", severity: "refuse" },
  ]);
  expect(deniedHazards(context({ m0: { state: "silent", why: "away", kind: "refused" } }))).toEqual([]);
});

test("advice reports a missing permission, not a failed member", () => {
  const denied = healthyCluster((member) => ({
    ...{ ...member, api: "unknown", silence: "permission denied", alarms: [], status: undefined },
  }));
  const reported = advise(denied);
  expect(reported.filter(({ severity }) => severity === "critical")).toEqual([]);
  expect(reported.find(({ id }) => id === "not-told")?.do).toContain("role root");
});

test("a member that gives its alarms only to root is healthy by its read, and the rest is said to be unchecked", async () => {
  const deny = (): Promise<never> => Promise.reject(new EtcdError("status", "etcdserver: permission denied", 7));
  const member = { connect: async () => undefined, proveQuorum: async () => ({ tookMilliseconds: 1 }) };
  const cluster = { member: () => ({ ...member, status: deny, alarms: deny }) } as unknown as Cluster;
  const health = await proveHealth({ members: [{ name: "m0", client: { url: "https://m0:2379" } }] }, cluster);
  expect(health).toMatchObject({ healthy: true, remarks: [expect.stringContaining("only reads were checked")] });
});
