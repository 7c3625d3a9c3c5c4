/** Two grants of a role that begin at the same key, of which etcd can change only the first in place. */
import { expect, onTestFinished, test } from "vitest";
import { openCluster } from "../../src/adapters/etcd/grpc-cluster.ts";
import { putRole } from "../../src/engine/steps/put-role.ts";
import type { StepContext } from "../../src/engine/steps/step.ts";
import { realEtcd } from "../support/real-etcd.ts";

test(
  "a role loses the right to write when its second grant at a key becomes read",
  { tags: ["promise/no-secrets"] },
  async () => {
    const etcd = await realEtcd({ version: "3.5.30", tls: false });
    const cluster = openCluster({ tls: async () => undefined });
    onTestFinished(async () => void (await Promise.all([cluster.close(), etcd.remove()])));
    const context = { world: { cluster }, urlOf: () => etcd.members[0]?.clientUrl } as unknown as StepContext;
    async function put(...grants: string[]): Promise<unknown> {
      await putRole.run({ kind: "put-role", member: "m1", role: "app", grants, isNew: false }, context, undefined);
      const { perm } = JSON.parse((await etcd.etcdctl("role", "get", "app", "-w", "json")).stdout) as {
        perm: object[];
      };
      return perm;
    }
    const [key, prefix] = [{ key: btoa("/app/") }, { key: btoa("/app/"), range_end: btoa("/app0") }];
    expect(await put("read /app/", "readwrite /app/*")).toEqual([key, { ...prefix, permType: 2 }]);
    expect(await put("read /app/", "read /app/*")).toEqual([key, prefix]);
    await etcd.etcdctl("role", "grant-permission", "app", "write", "/app/", "--prefix");
    expect(await put("read /app/")).toEqual([key]);
  },
);
