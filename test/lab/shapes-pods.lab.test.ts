/** Repairs and their rehearsals on StatefulSets in the shapes of other people's charts, with a real kubelet. */
import { afterAll, describe, expect, test } from "vitest";
import { needClients } from "../recovery/real-clients.ts";
import { harm } from "../harness/harms.ts";
import { said, Scene } from "./anywhere.ts";
import { createPodsLab, type PodOptions, type PodPlace } from "./by-pods.ts";
import { slowlyUntil } from "./place.ts";
import { imagePolicy, quotaOf } from "./pod-shapes.ts";

needClients();
const site = await createPodsLab();
afterAll(() => site.destroy());

function sceneOf(namespace: string, options: PodOptions) {
  const create = () => site.statefulSet(namespace, { nonRoot: true, localVolumes: true, ...options });
  return new Scene(create, () => "etcd") as Scene & { place: PodPlace };
}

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
  const scene = sceneOf("shop", { walDir: "wal", tls: true, rootByCertificate: true, cpuLimit: "2" });

  test("a restore that admission would stop is refused while every member serves", async () => {
    const { place } = scene;
    await place.host.must(`for member in ${place.volumeOf("*")}; do echo mine >$member/notes.txt; done`);
    await scene.must("backup", "--vault", "v");
    await place.apply([
      quotaOf({ "limits.cpu": "8" }),
      ...imagePolicy("shop", "image.matches('^(etcd|busybox):[0-9.]+$')"),
    ]);
    await untilAdmission(place, "other", false);
    const before = await tracesOf(place);
    const ended = await scene.run("restore", "--vault", "v", "--yes", "--json");
    const { problems } = JSON.parse(ended.stdout.trim().split("\n").at(-1) ?? "");
    expect([ended.code, problems.map(({ member }: { member: string }) => member)], said(ended)).toEqual([
      1,
      place.members,
    ]);
    expect(await tracesOf(place)).toEqual(before);
  });

  test("a policy that refuses every helper is the only problem of a restore and a recovery", async () => {
    await scene.place.apply(imagePolicy("shop", "image.matches('^etcd:[0-9.]+$')"));
    await untilAdmission(scene.place, "busybox:1.37", false);
    const refusal = expect.objectContaining({ code: "E_CONTAINER", next: expect.stringContaining("--helper-image") });
    for (const [verb, ...args] of [["restore", "--vault", "v"], ["recover"]] as const) {
      const ended = await scene.run(verb, ...args, "--yes", "--json");
      const { problems } = JSON.parse(ended.stdout.trim().split("\n").at(-1) ?? "");
      expect([ended.code, problems], said(ended)).toEqual([1, [refusal, refusal, refusal]]);
    }
  });

  test("each rehearsal would work, and leaves no trace", async () => {
    const { place } = scene;
    await place.apply(imagePolicy("shop", "image.matches('^(etcd|busybox).*:')"));
    await untilAdmission(place, "etcd:other", true);
    const before = await tracesOf(place);
    for (const words of [["restore", "--vault", "v"], ["recover"], ["rebuild", "etcd-1"]] as const) {
      const [verb, ...args] = words;
      const { stdout } = await scene.must(verb, ...args, "--rehearse", "--json");
      const { wouldWork, tried } = JSON.parse(stdout);
      expect([wouldWork, JSON.stringify(tried)], stdout).toEqual([true, expect.stringContaining("staged")]);
    }
    expect(await tracesOf(place)).toEqual(before);
    expect(await place.keysOfAll()).toEqual([scene.keys, scene.keys, scene.keys]);
  });

  test("the restore works, and the owner's file stays", async () => {
    await scene.place.putKeys(3, "later");
    await scene.expectWhole(await scene.must("restore", "--vault", "v", "--yes"));
    expect(await scene.place.host.must(`cat ${scene.place.volumeOf("*")}/notes.txt`)).toBe("mine\n".repeat(3));
  });

  test("`doctor --fix` recovers from a lost quorum", async () => {
    await scene.place.loseQuorum();
    await scene.expectWhole(await scene.fixWithLoss());
  });
});

describe("with OrderedReady", () => {
  const scene = sceneOf("line", { ordered: true });

  test("`doctor --fix` loses nothing when pod 0 is damaged, and all pods were deleted", async () => {
    const { place } = scene;
    await place.damageDatabase("etcd-0");
    await place.kubectl(["delete", "pods", "--all", "--now"]);
    const restarts = () => place.kubectl(["get", "pods", "--output=jsonpath={..restartCount}"]);
    await slowlyUntil("pod 0 to crash", async () => Number(await restarts()) > 0);
    const ended = await scene.fix();
    await scene.expectWhole(ended);
    expect(ended.code, said(ended)).toBe(0);
    const ready = ["wait", "statefulset/etcd", "--for=jsonpath={.status.readyReplicas}=3", "--timeout=300s"];
    await place.kubectl(ready);
  });

  test("doctor advises the restore while pod 0 starts on an empty volume, and the others are empty too", async () => {
    const { place } = scene;
    await scene.must("backup");
    const change = (spec: object) => place.kubectl(["patch", "statefulset/etcd", "--patch", JSON.stringify({ spec })]);
    await change({ replicas: 0 });
    await place.kubectl(["delete", "pods", "--all", "--now"]);
    await slowlyUntil("the pods to go", async () => (await place.kubectl(["get", "pods", "--output=name"])) === "");
    await place.host.must(`find ${place.volumeOf("*")} -mindepth 1 -delete`);
    // This holds the moment before the second pod is created.
    await change({ replicas: 3, minReadySeconds: 3_600 });
    const logOfFirst = () => place.kubectl(["logs", "etcd-0"]).catch(() => "");
    await slowlyUntil("pod 0 to wait for its peers", async () => (await logOfFirst()).includes("failed to publish"));
    const examined = await scene.run("doctor", "--json");
    const [first] = JSON.parse(examined.stdout).diagnosis.findings;
    expect(first.commands[0].slice(0, 2), said(examined)).toEqual(["quorate", "restore"]);
    await scene.expectWhole(await scene.must("restore", "--yes"));
  });
});

describe("with a stop hook that removes the member", () => {
  const scene = sceneOf("chart", { scripted: true, subdirectory: true });

  test("a restore keeps the hook from removing a member, and the next start from deleting the data", async () => {
    await scene.must("backup", "--vault", "v");
    await scene.expectWhole(await scene.must("restore", "--vault", "v", "--yes"));
    expect(await scene.place.host.must("find /srv/volumes/chart -name member_removal.log")).toBe("");
  });

  test("`doctor --fix` rebuilds a voter that was added and never starts", async () => {
    const { place } = scene;
    await place.removeMember("etcd-2");
    await place.insist("etcd-0", ["member", "add", "etcd-2", `--peer-urls=http://${place.addressOf("etcd-2")}:2380`]);
    await scene.expectWhole(await scene.fix());
  });
});

describe("with a start script that waits for the name of every member", () => {
  const scene = sceneOf("names", { waitsForNames: true });

  test("the survivor of a recovery starts while the others are stopped, and no name is left", async () => {
    await scene.place.loseQuorum();
    await scene.expectWhole(await scene.fixWithLoss());
    expect(await scene.place.kubectl(["get", "endpointslices", "--output=name"])).not.toContain("quorate");
  });

  test("`doctor --fix` restores the backup when every database and every WAL begins with noise", async () => {
    const { place } = scene;
    await scene.must("backup");
    await harm(place, "destroyed", place.members);
    await scene.expectWhole(await scene.fixWithLoss());
  });
});

describe("with pods that advertise a name which only they can resolve", () => {
  const scene = sceneOf("short", { advertisesShortName: true });

  test("a damaged member joins again", async () => {
    await scene.place.damageDatabase("etcd-1");
    await scene.expectWhole(await scene.must("rebuild", "etcd-1", "--yes"));
  });

  test("a rehearsal works on a node whose CPU is all requested", async () => {
    const { place } = scene;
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
    await scene.must("recover", "--rehearse").finally(() => inSystem(["delete", "pod/filler", "--now"]));
  });

  test("two members join the survivor of a recovery", async () => {
    await scene.place.loseQuorum();
    await scene.expectWhole(await scene.fixWithLoss());
  });
});
