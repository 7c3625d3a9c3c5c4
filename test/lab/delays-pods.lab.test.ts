/**
 * What kubelet adds to a repair of a pod: its readiness probe, and its back-off after crashes. In this order.
 * @module-tag alone
 */
import { afterAll, expect, test } from "vitest";
import { needClients } from "../recovery/real-clients.ts";
import { type Ended, said } from "../support/ended.ts";
import { createPodsLab, type PodPlace } from "../harness/drivers/pods.ts";

needClients();
const site = await createPodsLab();
afterAll(() => site.destroy());

const place: PodPlace = await site.statefulSet("slow", { members: 1, readyAfterSeconds: 45 });

const ofPod = (path: string): Promise<string> => place.kubectl(["get", "pod", "etcd-0", `--output=jsonpath={${path}}`]);

async function restore(): Promise<Ended> {
  const ended = await place.quorate(["restore", ...place.words, "--yes", "--name", "etcd"]);
  expect(ended.code, said(ended)).toBe(0);
  return ended;
}

test("after a crash loop, a restore says that clients must wait for the probe, and how", async () => {
  await place.putKeys(3, "first");
  expect((await place.quorate(["backup", ...place.words])).code).toBe(0);
  await place.damageDatabase("etcd-0");
  const restarts = async (): Promise<number> => Number(await ofPod(".status.containerStatuses[0].restartCount"));
  await expect.poll(restarts, { timeout: 180_000, interval: 1_000 }).toBeGreaterThanOrEqual(4);
  const text = said(await restore()).replaceAll(/\s+/g, " ");
  expect(text).toContain("must wait");
  expect(await ofPod(".status.containerStatuses[0].ready")).toBe("false");
  const [, advised = ""] = /`kubectl (-n slow wait [^`]*)`/.exec(text) ?? [];
  await place.kubectl(advised.split(" "));
  expect(await ofPod(".status.containerStatuses[0].ready")).toBe("true");
});

test("a second restore keeps the name of the image under which the pod has not crashed", async () => {
  const repaired = await ofPod(".spec.containers[0].image");
  expect(repaired).toContain("sha256:");
  const ended = await restore();
  expect(await ofPod(".spec.containers[0].image"), said(ended)).toBe(repaired);
  expect(said(ended)).not.toContain("longer than expected");
});
