/** Kubernetes' objects, as kubectl prints them. */
import { describe, expect, test } from "vitest";
import { manifestOf } from "../../src/adapters/host/places/container/pod/volume-pod.ts";
import { kubectlFailure, type Kubectl } from "../../src/adapters/host/places/container/pod/kubectl.ts";
import type { ContainerStatus, Pod, PodContainer } from "../../src/adapters/host/places/container/pod/objects.ts";
import { environmentOf, KeyStore, mountedFile } from "../../src/adapters/host/places/container/pod/pod-content.ts";
import { imageOf, startPatch, stateOf, stopPatch } from "../../src/adapters/host/places/container/pod/pod-state.ts";

const now = Date.parse("2026-01-01T00:10:00Z");
const digest = "example.org/etcd@sha256:ab";
const crashed = {
  state: { waiting: { reason: "CrashLoopBackOff" } },
  lastState: { terminated: { exitCode: 137, reason: "OOMKilled" } },
};
const running = (startedAt: string) => ({ state: { running: { startedAt } } });

function podWith(status: Partial<ContainerStatus>, container: Partial<PodContainer> = {}): Pod {
  return {
    metadata: { name: "etcd-0", namespace: "shop", uid: "u" },
    spec: { nodeName: "n", containers: [{ name: "etcd", image: "example.org/etcd:3.5.30", ...container }] },
    status: { containerStatuses: [{ name: "etcd", restartCount: 0, imageID: digest, ...status }] },
  };
}

const etcdOf = (pod: Pod) => pod.spec.containers[0]!;
const state = (pod: Pod) => stateOf(pod, etcdOf(pod), now);

function patched(pod: Pod, patch: object | undefined, status: Partial<ContainerStatus> = {}): Pod {
  const { metadata, spec } = patch as Pod;
  const changed = podWith({ ...pod.status?.containerStatuses?.[0], ...status }, spec.containers[0]);
  return { ...changed, metadata: { ...changed.metadata, ...metadata } };
}

const withStatus = (pod: Pod, status: Partial<ContainerStatus>): Pod => patched(pod, pod, status);

const stopped = (pod: Pod) =>
  patched(pod, stopPatch(pod, etcdOf(pod)), { state: { waiting: { reason: "InvalidImageName" } } });
const started = (pod: Pod) => patched(pod, startPatch(pod, etcdOf(pod), now));

describe("a pod", () => {
  test("that crash-loops has failed, and says how it ended", () => {
    const pod = podWith({ ...crashed, restartCount: 4 }, { resources: { limits: { memory: "8Mi" } } });
    expect(state(pod)).toMatchObject({ state: "failed", restarts: 4, memoryLimitBytes: 8 << 20 });
    expect(state(pod).notes[0]?.text).toContain("137: OOMKilled");
  });

  test("that has run for long has no restarts that count", () => {
    expect(state(podWith({ ...running("2026-01-01T00:00:00Z"), restartCount: 4 })).restarts).toBe(0);
    expect(state(podWith({ ...running("2026-01-01T00:09:59Z"), restartCount: 4 })).restarts).toBe(4);
  });

  test("is stopped only when kubelet has seen that", () => {
    const pod = podWith({ ...crashed, restartCount: 4 });
    expect(state(patched(pod, stopPatch(pod, etcdOf(pod)))).state).toBe("starting");
    expect(state(stopped(pod)).state).toBe("stopped");
    expect(stopPatch(stopped(pod), etcdOf(stopped(pod)))).toBeUndefined();
  });

  test("that never crashed gets its own image back", () => {
    expect(etcdOf(started(stopped(podWith(running("2026-01-01T00:00:00Z"))))).image).toBe("example.org/etcd:3.5.30");
  });

  test("that crashed gets the other name of its image each time, and its old failures no longer count", () => {
    const once = started(stopped(podWith({ ...crashed, restartCount: 4 })));
    expect(etcdOf(once).image).toBe(digest);
    expect(imageOf(once, etcdOf(once))).toBe("example.org/etcd:3.5.30");
    expect(state(once)).toMatchObject({ state: "starting", restarts: 0 });
    const again = withStatus(once, { ...crashed, restartCount: 10 });
    expect(etcdOf(started(stopped(again))).image).toBe("example.org/etcd:3.5.30");
  });

  const repaired = (): Pod => started(stopped(podWith({ ...crashed, restartCount: 4 })));

  test("that was repaired a moment ago keeps the digest, since kubelet remembers the crashes under the tag", () => {
    const serving = withStatus(repaired(), { ...running("2026-01-01T00:09:00Z"), restartCount: 5 });
    expect(etcdOf(started(stopped(serving))).image).toBe(digest);
    expect(state(serving).stopEffects).toEqual([]);
  });

  test("that was repaired long ago gets its tag back", () => {
    const later = now + 3_600_000;
    const terminated = { exitCode: 0, startedAt: "2026-01-01T00:10:00Z", finishedAt: "2026-01-01T01:10:00Z" };
    const down = stopped(withStatus(repaired(), { restartCount: 5, lastState: { terminated } }));
    expect(startPatch(down, etcdOf(down), later)?.spec.containers[0].image).toBe("example.org/etcd:3.5.30");
  });

  test.each([
    ["has crashed under both names", () => withStatus(repaired(), { ...crashed, restartCount: 10 }), 80],
    ["has no other name", () => podWith({ ...crashed, restartCount: 5, imageID: "" }), 160],
  ])("that %s announces how long kubelet may hold it back", (_, pod, heldSeconds) => {
    expect(state(pod()).stopEffects).toContainEqual({ kind: "held-back", heldSeconds });
  });

  test("that runs and is not ready says how long its readiness probe may still take", () => {
    const readinessProbe = { initialDelaySeconds: 60, periodSeconds: 10 };
    const since = running("2026-01-01T00:09:40Z");
    expect(state(podWith({ ...since, ready: false }, { readinessProbe })).readyInSeconds).toBe(50);
    expect(state(podWith({ ...since, ready: true }, { readinessProbe })).readyInSeconds).toBe(0);
    expect(state(podWith(crashed, { readinessProbe })).readyInSeconds).toBeUndefined();
  });

  const ended = (startedAt: string, finishedAt: string) => ({
    lastState: { terminated: { exitCode: 0, startedAt, finishedAt } },
  });

  test.each([
    ["was restarted once", 1, "2026-01-01T00:09:00Z"],
    ["has run for ten minutes since its crashes", 9, "2025-12-31T23:59:00Z"],
  ])("that %s gets its own image back, and announces nothing", (_, restartCount, startedAt) => {
    const pod = podWith({ ...running(startedAt), restartCount });
    const down = stopped(podWith({ restartCount, ...ended(startedAt, "2026-01-01T00:10:00Z") }));
    expect(etcdOf(started(down)).image).toBe("example.org/etcd:3.5.30");
    expect(state(pod).stopEffects).toEqual([]);
    expect(state(started(down)).renamedImage).toBeUndefined();
  });

  test("whose back-off is nearly over gets its own image back", () => {
    const pod = podWith({ ...crashed, restartCount: 9, ...ended("2026-01-01T00:05:09Z", "2026-01-01T00:05:10Z") });
    expect(etcdOf(started(stopped(pod))).image).toBe("example.org/etcd:3.5.30");
  });

  test.each([
    ["crash-loops", { ...crashed, restartCount: 1 }],
    ["has crashed often of late", { ...running("2026-01-01T00:08:00Z"), restartCount: 5 }],
  ])("that %s announces the other name of its image", (_, status) => {
    expect(state(podWith(status)).stopEffects).toEqual([{ kind: "back-off" }]);
  });

  test("that has the other name of its image says so", () => {
    const pod = started(podWith({ ...crashed, restartCount: 4 }));
    expect(state(pod).renamedImage).toEqual({ written: "example.org/etcd:3.5.30", digest });
  });

  test("is not given an ID that only its node knows, if it always pulls", () => {
    const pod = podWith({ ...crashed, restartCount: 4, imageID: "sha256:ab" }, { imagePullPolicy: "Always" });
    expect(etcdOf(started(pod)).image).toBe("example.org/etcd:3.5.30");
  });
});

describe("Secrets", () => {
  const base64 = (text: string) => Buffer.from(text).toString("base64");
  function storeWith(objects: Record<string, Record<string, string>>) {
    const asked: string[] = [];
    const warnings: string[] = [];
    async function get(object: string) {
      asked.push(object);
      if (object in objects) return [{ data: objects[object] }];
      throw kubectlFailure("get", 'User "u" cannot get resource "secrets" in API group "" in the namespace "shop"');
    }
    return { asked, warnings, store: new KeyStore({ get } as unknown as Kubectl, (line) => warnings.push(line)) };
  }

  test("are read for etcd's variables alone, which may name earlier ones", async () => {
    const { asked, store } = storeWith({ "secret/auth": { pw: base64("x") }, "configmap/c": { SET: "kv" } });
    const pod = podWith(
      {},
      {
        envFrom: [{ configMapRef: { name: "c" } }],
        env: [
          { name: "POD", valueFrom: { fieldRef: { fieldPath: "metadata.name" } } },
          { name: "ETCD_NAME", value: "$(POD).$(SET).$(LATER).$$(POD)" },
          { name: "ETCD_ROOT_PASSWORD", valueFrom: { secretKeyRef: { name: "auth", key: "pw" } } },
          { name: "AWS_KEY", valueFrom: { secretKeyRef: { name: "aws", key: "k" } } },
        ],
      },
    );
    expect(await environmentOf(pod, etcdOf(pod), store)).toEqual({
      SET: "kv",
      POD: "etcd-0",
      ETCD_NAME: "etcd-0.kv.$(LATER).$(POD)",
      ETCD_ROOT_PASSWORD: "x",
    });
    expect(asked).toEqual(["configmap/c", "secret/auth"]);
  });

  test("are found by the path at which they are mounted; one that may not be read is named with its rule", async () => {
    const { store, warnings } = storeWith({ "secret/tls": { "tls.crt": base64("pem") } });
    const volumeMounts = [
      { name: "p", mountPath: "/certs/" },
      { name: "s", mountPath: "/other" },
    ];
    const sources = [{ secret: { name: "tls", items: [{ key: "tls.crt", path: "server/c.pem" }] } }];
    const volumes = [
      { name: "p", projected: { sources } },
      { name: "s", secret: { secretName: "closed" } },
    ];
    const pod = podWith({}, { volumeMounts });
    const read = (path: string) => mountedFile(path, { ...pod, spec: { ...pod.spec, volumes } }, etcdOf(pod), store);
    expect([await read("/certs/server/c.pem"), await read("/certs/tls.crt"), await read("/other/k")]).toEqual([
      "pem",
      undefined,
      undefined,
    ]);
    expect(warnings).toEqual([
      expect.stringContaining('a Role in shop with the rule {apiGroups: [""], resources: [secrets], verbs: [get]}'),
    ]);
  });
});

test("a helper mounts the member's claim and none of its Secrets, as the member's user", () => {
  const volumeMounts = [
    { name: "data", mountPath: "/data/" },
    { name: "tls", mountPath: "/tls" },
  ];
  const volumes = [
    { name: "data", persistentVolumeClaim: { claimName: "c" } },
    { name: "tls", secret: { secretName: "s" } },
  ];
  const bare = podWith({ user: { linux: { uid: 1001, gid: 0 } } }, { volumeMounts });
  const member = { pod: { ...bare, spec: { ...bare.spec, volumes } }, container: etcdOf(bare) };
  expect(manifestOf("h", member, { image: "b", volumes: ["/data"] })).toMatchObject({
    spec: {
      nodeName: "n",
      volumes: [volumes[0]],
      automountServiceAccountToken: false,
      containers: [{ volumeMounts: [volumeMounts[0]], securityContext: { runAsUser: 1001, runAsGroup: 0 } }],
    },
  });
});

test("a pod on no node counts as a host that is down, so that a repair can go on without it", () => {
  const placed = podWith({});
  const member = { pod: { ...placed, spec: { ...placed.spec, nodeName: undefined } }, container: etcdOf(placed) };
  expect(() => manifestOf("h", member, { image: "b", volumes: ["/data"] })).toThrow(
    expect.objectContaining({ code: "E_HOST_UNREACHABLE" }),
  );
});
