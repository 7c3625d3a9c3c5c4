/**
 * The helper pods of one command, on a real node.
 * @module-tag control-plane
 */
import { join } from "node:path";
import { afterAll, expect } from "vitest";
import { needClients } from "../recovery/real-clients.ts";
import { testOn } from "../harness/fixture.ts";
import { said } from "../support/ended.ts";
import { createPodsLab, type PodPlace } from "../harness/drivers/pods.ts";
import { project } from "./folders.ts";

needClients();
const site = await createPodsLab();
afterAll(() => site.destroy());

const test = testOn(() => site.statefulSet("bank", { nonRoot: true, localVolumes: true }));

test("`doctor --fix` on a lost quorum creates each helper pod once", async ({ cluster, place }) => {
  await place.loseQuorum();
  const before = await startedHelpers(place);
  const ended = await cluster.fix("--name", place.clusterName);
  await cluster.expectRepaired(ended);
  const names = [...(await startedHelpers(place))].flatMap(([uid, name]) => (before.has(uid) ? [] : [name])).sort();
  expect(names.filter((name) => name.startsWith("quorate-etcd-"))).toEqual(
    place.members.map((one) => `quorate-${one}`),
  );
  expect(names.filter((name) => name.startsWith("quorate-label-")).length).toBeLessThanOrEqual(1);
});

test("Ctrl-C while a helper starts leaves none", async ({ cluster, place }) => {
  const script = `"$@" & until kubectl --namespace=bank get pod/quorate-etcd-0; do sleep 0.3; done; kill -INT $!; wait $!`;
  const quorate = [process.execPath, join(project, "dist/cli/main.js"), "rebuild", "etcd-1", "--yes", ...place.words];
  const options = { cwd: place.folder, env: place.env, timeout: 120_000 };
  const ended = await place.lab.run(["sh", "-c", script, "sh", ...quorate], options);
  expect(ended.code, said(ended)).toBe(130);
  await cluster.expectWhole(ended);
});

/** The names by the pods' UIDs, from kubelet's events. */
async function startedHelpers(pods: PodPlace): Promise<Map<string, string>> {
  const { items } = JSON.parse(await pods.kubectl(["get", "events", "--output=json"])) as {
    items: { involvedObject: { uid: string; name: string } }[];
  };
  return new Map(items.map(({ involvedObject: { uid, name } }) => [uid, name]));
}
