/**
 * `up`, `restart`, `drill`, `stop` and `destroy` on nodes of kubeadm.
 * @module-tag slow
 */
import { describe, expect, it } from "vitest";
import { attempt } from "../../fake/attempt.ts";
import { adoptedNodes, kubeadmSpec, KubeadmWorld } from "../../fake/kubeadm/kubeadm-world.ts";
import { manifestFolder } from "../../fake/kubeadm/manifests.ts";
import { rebuild } from "../../fake/kubeadm/repairs.ts";
import { restore } from "../../fake/restoring.ts";
import { codesOf, expectDone, expectWhole, kubeadmFiles, orderOf, stepsOf, watchApiServers } from "./expectations.ts";

const pidsIn = ({ machines }: KubeadmWorld): unknown => machines.map(({ supervisor }) => supervisor.process?.pid);

describe("adopted nodes", () => {
  it.each([1, 2, 3, 5])("keep their processes and files: %i of them", async (count) => {
    const world = new KubeadmWorld(kubeadmSpec(count));
    await world.setUp();
    const before = [pidsIn(world), kubeadmFiles(world)];
    expect((await world.adopt())?.outcome).toBe("done");
    expect([pidsIn(world), kubeadmFiles(world)]).toEqual(before);
    await expectWhole(world);
  });

  it("have no drift while kubeadm writes their manifests anew, with other flags and another version", async () => {
    const world = await adoptedNodes();
    for (const name of ["a", "b", "c"]) {
      await world.upgrade(name, "3.6.16", ["--quota-backend-bytes=8589934592"]);
      await expectWhole(world, name);
    }
  });

  it("are whole after a loss of power", async () => {
    const world = await adoptedNodes();
    await world.rebootAll();
    await expectWhole(world);
  });

  it("leave their certificates to kubeadm", async () => {
    const run = await attempt(await adoptedNodes(), { goal: "renewed" });
    expect(stepsOf(run)).toEqual([]);
    expect(run.plan?.problems).toMatchObject([{ code: "E_KUBEADM", next: expect.stringContaining("certs renew") }]);
  });
});

it("`up` founds no cluster on nodes where kubeadm has not run", async () => {
  const world = new KubeadmWorld(kubeadmSpec());
  expect(codesOf(await attempt(world))).toEqual(["E_STATIC_POD"]);
  expect(world.machines.flatMap(({ done }) => done)).toEqual([]);
});

describe("a restart", () => {
  it("waits for each API server before the next member, and takes the leader last", async () => {
    const world = await adoptedNodes();
    const fewestReady = watchApiServers(world);
    const run = await attempt(world, { goal: "restarted" });
    expectDone(run);
    expect(orderOf(run, "restart-member", "move-leader")).toEqual([
      "restart-member b c",
      "move-leader a",
      "restart-member a",
    ]);
    expect(fewestReady()).toBe(2);
    await expectWhole(world);
  });

  it("goes no further when an API server does not come back", async () => {
    const world = await adoptedNodes();
    const meanwhile = (): void => {
      world.machine("b").beforeAction = (action) => {
        if (action.do === "stop") world.kubelet("b").apiServerFault = { ready: "no", why: "it does not run" };
      };
    };
    expect((await attempt(world, { goal: "restarted", meanwhile })).report?.outcome).toBe("failed");
    expect(world.machines.filter(({ done }) => done.includes("stop etcd")).map(({ name }) => name)).toEqual(["b"]);
  });

  it("warns, and does not wait, where the API server cannot be asked", async () => {
    const world = await adoptedNodes();
    world.kubelet("b").apiServerFault = { ready: "unknown", why: "it refuses /readyz without credentials" };
    const run = await attempt(world, { goal: "restarted" });
    expectDone(run);
    expect(run.plan?.problems).toMatchObject([{ code: "E_API_SERVER", member: "b", severity: "warn" }]);
  });

  it("is refused while it would cost the quorum", async () => {
    const world = await adoptedNodes();
    world.kubelet("c").stop();
    const run = await attempt(world, { goal: "restarted", only: ["b"] });
    expect([run.report, codesOf(run)]).toEqual([undefined, ["E_NO_SPARE"]]);
  });
});

it("a drill waits until kubelet has started the killed member again", async () => {
  const world = await adoptedNodes();
  expectDone(await attempt(world, { goal: "drilled" }));
  expect(world.machine("a").done).toContain("kill etcd");
  await expectWhole(world);
});

it("stopped members stay stopped beyond a reboot, until `up`", async () => {
  const world = await adoptedNodes();
  const files = kubeadmFiles(world);
  expectDone(await attempt(world, { goal: "stopped" }));
  await world.rebootAll();
  expect(pidsIn(world)).toEqual([undefined, undefined, undefined]);
  expectDone(await attempt(world));
  expect(kubeadmFiles(world)).toEqual(files);
  await expectWhole(world);
});

it("`up` leaves no control plane stopped beside a member that does not start", async () => {
  const world = await adoptedNodes();
  const kubelet = world.kubelet("b");
  kubelet.sabotage = ["listen tcp 10.0.0.2:2380: bind: cannot assign requested address"];
  kubelet.crash(...kubelet.sabotage);
  const run = await attempt(world);
  expect(orderOf(run, "stop-control-plane", "start-member")).toEqual(["stop-control-plane b", "start-member b"]);
  expect(run.report?.failure?.message).toContain("The control plane of b was started again");
  expect(kubelet.placeOf("kube-apiserver")).toBe("placed");
});

describe.each([
  ["restart", (world: KubeadmWorld) => attempt(world, { goal: "restarted" })],
  ["rebuild", (world: KubeadmWorld) => rebuild(world, "b")],
  ["restore", (world: KubeadmWorld) => restore(world)],
])("a %s is refused", (_, run) => {
  const copying = (name: string) => (world: KubeadmWorld) =>
    world.machine("b").files.copyTree(`${manifestFolder}/${name}`, `${manifestFolder}/${name}.bak`);
  it.each<[string, (world: KubeadmWorld) => unknown, string]>([
    ["without kubelet", (world) => (world.kubelet("b").runs = false), "E_STATIC_POD"],
    ["with a copy of etcd's manifest", copying("etcd.yaml"), "E_STATIC_POD"],
    ["with a copy of the API server's manifest", copying("kube-apiserver.yaml"), "E_STATIC_POD"],
    ["without root", (world) => (world.machine("b").root = false), "E_NOT_ROOT"],
  ])("%s", async (_title, spoil, code) => {
    const world = await adoptedNodes();
    spoil(world);
    const { plan, report } = await run(world);
    expect(report).toBeUndefined();
    expect(plan?.problems).toContainEqual(expect.objectContaining({ code, member: "b", severity: "refuse" }));
  });
});

describe("the member of a node that was reset", () => {
  it("is reported as stale, and removed only on request", async () => {
    const world = await adoptedNodes();
    await world.reset("c");
    const found = await attempt(world);
    expect([stepsOf(found), codesOf(found)]).toEqual([[], ["E_STALE_MEMBER"]]);
    const removal = await attempt(world, { remove: ["c"] });
    expectDone(removal);
    expect(stepsOf(removal)).toMatchObject([{ kind: "remove-member", member: "c" }]);
    expect(world.etcd.listing(world.kubelet("a").process!).map(({ name }) => name)).toEqual(["a", "b"]);
  });

  it("is not added again by `up`, which names `kubeadm join`", async () => {
    const world = await adoptedNodes();
    await world.reset("c");
    await attempt(world, { remove: ["c"] });
    const { plan } = await attempt(world);
    expect(plan).toMatchObject({ stages: [], problems: [{ next: expect.stringContaining("kubeadm join") }] });
  });
});

describe("`up --remove`", () => {
  it("removes the member of a node that is gone", async () => {
    const world = await adoptedNodes();
    world.machine("c").powerOff();
    expect((await attempt(world)).plan?.problems[0]?.next).toContain("quorate up --remove c");
    expectDone(await attempt(world, { remove: ["c"] }));
    expect(world.etcd.listing(world.kubelet("a").process!).map(({ name }) => name)).toEqual(["a", "b"]);
  });

  it("refuses a member that serves", async () => {
    const run = await attempt(await adoptedNodes(), { remove: ["c"] });
    expect([run.report, codesOf(run)]).toEqual([undefined, ["E_KUBEADM"]]);
  });

  it("removes nothing without a quorum", async () => {
    const world = await adoptedNodes();
    for (const name of ["b", "c"]) await world.reset(name);
    const run = await attempt(world, { remove: ["c"] });
    expect(stepsOf(run)).toEqual([]);
    expect(run.plan?.problems).toContainEqual(expect.objectContaining({ next: "run `quorate recover`" }));
  });
});

describe("`destroy`", () => {
  it("removes only quorate's own folder", async () => {
    const world = await adoptedNodes();
    const before = [pidsIn(world), kubeadmFiles(world)];
    expectDone(await attempt(world, { goal: "absent" }));
    expect([pidsIn(world), kubeadmFiles(world)]).toEqual(before);
    expect(world.machines.flatMap(({ files }) => files.names("/var/lib/quorate"))).toEqual([]);
  });

  it("starts what quorate has stopped", async () => {
    const world = await adoptedNodes();
    const files = kubeadmFiles(world);
    await attempt(world, { goal: "stopped" });
    expectDone(await attempt(world, { goal: "absent" }));
    await world.wait();
    expect(kubeadmFiles(world)).toEqual(files);
    expect(world.machines.map(({ kubelet }) => kubelet?.apiServer.ready)).toEqual(["yes", "yes", "yes"]);
  });
});
