/**
 * `quorate migrate` on StatefulSets in the shape of Bitnami's chart, with a real kubelet. The tests build on each other.
 * @module-tag control-plane
 */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { readdirSync, readFileSync } from "node:fs";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { afterAll, describe, expect } from "vitest";
import { demandDescribed } from "../cli/output.ts";
import type { Cluster } from "../harness/cluster.ts";
import { needClients } from "../recovery/real-clients.ts";
import { startClients } from "../workload/child.ts";
import { testOn } from "../harness/fixture.ts";
import { said } from "../support/ended.ts";
import { bitnamiImage, BitnamiPlace, loadImage } from "./bitnami-shape.ts";
import { createPodsLab, type PodOptions } from "../harness/drivers/pods.ts";
import { project } from "./folders.ts";
import { etcdImage } from "./images.ts";
import { inside, namespaceOf } from "./network.ts";
import { password, slowlyUntil } from "../harness/drivers/containers.ts";

needClients();
const version = "3.5.16";
const official = etcdImage("3.5.30");
const site = await createPodsLab();
afterAll(() => site.destroy());
await Promise.all([bitnamiImage(version), official].map((image) => loadImage(site, image)));

const forward = ["--image", official.name, "--yes", "--name", "etcd"];
const back = ["--undo", "--yes", "--name", "etcd"];

async function chart(namespace: string, serviceAddress: string, options: PodOptions) {
  const place = new BitnamiPlace(site, namespace, { version, ...options }, serviceAddress);
  await place.create();
  return place;
}

const field = (place: BitnamiPlace, object: string, path: string) =>
  place.kubectl(["get", object, `--output=jsonpath={${path}}`]);
const imagesOf = async (place: BitnamiPlace) =>
  (await field(place, "pods", ".items[*].spec.containers[0].image")).split(" ");
const definitionOf = (place: BitnamiPlace) => field(place, "statefulset/etcd", ".spec");

/** The clients are on the node, and know only the Service, as an application in a pod does. */
function clientsOf(place: BitnamiPlace) {
  const namespace = namespaceOf(site.lab.name, site.host.name);
  const start = (argv: readonly string[]) => {
    const [program = "", ...args] = inside(namespace, argv);
    return spawn(program, args, { stdio: "pipe" });
  };
  return startClients(start, {
    endpoints: [`https://${place.serviceAddress}:2379`],
    files: place.clientFiles,
    user: { name: "root", password },
    sync: "never",
    writers: 2,
    readers: 1,
    pace: 250,
    attempt: 2_000,
  });
}

/** Runs a migration, and kills it with SIGKILL when it has deleted its first pod. */
async function killedMigration(place: BitnamiPlace) {
  const main = join(project, "dist/cli/main.js");
  const argv = [process.execPath, main, "migrate", ...place.words, ...forward, "--json"];
  const child = site.lab.start(argv, { cwd: place.folder, env: place.env });
  let output = "";
  child.stdout?.on("data", (chunk: Buffer) => {
    output += chunk.toString();
    if (output.includes('"kind":"replace"')) child.kill("SIGKILL");
  });
  const [, signal] = await once(child, "exit");
  expect(signal, output).toBe("SIGKILL");
}

describe("three members with a password, TLS and a stop hook that removes the member", () => {
  const test = testOn(() => chart("shop", "10.96.0.50", { tls: true, password }));
  let before: { definition: string; members: unknown };

  async function expectSameCluster(cluster: Cluster<BitnamiPlace>) {
    const { place } = cluster;
    expect(await place.memberList()).toEqual(before.members);
    for (const keys of await place.keysOfAll()) expect(keys).toEqual(cluster.keys);
    const hashes = place.members.map(async (member) => {
      const [answer] = JSON.parse(await place.insist(member, ["endpoint", "hashkv", "--write-out=json"]));
      return answer.HashKV.hash;
    });
    expect(new Set(await Promise.all(hashes)).size).toBe(1);
    expect(await place.objects()).toEqual(cluster.objects);
  }

  test("another minor version, a controller and a missing image are refused, and nothing changes", async ({
    cluster,
    place,
  }) => {
    before = { definition: await definitionOf(place), members: await place.memberList() };
    const pods = await field(place, "pods", ".items[*].metadata.uid");
    await place.kubectl(["label", "statefulset/etcd", "helm.toolkit.fluxcd.io/name=store"]);
    const refused = await cluster.run("migrate", "--image", "etcd:3.6.16", "--yes", "--name", "etcd", "--json");
    const { problems } = JSON.parse(refused.stdout.trim().split("\n").at(-1) ?? "");
    expect([refused.code, problems.map(({ code }: { code: string }) => code)]).toEqual([1, ["E_MIGRATE", "E_MIGRATE"]]);
    await place.kubectl(["annotate", "statefulset/etcd", "quorate/unmanaged=true"]);
    const missing = await cluster.run("migrate", "--image", "localhost:1/etcd:3.5.30", "--yes", "--name", "etcd");
    expect([missing.code, missing.stderr], said(missing)).toEqual([1, expect.stringContaining("E_MIGRATE")]);
    const planned = await cluster.must("migrate", "--image", official.name, "--dry-run");
    expect(planned.stdout, "the warning of 3.5.28").toContain("Patroni");
    expect(await definitionOf(place)).toBe(before.definition);
    expect(await field(place, "pods", ".items[*].metadata.uid")).toBe(pods);
    expect(await place.kubectl(["get", "secrets", "--output=name"])).not.toContain("quorate");
  });

  test("a run that is killed goes on, and no request of the clients fails", async ({ cluster, place }) => {
    const clients = await clientsOf(place);
    try {
      await killedMigration(place);
      expect((await imagesOf(place)).filter((image) => image === place.image.name).length).toBeGreaterThan(1);
      const { stdout } = await cluster.must("migrate", ...forward, "--json");
      demandDescribed(["migrate"], stdout);
      const { outcome, failed, lost, findings } = await clients.stop();
      expect({ outcome, failed, lost, findings }).toEqual({ outcome: "held", failed: 0, lost: 0, findings: [] });
    } finally {
      await clients.kill();
    }
    expect(await imagesOf(place)).toEqual([official.name, official.name, official.name]);
    expect(await field(place, "statefulset/etcd", ".spec.updateStrategy.type")).toBe("RollingUpdate");
    await expectSameCluster(cluster);
  });

  test("no log has the password, which quorate still finds, and another run changes nothing", async ({
    cluster,
    place,
  }) => {
    expect(await place.kubectl(["logs", "etcd-0"])).not.toContain(password);
    await cluster.must("hash-check");
    expect(JSON.parse((await cluster.must("migrate", ...forward, "--json")).stdout).outcome).toBe("unchanged");
  });

  test("--undo brings back the same definition, under the clients too", async ({ cluster, place }) => {
    const clients = await clientsOf(place);
    try {
      await cluster.must("migrate", ...back);
      const { outcome, failed, lost, findings } = await clients.stop();
      expect({ outcome, failed, lost, findings }).toEqual({ outcome: "held", failed: 0, lost: 0, findings: [] });
    } finally {
      await clients.kill();
    }
    expect(await definitionOf(place)).toBe(before.definition);
    expect(new Set(await imagesOf(place))).toEqual(new Set([place.image.name]));
    expect(await place.kubectl(["get", "secrets", "--output=name"])).not.toContain("quorate");
    await expectSameCluster(cluster);
  });

  test("after the undo, the stop hook removes a member again", async ({ place }) => {
    const notes = place.members.map((member) => `${place.volumeOf(member)}/member_removal.log`);
    expect(await place.host.must(`ls -d ${notes.join(" ")} 2>/dev/null || :`)).toBe("");
    await place.kubectl(["delete", "pod/etcd-2"]);
    const note = await place.host.exec(`cat ${notes.at(-1)}`);
    const names = (await place.memberList()).map(({ name }) => name);
    expect(names, note.stdout).toEqual(["etcd-0", "etcd-1"]);
  });
});

describe("one member without a password or TLS", () => {
  const test = testOn(() => chart("solo", "10.96.0.51", { members: 1 }));

  test("--out writes manifests that Kubernetes accepts, and changes nothing", async ({ cluster, place }) => {
    const before = await definitionOf(place);
    await cluster.must("migrate", "--image", official.name, "--out", "new");
    const files = readdirSync(join(place.folder, "new")).toSorted();
    expect(files).toEqual(["service-etcd-headless.yaml", "service-etcd.yaml", "statefulset-etcd.yaml"]);
    const text = files.map((file) => readFileSync(join(place.folder, "new", file), "utf8")).join("---\n");
    const image = "--output=jsonpath={..containers[0].image}";
    expect(await place.kubectl(["apply", "--dry-run=server", "--filename=-", image], text)).toBe(official.name);
    const set = readFileSync(join(place.folder, "new/statefulset-etcd.yaml"), "utf8");
    expect(await place.kubectl(["replace", "--dry-run=server", "--filename=-", image], set)).toBe(official.name);
    expect(await definitionOf(place)).toBe(before);
  });

  test("a pod that crash-loops stops the run, and --undo works while nothing serves", async ({ cluster, place }) => {
    // It prints the right version, and is no server.
    const broken = {
      name: "mute-etcd:3.5.30",
      command: official.command,
      async fill(root: string, scratch: string) {
        await bitnamiImage(version).fill(root, scratch);
        await writeFile(join(root, "usr/local/bin/etcd"), "#!/bin/sh\necho 'etcd Version: 3.5.30'\n", { mode: 0o755 });
      },
    };
    await loadImage(site, broken);
    const stopped = await cluster.run("migrate", "--image", broken.name, "--yes", "--name", "etcd");
    expect([stopped.code, stopped.stderr], said(stopped)).toEqual([1, expect.stringContaining("--undo")]);
    await cluster.must("migrate", ...back);
    expect([await imagesOf(place), await place.keysOf("etcd-0")]).toEqual([[place.image.name], cluster.keys]);
  });

  test("the plan names a CronJob that keeps the old image", async ({ cluster, place }) => {
    await place.kubectl(["create", "cronjob", "etcd-defrag", `--image=${place.image.name}`, "--schedule=0 0 30 2 *"]);
    expect((await cluster.must("migrate", "--image", official.name, "--dry-run")).stdout).toContain(
      "CronJob etcd-defrag",
    );
  });

  test("it keeps its ID and its keys", async ({ cluster, place }) => {
    const members = await place.memberList();
    await cluster.must("migrate", ...forward);
    expect(await imagesOf(place)).toEqual([official.name]);
    expect([await place.memberList(), await place.keysOf("etcd-0")]).toEqual([members, cluster.keys]);
  });

  test("it still starts when the old image comes back under the new command, as by `helm upgrade`", async ({
    cluster,
    place,
  }) => {
    for (const image of [place.image.name, official.name]) {
      await place.kubectl(["set", "image", "statefulset/etcd", `etcd=${image}`]);
      await place.kubectl(["rollout", "status", "statefulset/etcd", "--timeout=300s"]);
      expect([await imagesOf(place), await place.keysOf("etcd-0")]).toEqual([[image], cluster.keys]);
    }
  });

  test("with an empty volume, it then bootstraps no empty cluster", async ({ place }) => {
    await place.host.must(`rm -r ${place.volumeOf("etcd-0")}/data`);
    await place.kubectl(["delete", "pod/etcd-0"]);
    const restarts = () => field(place, "pods", "..restartCount");
    await slowlyUntil("the pod to crash", async () => Number(await restarts()) > 0);
    expect(await place.host.must(`find ${place.volumeOf("etcd-0")} -name '*.wal'`)).toBe("");
  });
});
