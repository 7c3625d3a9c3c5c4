/**
 * Drills on StatefulSets, with a real kubelet.
 * @module-tag control-plane
 */
import { afterAll, expect } from "vitest";
import { needClients } from "../recovery/real-clients.ts";
import { testOn } from "../harness/fixture.ts";
import { said } from "../support/ended.ts";
import { secured } from "../harness/drivers/containers.ts";
import { createPodsLab, type PodPlace } from "../harness/drivers/pods.ts";
import { allHeld, eventsIn, expectNoTraces, verdictsIn } from "./drill-traces.ts";

needClients();
const site = await createPodsLab();
afterAll(() => site.destroy());

const test = testOn(() => site.statefulSet("bank", { ...secured, nonRoot: true, localVolumes: true }));
const consent = ["--yes", "--name", "etcd", "--json"];
const enforce = (place: PodPlace, level: string) =>
  place.kubectl(["label", "--overwrite", "namespace/bank", `pod-security.kubernetes.io/enforce=${level}`]);

test("a namespace that admits no privileged pod refuses a freeze, with the reason", async ({ cluster, place }) => {
  await enforce(place, "baseline");
  const ended = await cluster.run("drill", "freeze-leader", ...consent);
  expect([ended.code, ended.stdout]).toEqual([1, expect.stringMatching(/E_DRILL_PLACE.*PodSecurity/)]);
  await cluster.expectWhole(ended);
});

test("all drills but lose-data hold, and no helper is left", async ({ cluster, place }) => {
  await enforce(place, "privileged");
  const ended = await place.quorate(["drill", "--all", ...place.words, ...consent], { timeout: 1_200_000 });
  const logs = await place.kubectl(["logs", "--selector=app=etcd", "--prefix", "--tail=-1"]);
  const aboutPeers = logs.split("\n").filter((line) => /peer became|TCP streaming/.test(line));
  expect(verdictsIn(ended.stdout), [...aboutPeers, said(ended).slice(-3_000)].join("\n")).toEqual(allHeld.slice(0, -1));
  expect([ended.code, eventsIn(ended.stdout, "drill-left-out")]).toMatchObject([3, [{ fault: "lose-data" }]]);
  await expectNoTraces([place.host]);
  await cluster.expectWhole(ended);
}, 1_500_000);
