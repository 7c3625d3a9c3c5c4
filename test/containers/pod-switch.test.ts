/** The stop and the start of a pod under admission policies, and pods that their StatefulSet holds back. */
import { describe, expect, test } from "vitest";
import { kubectlFailure, type Kubectl } from "../../src/adapters/host/places/container/pod/kubectl.ts";
import type { Pod, StatefulSet } from "../../src/adapters/host/places/container/pod/objects.ts";
import { effectsOfHook, imageOf } from "../../src/adapters/host/places/container/pod/pod-state.ts";
import { PodSwitch } from "../../src/adapters/host/places/container/pod/pod-switch.ts";
import { hasRollout, podsOfSet, waitingPod } from "../../src/adapters/host/places/container/pod/stateful-set.ts";

const image = "example.org:5000/etcd:3.5.30";

/** @param admit gives the image that is stored, or undefined to refuse it */
function serverWith(admit: (image: string) => string | undefined) {
  let pod: Pod = { metadata: { name: "etcd-0" }, spec: { containers: [{ name: "etcd", image }] } };
  async function run(args: readonly string[]) {
    const patch = JSON.parse(args[2]!.slice("--patch=".length));
    const admitted = admit(patch.spec.containers[0].image);
    if (admitted === undefined) throw kubectlFailure("patch", "Error from server: denied:\n\npolicy: not this\n");
    const next = {
      metadata: { name: "etcd-0", ...patch.metadata },
      spec: { containers: [{ name: "etcd", image: admitted }] },
    };
    if (!args.includes("--dry-run=server")) pod = next;
    return JSON.stringify(next);
  }
  const member = () => ({ pod, container: pod.spec.containers[0]! });
  return { member, power: new PodSwitch({ run } as unknown as Kubectl) };
}

describe("under admission", () => {
  test.each([
    ["accepts all", (name: string) => name, /^STOPPED-BY-QUORATE$/],
    [
      "puts a mirror before it",
      (name: string) => (name.includes("/") ? name : `mirror.test/${name}`),
      /^mirror.test\/STOPPED/,
    ],
    [
      "demands one registry",
      (name: string) => (name.startsWith("example.org") ? name : undefined),
      /^example.org:5000\/etcd-STOPPED-BY-QUORATE:3.5.30$/,
    ],
    [
      "resets an invalid name",
      (name: string) => (/[A-Z]/.test(name) ? image : name),
      /^example.org:5000\/etcd:stopped-by-quorate@sha256:0{64}$/,
    ],
  ])("that %s, a pod stops and gets its image back", async (_, admit, stopped) => {
    const { member, power } = serverWith(admit);
    await power.try(member());
    expect(member().container.image).toBe(image);
    await power.stop(member());
    expect(member().container.image).toMatch(stopped);
    expect(imageOf(member().pod, member().container)).toBe(image);
    await power.start(member());
    expect(member().container.image).toBe(image);
  });

  test.each([
    ["refuses every other image", (name: string) => (name === image ? name : undefined), "denied: policy: not this"],
    ["would rewrite the image again", (name: string) => `mirror.test/${name}`, `becomes mirror.test/${image}`],
  ])("that %s, the trial fails with its answer", async (_, admit, found) => {
    const { member, power } = serverWith(admit);
    await expect(power.try(member())).rejects.toMatchObject({ details: { found: expect.stringContaining(found) } });
  });
});

const setWith = (spec: Partial<StatefulSet["spec"]> = {}, updateRevision = "r1"): StatefulSet => ({
  metadata: { name: "etcd", namespace: "shop", uid: "u" },
  spec: { replicas: 3, serviceName: "peers", template: { spec: { containers: [] } }, ...spec },
  status: { currentRevision: "r1", updateRevision },
});
const pods = podsOfSet(setWith());
const partition = (at: number) => ({ updateStrategy: { rollingUpdate: { partition: at } } });

test("a pod waits only behind the first one of an ordered set, and only with the newest template", () => {
  const first = pods.slice(0, 1);
  expect(waitingPod(setWith(), first, "etcd-2")).toMatchObject({
    metadata: { labels: { "controller-revision-hash": "r1" }, ownerReferences: [{ uid: "u", controller: true }] },
    spec: { hostname: "etcd-2", subdomain: "peers" },
  });
  expect([
    waitingPod(setWith(), [], "etcd-1"),
    waitingPod(setWith(), first, "etcd-3"),
    waitingPod(setWith({ podManagementPolicy: "Parallel" }), first, "etcd-1"),
    waitingPod(setWith(partition(2), "r2"), first, "etcd-1"),
  ]).toEqual([undefined, undefined, undefined, undefined]);
});

test("a rollout waits where the controller is still to replace a pod", () => {
  const sets = [
    setWith({}, "r2"),
    setWith(),
    setWith(partition(3), "r2"),
    setWith({ updateStrategy: { type: "OnDelete" } }, "r2"),
  ];
  expect(sets.map((set) => hasRollout(set, pods))).toEqual([true, false, false, false]);
});

test.each([
  [["/bin/sh", "-c", "sleep 5"], []],
  [["/bin/sh", "-c", "sleep 5; rm -r /data"], [{ kind: "hook" }]],
  [["/opt/bitnami/scripts/etcd/prestop.sh"], [{ kind: "removing-hook" }]],
])("the hook %j has the effects %j", (command, effects) => {
  expect(effectsOfHook({ name: "etcd", image, lifecycle: { preStop: { exec: { command } } } })).toEqual(effects);
});
