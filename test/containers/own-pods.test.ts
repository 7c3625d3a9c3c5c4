/**
 * quorate's own pods under SELinux, a service mesh and an image policy. kubectl is an imitation.
 * @module-tag slow
 */
import { describe, expect, onTestFinished, test, vi } from "vitest";
import { guardedHelper } from "../../src/adapters/host/places/container/guarded-volume.ts";
import { versionsInImage } from "../../src/adapters/host/places/container/pod/image-trial.ts";
import { Kubectl, kubectlFailure } from "../../src/adapters/host/places/container/pod/kubectl.ts";
import type { ContainerStatus, Pod, PodSpec } from "../../src/adapters/host/places/container/pod/objects.ts";
import { openPods } from "../../src/adapters/host/places/container/pod/open.ts";
import type { HelperRequest } from "../../src/adapters/host/places/container/runtime.ts";
import type { PodPlace } from "../../src/cluster-file/workload.ts";

type State = NonNullable<ContainerStatus["state"]>;

interface Node {
  /** What the member prints as its label. Without it, its image has no shell. */
  readonly ofMember?: string;
  readonly ofNewPod?: string;
  readonly spec?: Partial<PodSpec>;
  readonly memberState?: State;
  readonly newState?: State;
  readonly helperImage?: string;
  /** Its pods have requested all of its CPU. */
  readonly isFull?: boolean;
  /** Why admission refuses a pod with this image. */
  readonly refusalOf?: (image: string) => string | undefined;
}

const running: State = { running: {} };
const place: PodPlace = { kind: "pod", kubectl: {}, namespace: "shop", pod: "etcd-0", container: "etcd" };
const container = { name: "etcd", image: "etcd", volumeMounts: [{ name: "data", mountPath: "/data" }] };
const labelWith = (level: string): string => `system_u:system_r:container_t:${level}\0`;

/** Every pod gets a sidecar that never exits, and that is the first of its containers. */
function started(pod: Pod, state: State): Pod {
  const own = pod.spec.containers.map(({ name }) => ({ name, restartCount: 0, state }));
  const containerStatuses = [{ name: "envoy", restartCount: 0, state: running }, ...own];
  return { ...pod, status: { phase: state.waiting === undefined ? "Running" : "Pending", containerStatuses } };
}

function clusterOn(node: Node) {
  const { ofMember, ofNewPod, spec, memberState = running, newState = running, helperImage: image = "busybox" } = node;
  const volumes = [{ name: "data", persistentVolumeClaim: { claimName: "data" } }];
  const defined = { metadata: { name: "etcd-0" }, spec: { nodeName: "n1", containers: [container], volumes, ...spec } };
  const pods = new Map([["pod/etcd-0", started(defined, memberState)]]);
  const created: Pod[] = [];
  const spy = vi.spyOn(Kubectl.prototype, "run").mockImplementation(async ([verb, ...args], input = "") => {
    if (verb === "get") return JSON.stringify({ items: args.flatMap((name) => pods.get(name) ?? []) });
    if (verb === "logs") return args.includes("--container=trial") ? "etcd Version: 3.5.30" : "proxy";
    if (verb === "delete") pods.delete(args[0] ?? "");
    const refusal = verb === "create" ? node.refusalOf?.(JSON.parse(input).spec.containers[0].image) : undefined;
    if (refusal !== undefined) throw kubectlFailure("create", `Error from server (Forbidden): ${refusal}`);
    if (verb === "create" && !args.includes("--dry-run=server")) {
      const pod = JSON.parse(input) as Pod;
      created.push(pod);
      const isRejected = node.isFull === true && !JSON.stringify(pod).includes('"cpu":"0"');
      const rejected: Pod = { ...pod, status: { phase: "Failed", reason: "OutOfcpu" } };
      pods.set(`pod/${pod.metadata.name}`, isRejected ? rejected : started(pod, newState));
    }
    if (verb !== "exec") return input;
    const label = args[0] === "etcd-0" ? ofMember : ofNewPod;
    if (label === undefined || !pods.has(`pod/${args[0]}`)) throw kubectlFailure("exec", "not found");
    return label;
  });
  onTestFinished(() => spy.mockRestore());
  const helper = (privileged?: HelperRequest["privileged"]) =>
    guardedHelper("etcd-0", openPods([place], {}).get(place)!, { image, volumes: ["/data"], privileged });
  const levelsOnVolume = () =>
    created
      .filter((pod) => pod.spec.volumes?.length === 1)
      .map((pod) => pod.spec.containers[0]?.securityContext?.seLinuxOptions?.level ?? "none");
  return { member: { pod: defined, container }, pods, created, helper, levelsOnVolume };
}

test("on a node whose CPU is all requested, the helper is created again without requests", async () => {
  const { helper, created } = clusterOn({ isFull: true, ofMember: "unconfined", ofNewPod: "unconfined" });
  await helper().start();
  expect(created.map(({ spec }) => spec.containers[0])).toMatchObject([
    { resources: { requests: { cpu: "10m" } } },
    { resources: { requests: { cpu: "0" } } },
  ]);
}, 20_000);

describe("under SELinux", () => {
  const ofNewPod = labelWith("s0:c8,c9");

  test.each<[string, Node]>([
    ["names", { spec: { securityContext: { seLinuxOptions: { level: "s0:c1,c2" } } } }],
    ["tells", { ofMember: labelWith("s0:c1,c2") }],
  ])("both helpers get the level that the member %s", async (_, node) => {
    const { helper, levelsOnVolume } = clusterOn({ ...node, ofNewPod });
    await helper().start();
    await helper({ command: ["sh"] }).start();
    expect(levelsOnVolume()).toEqual(["s0:c1,c2", "s0:c1,c2"]);
  });

  test("a level that only the running member tells is reported, since a crash would hide it", async () => {
    const helper = clusterOn({ ofNewPod, ofMember: labelWith("s0:c1,c2") }).helper();
    await helper.start();
    expect(helper.lastEffects()).toEqual([{ kind: "drawn-level" }]);
  });

  test("the volume of a running member with an unknown level is not mounted, and no pod is left", async () => {
    const { helper, levelsOnVolume, pods } = clusterOn({ ofNewPod });
    await expect(helper().start()).rejects.toMatchObject({ code: "E_STOP_EFFECT" });
    expect([levelsOnVolume(), [...pods.keys()]]).toEqual([[], ["pod/etcd-0"]]);
  });

  test("a node that does not tell its label is not taken for one without SELinux", async () => {
    const { helper, levelsOnVolume } = clusterOn({});
    await expect(helper().start()).rejects.toMatchObject({ code: "E_CONTAINER" });
    expect(levelsOnVolume()).toEqual([]);
  });

  test("the volume of a member that has crashed is opened, and the effect is reported", async () => {
    const helper = clusterOn({ ofNewPod, memberState: { terminated: { exitCode: 1 } } }).helper();
    await helper.start();
    expect(helper.lastEffects()).toEqual([{ kind: "relabel" }]);
  });

  test.each<[string, Node]>([
    ["a hostPath", { ofNewPod, spec: { volumes: [{ name: "data", hostPath: {} }] } }],
    ["a runtime that sets no labels", { ofNewPod: "system_u:system_r:unconfined_service_t:s0" }],
    ["AppArmor in its place", { ofNewPod: "cri-containerd.apparmor.d (enforce)\n" }],
  ])("a helper needs no level with %s", async (_, node) => {
    const { helper, levelsOnVolume } = clusterOn(node);
    await helper().start();
    expect(levelsOnVolume()).toEqual(["none"]);
  });
});

describe("in a service mesh", () => {
  const kubectl = new Kubectl({}, "shop", {});
  const optedOut = { labels: { "sidecar.istio.io/inject": "false" }, annotations: { "linkerd.io/inject": "disabled" } };

  test("the pod that tries an image opts out, and its version is read beside a sidecar too", async () => {
    const { member, created } = clusterOn({ newState: { terminated: { exitCode: 0 } } });
    expect(await versionsInImage(kubectl, [member], "etcd", "etcd")).toEqual(["3.5.30"]);
    expect(created).toMatchObject([{ metadata: optedOut }]);
  });

  test("its failure is that of its own container", async () => {
    const { member } = clusterOn({ newState: { terminated: { exitCode: 128, reason: "StartError" } } });
    await expect(versionsInImage(kubectl, [member], "etcd", "etcd")).rejects.toMatchObject({
      details: { found: "StartError" },
    });
  });

  test("a helper opts out, and one that has exited beside a sidecar is replaced", async () => {
    const { helper, created, pods } = clusterOn({ ofMember: "" });
    await helper().start();
    pods.set("pod/quorate-etcd-0", started(created[0]!, { terminated: { exitCode: 0 } }));
    await helper().start();
    expect(created).toMatchObject([{ metadata: optedOut }, { metadata: optedOut }]);
  });
});

describe("under an image policy", () => {
  const short = "busybox:1.37";
  const full = `docker.io/library/${short}`;
  const admitting = (images: readonly string[], node: Node = {}) =>
    clusterOn({
      ofMember: "",
      helperImage: full,
      refusalOf: (image) => (images.includes(image) ? undefined : "this image is not allowed"),
      ...node,
    });

  test.each([
    [[full, short], full],
    [[full], full],
    [[short], short],
  ])("that admits %j, the helper has %s", async (images, image) => {
    const { helper, created } = admitting(images);
    await helper().start();
    expect(created).toMatchObject([{ spec: { containers: [{ image }] } }]);
  });

  test.each([
    ["both names of the default image", [], full],
    ["the operator's own image", [full, short], "corp/busybox:1"],
  ])("that refuses %s, no helper starts", async (_, images, helperImage) => {
    const { helper, created } = admitting(images, { helperImage });
    const details = { found: expect.stringContaining("this image is not allowed") };
    await expect(helper().start()).rejects.toMatchObject({ details, next: expect.stringContaining("--helper-image") });
    expect(created).toEqual([]);
  });

  test("that refuses each name for another reason, both reasons are shown", async () => {
    const { helper } = admitting([], { refusalOf: (image) => (image === full ? "it is unsigned" : "name a registry") });
    const details = { found: expect.stringMatching(/it is unsigned.*name a registry/) };
    await expect(helper().start()).rejects.toMatchObject({ details });
  });

  test("an API server that does not answer is asked once, and the image is not blamed", async () => {
    const asked: string[] = [];
    const { helper } = admitting([], {
      refusalOf(image) {
        asked.push(image);
        throw kubectlFailure("create", "The connection to the server 127.0.0.1:6443 was refused");
      },
    });
    await expect(helper().start()).rejects.toMatchObject({ next: expect.not.stringContaining("--helper-image") });
    expect(asked).toEqual([full]);
  });

  test.each([full, short])("that admits %s, a full quota is still named as the cause", async (admitted) => {
    const { helper } = admitting([], { refusalOf: (image) => (image === admitted ? "exceeded quota" : "not allowed") });
    await expect(helper().start()).rejects.toThrow("has no room");
  });

  test("a helper that cannot pull the short name is reported, and not created again", async () => {
    const { helper, created } = admitting([short], { newState: { waiting: { reason: "ErrImagePull" } } });
    await expect(helper().start()).rejects.toMatchObject({ details: { found: "ErrImagePull" } });
    expect(created).toHaveLength(1);
  });
});
