/** The result of a repair says when clients must still wait for a readiness probe. */
import { expect, test } from "vitest";
import { QuorateError } from "../../src/base/errors/errors.ts";
import type { Connection } from "../../src/cluster-file/connection.ts";
import type { WorkloadMember } from "../../src/cluster-file/workload.ts";
import type { Problem } from "../../src/engine/plan/plan.ts";
import { unreadyPods } from "../../src/jobs/run/side-effects.ts";

const names = ["etcd-0", "etcd-1", "etcd-2"];

const memberOf = (name: string): WorkloadMember => ({
  name,
  place: { kind: "pod", kubectl: {}, namespace: "shop", pod: name, container: "etcd" },
  image: "etcd",
  settings: {},
  hasAllSettings: true,
  client: { urls: [`http://${name}:2379`], port: 2379 },
  peer: { urls: [`http://${name}:2380`], port: 2380 },
  storage: undefined,
});

const connection: Connection = {
  name: "etcd",
  members: [],
  words: ["--kube", "shop/etcd", "--context", "lab"],
  workload: { title: "", key: "etcd", members: names.map(memberOf), helperImage: "busybox", env: () => ({}) },
};

function problemsWith(...waits: readonly (number | undefined | "unread")[]): Promise<Problem[]> {
  return unreadyPods(connection, async (member) => {
    const readyInSeconds = waits[names.indexOf(member)];
    if (readyInSeconds === "unread") throw new QuorateError("E_CONTAINER", "kubectl has failed");
    return { readyInSeconds };
  });
}

test("while no pod is ready, the result has the shortest wait, and a command that waits for that pod", async () => {
  expect(await problemsWith(55, 40, undefined)).toMatchObject([
    {
      severity: "warn",
      message: expect.stringMatching(/must wait up to 40 s.*readiness probe/),
      next: expect.stringContaining("`kubectl --context lab -n shop wait --for=condition=Ready pod/etcd-1 "),
    },
  ]);
});

test.for([
  ["one pod is ready", [55, 0, 55]],
  ["the probe is about to pass", [10, 10, 10]],
  ["no pod runs", [undefined, undefined, undefined]],
  ["a pod cannot be read", [55, "unread", 55]],
] as const)("it says nothing when %s", async ([, waits]) => {
  expect(await problemsWith(...waits)).toEqual([]);
});
