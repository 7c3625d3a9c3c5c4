/**
 * `quorate serve` heals a StatefulSet that a connection file names, while the drill's clients write and read.
 * @module-tag control-plane
 */
import { spawn } from "node:child_process";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, expect, onTestFinished, test } from "vitest";
import { Serving } from "../heal/serving.ts";
import { needClients } from "../recovery/real-clients.ts";
import { etcdFolder } from "../support/etcd-binaries.ts";
import { startClients } from "../workload/child.ts";
import { verdictLine } from "../workload/verdict-line.ts";
import { createPodsLab, type PodPlace, type PodsLab } from "../harness/drivers/pods.ts";
import { project } from "./folders.ts";
import { inside, namespaceOf } from "./network.ts";

needClients();
let pods: PodsLab;
let place: PodPlace;
let serving: Serving;

beforeAll(async () => {
  pods = await createPodsLab();
  place = await pods.statefulSet("shop");
  const release = `release: { sources: [given], from: ${etcdFolder(place.version)} }`;
  writeFileSync(join(place.folder, "cluster.yaml"), `kube: shop/etcd\nheal: { mode: on, grace: 20s }\n${release}\n`);
  const argv = [process.execPath, join(project, "dist/cli/main.js"), "serve"];
  serving = new Serving(pods.lab.start(argv, { cwd: place.folder, env: place.env }));
  await serving.logged("healthy:");
});
afterAll(async () => {
  await serving?.end();
  console.log(serving?.log);
  await pods?.destroy();
});

/** On the node. Each pod gets a Service, whose address stays when the pod is replaced. */
async function clientsOfPods() {
  const endpoints: string[] = [];
  for (const member of place.members) {
    const selector = `--selector=statefulset.kubernetes.io/pod-name=${member}`;
    const output = "--output=jsonpath={.spec.clusterIP}";
    endpoints.push(`http://${await place.kubectl(["expose", "pod", member, "--port=2379", selector, output])}:2379`);
  }
  const node = namespaceOf(pods.lab.name, pods.host.name);
  const options = { endpoints, sync: "never", writers: 2, readers: 1, pace: 300, attempt: 2_000 } as const;
  return startClients((argv) => spawn("env", inside(node, argv)), options);
}

test("a pod whose volume is emptied gets the data of the others, with the writes of the meantime", async () => {
  const objects = await place.objects();
  const before = await place.putKeys(5, "before");
  const clients = await clientsOfPods();
  onTestFinished(() => clients.kill());
  await clients.control(2_000);
  const meanwhile = await clients.during("change", async () => {
    await place.emptyVolume("etcd-1");
    // It may have been the leader. This read waits for the next one, since etcd fails a write during an election.
    expect(await place.keysOf("etcd-0")).toMatchObject(before);
    const written = await place.putKeys(5, "meanwhile");
    await serving.logged("healing is done: rebuild etcd-1");
    return written;
  });
  await clients.control(2_000);
  const verdict = await clients.stop();
  console.log(verdictLine(verdict));
  expect(verdict, JSON.stringify(verdict.findings)).toMatchObject({ outcome: "held", lost: 0 });
  expect(await place.keysOfAll()).toEqual(place.members.map(() => ({ ...before, ...meanwhile })));
  const voters = (await place.memberList()).filter(({ isLearner }) => !isLearner);
  expect(voters.map(({ name }) => name)).toEqual(place.members);
  expect(await place.objects()).toEqual(objects);
  const status = await place.quorate(["status"]);
  expect(status.code, status.stdout + status.stderr).toBe(0);
});
