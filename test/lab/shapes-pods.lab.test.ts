/**
 * Repairs and their rehearsals on StatefulSets in the shapes of other people's charts, with a real kubelet.
 * @module-tag control-plane
 */
import { afterAll, describe, expect } from "vitest";
import { needClients } from "../recovery/real-clients.ts";
import { harm } from "../harness/harms.ts";
import { testOn } from "../harness/fixture.ts";
import { said } from "../support/ended.ts";
import { createPodsLab, type PodOptions, type PodPlace } from "../harness/drivers/pods.ts";
import { slowlyUntil } from "../harness/drivers/containers.ts";
import { imagePolicy, quotaOf } from "./pod-shapes.ts";

needClients();
const site = await createPodsLab();
afterAll(() => site.destroy());

const testOnPods = (namespace: string, options: PodOptions) =>
  testOn(() => site.statefulSet(namespace, { nonRoot: true, localVolumes: true, ...options }));

/** Each pod with its restarts and its image, and what is on the volumes beside etcd's own files. */
async function tracesOf(place: PodPlace) {
  const fields = "{.metadata.uid} {.status.containerStatuses[0].restartCount} {.spec.containers[0].image}";
  const pods = await place.kubectl([
    "get",
    "pods",
    `--output=jsonpath={range .items[*]}${fields}{.metadata.annotations}{end}`,
  ]);
  return [pods, await place.host.must(`find /srv/volumes/${place.name} -maxdepth 2 | sort`)];
}

async function untilAdmission(place: PodPlace, image: string, accepts: boolean) {
  const dryRun = () => place.kubectl(["set", "image", "pod/etcd-0", `etcd=${image}`, "--dry-run=server"]);
  await slowlyUntil("the policy", () =>
    dryRun().then(
      () => accepts,
      () => !accepts,
    ),
  );
}

describe("with fsGroup, the WAL in the data directory, root by certificate, a quota and an image policy", () => {
  const test = testOnPods("shop", { walDir: "wal", tls: true, rootByCertificate: true, cpuLimit: "2" });

  test("a restore that admission would stop is refused while every member serves", async ({ cluster, place }) => {
    await place.host.must(`for member in ${place.volumeOf("*")}; do echo mine >$member/notes.txt; done`);
    await cluster.must("backup", "--vault", "v");
    await place.apply([
      quotaOf({ "limits.cpu": "8" }),
      ...imagePolicy("shop", "image.matches('^(etcd|busybox):[0-9.]+$')"),
    ]);
    await untilAdmission(place, "other", false);
    const before = await tracesOf(place);
    const ended = await cluster.run("restore", "--vault", "v", "--yes", "--json");
    const { problems } = JSON.parse(ended.stdout.trim().split("\n").at(-1) ?? "");
    expect([ended.code, problems.map(({ member }: { member: string }) => member)], said(ended)).toEqual([
      1,
      place.members,
    ]);
    expect(await tracesOf(place)).toEqual(before);
  });

  test("a policy that refuses every helper is the only problem of a restore and a recovery", async ({
    cluster,
    place,
  }) => {
    await place.apply(imagePolicy("shop", "image.matches('^etcd:[0-9.]+$')"));
    await untilAdmission(place, "busybox:1.37", false);
    const refusal = expect.objectContaining({ code: "E_CONTAINER", next: expect.stringContaining("--helper-image") });
    for (const [verb, ...args] of [["restore", "--vault", "v"], ["recover"]] as const) {
      const ended = await cluster.run(verb, ...args, "--yes", "--json");
      const { problems } = JSON.parse(ended.stdout.trim().split("\n").at(-1) ?? "");
      expect([ended.code, problems], said(ended)).toEqual([1, [refusal, refusal, refusal]]);
    }
  });

  test("each rehearsal would work, and leaves no trace", async ({ cluster, place }) => {
    await place.apply(imagePolicy("shop", "image.matches('^(etcd|busybox).*:')"));
    await untilAdmission(place, "etcd:other", true);
    const before = await tracesOf(place);
    for (const words of [["restore", "--vault", "v"], ["recover"], ["rebuild", "etcd-1"]] as const) {
      const [verb, ...args] = words;
      const { stdout } = await cluster.must(verb, ...args, "--rehearse", "--json");
      const { wouldWork, tried } = JSON.parse(stdout);
      expect([wouldWork, JSON.stringify(tried)], stdout).toEqual([true, expect.stringContaining("staged")]);
    }
    expect(await tracesOf(place)).toEqual(before);
    expect(await place.keysOfAll()).toEqual([cluster.keys, cluster.keys, cluster.keys]);
  });

  test("the restore works, and the owner's file stays", async ({ cluster, place }) => {
    await place.putKeys(3, "later");
    await cluster.expectWhole(await cluster.must("restore", "--vault", "v", "--yes"));
    expect(await place.host.must(`cat ${place.volumeOf("*")}/notes.txt`)).toBe("mine\n".repeat(3));
  });

  test("`doctor --fix` recovers from a lost quorum", async ({ cluster, place }) => {
    await place.loseQuorum();
    await cluster.expectWhole(await cluster.fix("--name", place.clusterName));
  });
});

describe("with OrderedReady", () => {
  const test = testOnPods("line", { ordered: true });

  test("`doctor --fix` loses nothing when pod 0 is damaged, and all pods were deleted", async ({ cluster, place }) => {
    await place.damageDatabase("etcd-0");
    await place.kubectl(["delete", "pods", "--all", "--now"]);
    const restarts = () => place.kubectl(["get", "pods", "--output=jsonpath={..restartCount}"]);
    await slowlyUntil("pod 0 to crash", async () => Number(await restarts()) > 0);
    const ended = await cluster.fix();
    await cluster.expectRepaired(ended);
    const ready = ["wait", "statefulset/etcd", "--for=jsonpath={.status.readyReplicas}=3", "--timeout=300s"];
    await place.kubectl(ready);
  });

  test("doctor advises the restore while pod 0 starts on an empty volume, and the others are empty too", async ({
    cluster,
    place,
  }) => {
    await cluster.must("backup");
    const change = (spec: object) => place.kubectl(["patch", "statefulset/etcd", "--patch", JSON.stringify({ spec })]);
    await change({ replicas: 0 });
    await place.kubectl(["delete", "pods", "--all", "--now"]);
    await slowlyUntil("the pods to go", async () => (await place.kubectl(["get", "pods", "--output=name"])) === "");
    await place.host.must(`find ${place.volumeOf("*")} -mindepth 1 -delete`);
    // This holds the moment before the second pod is created.
    await change({ replicas: 3, minReadySeconds: 3_600 });
    const logOfFirst = () => place.kubectl(["logs", "etcd-0"]).catch(() => "");
    await slowlyUntil("pod 0 to wait for its peers", async () => (await logOfFirst()).includes("failed to publish"));
    const examined = await cluster.run("doctor", "--json");
    const [first] = JSON.parse(examined.stdout).diagnosis.findings;
    expect(first.commands[0].slice(0, 2), said(examined)).toEqual(["quorate", "restore"]);
    await cluster.expectWhole(await cluster.must("restore", "--yes"));
  });
});

describe("with a stop hook that removes the member", () => {
  const test = testOnPods("chart", { scripted: true, subdirectory: true });

  test("a restore keeps the hook from removing a member, and the next start from deleting the data", async ({
    cluster,
    place,
  }) => {
    await cluster.must("backup", "--vault", "v");
    await cluster.expectWhole(await cluster.must("restore", "--vault", "v", "--yes"));
    expect(await place.host.must("find /srv/volumes/chart -name member_removal.log")).toBe("");
  });

  test("`doctor --fix` rebuilds a voter that was added and never starts", async ({ cluster, place }) => {
    await place.removeMember("etcd-2");
    await place.insist("etcd-0", ["member", "add", "etcd-2", `--peer-urls=http://${place.addressOf("etcd-2")}:2380`]);
    await cluster.expectWhole(await cluster.fix());
  });
});

describe("with a start script that waits for the name of every member", () => {
  const test = testOnPods("names", { waitsForNames: true });

  test("the survivor of a recovery starts while the others are stopped, and no name is left", async ({
    cluster,
    place,
  }) => {
    await place.loseQuorum();
    await cluster.expectWhole(await cluster.fix("--name", place.clusterName));
    expect(await place.kubectl(["get", "endpointslices", "--output=name"])).not.toContain("quorate");
  });

  test("`doctor --fix` restores the backup when every database and every WAL begins with noise", async ({
    cluster,
    place,
  }) => {
    await cluster.must("backup");
    await harm(place, "destroyed", place.members);
    await cluster.expectWhole(await cluster.fix("--name", place.clusterName));
  });
});

describe("with pods that advertise a name which only they can resolve", () => {
  const test = testOnPods("short", { advertisesShortName: true });

  test("a damaged member joins again", async ({ cluster, place }) => {
    await place.damageDatabase("etcd-1");
    await cluster.expectWhole(await cluster.must("rebuild", "etcd-1", "--yes"));
  });

  test("a rehearsal works on a node whose CPU is all requested", async ({ cluster, place }) => {
    const requests = "--output=jsonpath={.items[*].spec.containers[*].resources.requests.cpu}";
    const millicores = (text: string) => (text.endsWith("m") ? Number.parseInt(text, 10) : 1000 * Number(text));
    const taken = (await place.kubectl(["get", "pods", "--all-namespaces", requests])).split(" ").map(millicores);
    const all = await place.kubectl(["get", "nodes", "--output=jsonpath={.items[0].status.allocatable.cpu}"]);
    const cpu = `${taken.reduce((left, one) => left - one, millicores(all))}m`;
    const filler = {
      name: "filler",
      image: "busybox:1.37",
      command: ["sleep", "1d"],
      resources: { requests: { cpu } },
    };
    const pod = { apiVersion: "v1", kind: "Pod", metadata: { name: "filler" }, spec: { containers: [filler] } };
    const inSystem = (words: string[], input?: string) => place.kubectl([...words, "--namespace=kube-system"], input);
    await inSystem(["apply", "--filename=-"], JSON.stringify(pod));
    await inSystem(["wait", "pod/filler", "--for=condition=Ready", "--timeout=300s"]);
    await cluster.must("recover", "--rehearse").finally(() => inSystem(["delete", "pod/filler", "--now"]));
  });

  test("two members join the survivor of a recovery", async ({ cluster, place }) => {
    await place.loseQuorum();
    await cluster.expectWhole(await cluster.fix("--name", place.clusterName));
  });
});
